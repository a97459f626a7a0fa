package dev.evenkeel.platform.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A file whose bytes are locks between processes. They end when it is closed, or with the process.
/// Not thread-safe.
///
/// Nothing else may open the file, because a process loses its locks when it closes any descriptor
/// of it.
public final class LockFile implements AutoCloseable {
  private static final int NOTE_BYTES_MAX = 100;

  private final FileChannel channel;
  private final boolean isShared;
  private final Map<Integer, FileLock> held = new HashMap<>();

  private LockFile(FileChannel channel, boolean isShared) {
    this.channel = channel;
    this.isShared = isShared;
  }

  /// Opens or creates the file, without locking it.
  public static LockFile open(Path path) throws IOException {
    return new LockFile(
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
        false);
  }

  /// Opens an existing file for locks that readers share.
  public static LockFile openShared(Path path) throws IOException {
    return new LockFile(FileChannel.open(path), true);
  }

  /// Tries the first lock.
  public boolean tryLock() throws IOException {
    return tryLock(0);
  }

  /// Returns whether this instance now holds the lock with the given number.
  public boolean tryLock(int number) throws IOException {
    try {
      @Nullable FileLock acquired =
          held.containsKey(number) ? null : channel.tryLock(number, 1, isShared);
      if (acquired != null) {
        held.put(number, acquired);
      }
    } catch (OverlappingFileLockException _) {
      // Another instance in this process holds the lock.
    }
    return held.containsKey(number);
  }

  /// Waits until no other process holds the first lock, and takes it.
  public void lock() throws IOException {
    held.put(0, channel.lock(0, 1, isShared));
  }

  public void unlock(int number) throws IOException {
    @Nullable FileLock released = held.remove(number);
    if (released != null) {
      released.release();
    }
  }

  /// Returns the text that a holder has left.
  public String note() throws IOException {
    ByteBuffer text = ByteBuffer.allocate(NOTE_BYTES_MAX);
    channel.read(text, 0);
    return UTF_8.decode(text.flip()).toString();
  }

  /// Replaces the text, in the space of the previous one. It is not durable.
  public void note(String text) throws IOException {
    ByteBuffer bytes = UTF_8.encode(text);
    channel.truncate(bytes.limit());
    while (bytes.hasRemaining()) {
      channel.write(bytes, bytes.position());
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}

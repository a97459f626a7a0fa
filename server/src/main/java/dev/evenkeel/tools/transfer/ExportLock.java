package dev.evenkeel.tools.transfer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The exclusive right to export to a file. Without it, two exports would mix their items.
///
/// The lock has its own file, because a process loses a lock when it closes any descriptor of the
/// locked file.
record ExportLock(Path path, FileChannel channel) implements AutoCloseable {
  /// The size of a lock file that its holder has deleted. Another export may have opened it just
  /// before. A held file is larger, so that releasing it needs no space on a full disk.
  private static final int RELEASED_BYTES = 1;

  /// @throws IOException if another export holds the lock
  static ExportLock acquire(Path file) throws IOException {
    Path path = file.resolveSibling(file.getFileName() + ".part.lock");
    FileChannel channel =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (!tryLock(channel)) {
        throw new IOException(
            file + ": another export is writing it; wait for that export or choose another file");
      }
      channel.write(ByteBuffer.allocate(RELEASED_BYTES + 1));
      return new ExportLock(path, channel);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null && channel.size() != RELEASED_BYTES;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      Files.deleteIfExists(path);
      channel.truncate(RELEASED_BYTES);
    }
  }
}

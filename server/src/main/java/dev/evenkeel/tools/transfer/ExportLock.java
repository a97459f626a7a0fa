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
  /// @throws IOException if another export holds the lock
  static ExportLock acquire(Path file) throws IOException {
    Path path = file.resolveSibling(file.getFileName() + ".part.lock");
    FileChannel channel =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!tryLock(channel)) {
      channel.close();
      throw new IOException(
          file + ": another export is writing it; wait for that export or choose another file");
    }
    return new ExportLock(path, channel);
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null && channel.size() == 0;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      Files.deleteIfExists(path);
      // An export that has just opened the deleted file must not take it for the lock.
      channel.write(ByteBuffer.allocate(1));
    }
  }
}

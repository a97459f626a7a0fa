package dev.evenkeel.tools.transfer;

import dev.evenkeel.platform.file.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The exclusive right to export to a file. Without it, two exports would mix their items.
record ExportLock(Path path, LockFile lock) implements AutoCloseable {
  /// The note in a lock file that its holder has deleted. Another export may have opened it just
  /// before. A held file is larger, so that releasing it needs no space on a full disk.
  private static final String RELEASED = "-";

  /// @throws IOException if another export holds the lock
  static ExportLock acquire(Path file) throws IOException {
    Path path = file.resolveSibling(file.getFileName() + ".part.lock");
    LockFile lock = LockFile.open(path);
    try {
      if (!lock.tryLock() || lock.note().length() == RELEASED.length()) {
        throw new IOException(
            file + ": another export is writing it; wait for that export or choose another file");
      }
      lock.note("held");
      return new ExportLock(path, lock);
    } catch (IOException e) {
      lock.close();
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      Files.deleteIfExists(path);
      lock.note(RELEASED);
    }
  }
}

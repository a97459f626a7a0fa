package dev.evenkeel.tools.transfer;

import dev.evenkeel.platform.file.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The exclusive right to export to a file. Without it, two exports would mix their items.
record ExportLock(Path path, LockFile lock) implements AutoCloseable {
  /// The note that a holder leaves in the lock file after it has deleted that file.
  ///
  /// A second export may open the file just before the deletion, and then obtain the lock on a file
  /// that no longer has a name. A third export would create a new file and run beside it. The
  /// second export therefore treats this note as a held lock. The note is shorter than that of a
  /// held file, so writing it needs no space on a full disk.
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

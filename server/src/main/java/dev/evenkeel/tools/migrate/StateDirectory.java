package dev.evenkeel.tools.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.file.LockFile;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The files of a migration, and the locks that coordinate its processes. Not thread-safe.
final class StateDirectory implements AutoCloseable {
  private static final long SPOOL_FILE_BYTES = 16 << 20;

  /// Each lock is one byte of the lock file, so it ends with its process.
  enum Lock {
    /// Held by the one process that follows the stream, even while it pauses for a cutover.
    FOLLOWER(0),
    /// Held during a cutover. The follower then releases [#WRITER].
    CUTOVER(1),
    /// Held by the one process that may change the files and write to the target.
    WRITER(2);

    private final int position;

    Lock(int position) {
      this.position = position;
    }
  }

  private final Path directory;
  private final LockFile lockFile;

  StateDirectory(Path path) throws IOException {
    directory = path.toAbsolutePath();
    boolean isNew = !Files.exists(directory);
    DurableDirectories.create(directory);
    if (isNew && directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      // The spool contains items.
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }
    lockFile = LockFile.open(directory.resolve("lock"));
  }

  /// Returns whether this instance now holds the lock.
  boolean tryLock(Lock lock) throws IOException {
    return lockFile.tryLock(lock.position);
  }

  /// Like [#tryLock(Lock)], but retries until a timeout.
  boolean tryLock(Lock lock, Duration timeout) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!tryLock(lock) && System.nanoTime() - deadline < 0) {
      Thread.sleep(Migration.POLL_INTERVAL);
    }
    return tryLock(lock);
  }

  void lock(Lock lock, Duration timeout) throws IOException, InterruptedException {
    if (!tryLock(lock, timeout)) {
      throw new MigrationException(
          "the process that runs the migration in " + this + " does not respond; stop it");
    }
  }

  /// Takes [Lock#CUTOVER] and [Lock#WRITER].
  void pauseFollower(Duration timeout) throws IOException, InterruptedException {
    // A follower holds this lock for an instant when it checks it.
    if (!tryLock(Lock.CUTOVER, Duration.ofSeconds(1))) {
      throw new MigrationException("another cutover is running in " + this);
    }
    lock(Lock.WRITER, timeout);
  }

  static void requireExisting(Path path) throws MigrationException {
    if (!Files.exists(path.resolve("state.json"))) {
      throw new MigrationException(
          "no migration found in " + path + "; pass its directory with --state");
    }
  }

  void unlock(Lock lock) throws IOException {
    lockFile.unlock(lock.position);
  }

  boolean isCutoverRunning() throws IOException {
    boolean isFree = tryLock(Lock.CUTOVER);
    unlock(Lock.CUTOVER);
    return !isFree;
  }

  /// Returns the migration's ID, which is created at the first call.
  String id() throws IOException {
    if (!Files.exists(directory.resolve("id"))) {
      DurableFiles.replace(directory.resolve("id"), UUID.randomUUID().toString().getBytes(UTF_8));
    }
    return Files.readString(directory.resolve("id"));
  }

  /// Returns null if the migration has not begun.
  @Nullable MigrationState read() throws IOException {
    Path file = directory.resolve("state.json");
    try {
      return MigrationState.fromJson(JsonText.parse(Files.readAllBytes(file)));
    } catch (NoSuchFileException _) {
      return null;
    } catch (SyntaxException | IllegalArgumentException e) {
      throw new MigrationException("cannot read " + file + ": " + e.getMessage());
    }
  }

  void write(MigrationState state) throws IOException {
    DurableFiles.replace(directory.resolve("state.json"), JsonText.bytes(state.toJson()));
  }

  /// Opens the spool, and discards everything from `end` on.
  Spool spool(long end) throws IOException {
    return new Spool(directory.resolve("spool"), end, SPOOL_FILE_BYTES);
  }

  @Override
  public void close() throws IOException {
    lockFile.close();
  }

  @Override
  public String toString() {
    return directory.toString();
  }
}

package dev.evenkeel.node.directory;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.runtime.DurableDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A data directory that this process holds exclusively until it is closed.
public final class DataDirectory implements AutoCloseable {
  /// Name of the file that identifies an Evenkeel data directory.
  static final String MARKER = "evenkeel.format";

  static final String LOCK = "lock";

  /// Name of the access key directory, which may exist before the first start.
  public static final String KEYS = "keys";

  private static final String MARKER_NEW = MARKER + ".new";

  private static final String FORMAT = "evenkeel data directory, format ";
  private static final int VERSION = 1;

  /// Entries allowed in an uninitialized directory: access keys, leftovers of a start that got no
  /// further than locking, and files that file systems and desktops create.
  private static final Set<String> ALLOWED_WHEN_NEW =
      Set.of(LOCK, MARKER_NEW, KEYS, "lost+found", ".DS_Store");

  private final Path path;
  private final FileChannel lockFile;

  private DataDirectory(Path path, FileChannel lockFile) {
    this.path = path;
    this.lockFile = lockFile;
  }

  /// Locks a data directory, creating it if necessary.
  ///
  /// @throws CommandException if it is not an Evenkeel directory, is in use, has another format or
  ///   is not writable
  public static DataDirectory open(Path given) throws CommandException {
    Path path = requireValid(given);
    try {
      FileChannel lockFile = lock(path);
      try {
        checkFormat(path);
      } catch (IOException | CommandException e) {
        lockFile.close();
        throw e;
      }
      return new DataDirectory(path, lockFile);
    } catch (IOException e) {
      throw unusable(path, e);
    }
  }

  /// Durably creates the directory if necessary, without locking it.
  ///
  /// @return the absolute path
  /// @throws CommandException if it is not an Evenkeel directory or cannot be created
  public static Path requireValid(Path given) throws CommandException {
    Path path = given.toAbsolutePath().normalize();
    try {
      DurableDirectories.create(path);
      rejectForeign(path);
      return path;
    } catch (IOException e) {
      throw unusable(path, e);
    }
  }

  public Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    lockFile.close();
  }

  private static void rejectForeign(Path path) throws IOException, CommandException {
    if (Files.exists(path.resolve(MARKER))) {
      return;
    }
    Set<String> names = new TreeSet<>();
    try (Stream<Path> files = Files.list(path)) {
      files.forEach(file -> names.add(file.getFileName().toString()));
    }
    names.removeAll(ALLOWED_WHEN_NEW);
    if (!names.isEmpty()) {
      throw CommandException.failure(
          path
              + " is not empty and is not an Evenkeel data directory (no file "
              + MARKER
              + "); choose another with --data-dir");
    }
  }

  private static FileChannel lock(Path path) throws IOException, CommandException {
    FileChannel file =
        FileChannel.open(
            path.resolve(LOCK),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    if (tryLock(file) == null) {
      String holder = holder(file);
      file.close();
      throw CommandException.failure(
          "data directory " + path + " is in use by another process" + holder);
    }
    file.truncate(0);
    file.write(bytes(Long.toString(ProcessHandle.current().pid())), 0);
    return file;
  }

  private static @Nullable FileLock tryLock(FileChannel file) throws IOException {
    try {
      return file.tryLock();
    } catch (OverlappingFileLockException e) {
      // This process already holds the lock.
      return null;
    }
  }

  private static String holder(FileChannel file) throws IOException {
    ByteBuffer text = ByteBuffer.allocate(20);
    file.read(text, 0);
    String pid = new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII).strip();
    return pid.isEmpty() ? "" : " (" + pid + ")";
  }

  private static void checkFormat(Path path) throws IOException, CommandException {
    Path marker = path.resolve(MARKER);
    if (!Files.exists(marker)) {
      writeMarker(path, marker);
    }
    // Sync even an existing marker, because its writer may have crashed before syncing.
    DurableDirectories.sync(path);
    String text = Files.readString(marker, StandardCharsets.UTF_8).strip();
    if (!text.equals(FORMAT + VERSION)) {
      throw CommandException.failure(
          "data directory "
              + path
              + " is marked as '"
              + text
              + "'; this version of Evenkeel reads format "
              + VERSION
              + " only");
    }
  }

  private static void writeMarker(Path path, Path marker) throws IOException {
    Path fresh = path.resolve(MARKER_NEW);
    try (FileChannel file =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      file.write(bytes(FORMAT + VERSION + "\n"));
      file.force(true);
    }
    Files.move(fresh, marker, StandardCopyOption.ATOMIC_MOVE);
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  private static CommandException unusable(Path path, IOException failure) {
    return CommandException.failure("cannot use data directory " + path + ": " + reason(failure));
  }

  private static String reason(IOException failure) {
    if (failure instanceof FileAlreadyExistsException e) {
      return e.getFile() + " is not a directory";
    }
    if (failure instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (failure instanceof NoSuchFileException) {
      return "it cannot be created";
    }
    if (failure instanceof FileSystemException e && e.getReason() != null) {
      return e.getReason();
    }
    return String.valueOf(failure.getMessage());
  }
}

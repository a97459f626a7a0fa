package dev.evenkeel.platform.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Replaces, moves and deletes files. Each change is atomic, and durable on return.
public final class DurableFiles {
  /// The suffix of a file that is being written.
  public static final String NEW = ".new";

  /// The mode of a file that only its owner may read.
  public static final String PRIVATE = "rw-------";

  private DurableFiles() {}

  /// Writes the content of an empty file.
  @FunctionalInterface
  public interface Content {
    void writeTo(Path file) throws IOException;
  }

  public static void replace(Path file, byte[] content) throws IOException {
    replace(file, null, next -> Files.write(next, content));
  }

  /// Creates or replaces a file. After a failure, the previous one is unchanged.
  ///
  /// @param mode the permissions, such as [#PRIVATE], or null for the defaults
  public static void replace(Path file, @Nullable String mode, Content content) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + NEW);
    Files.deleteIfExists(next);
    try {
      content.writeTo(Files.createFile(next, permissions(next, mode)));
      publish(next, file);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  /// Gives a file that has been written its final name.
  public static void publish(Path written, Path file) throws IOException {
    sync(written);
    move(written, file);
  }

  /// Makes the content of a file durable.
  public static void sync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /// Moves a file or directory whose content is already durable. It replaces a file at the target.
  public static void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    DurableDirectories.sync(parent(to));
    if (!parent(from).equals(parent(to))) {
      DurableDirectories.sync(parent(from));
    }
  }

  /// Deletes a file if it exists.
  public static void delete(Path file) throws IOException {
    if (Files.deleteIfExists(file)) {
      DurableDirectories.sync(parent(file));
    }
  }

  /// Returns the attributes that create a file or directory with a mode, if its file system has
  /// modes.
  public static FileAttribute<?>[] permissions(Path path, @Nullable String mode) {
    return mode == null || !path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[0]
        : new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        };
  }

  private static Path parent(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }
}

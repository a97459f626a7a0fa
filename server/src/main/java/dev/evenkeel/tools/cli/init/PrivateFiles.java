package dev.evenkeel.tools.cli.init;

import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.DurableFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;

/// Writes files and their parent directories so that only the owner can ever read them.
final class PrivateFiles {
  private PrivateFiles() {}

  /// Fails if the file exists.
  static void create(Path file, String text) throws IOException {
    create(file, text, DurableFiles.PRIVATE);
  }

  static void createExecutable(Path file, String text) throws IOException {
    create(file, text, "rwx------");
  }

  /// Replaces a file atomically.
  static void replace(Path file, String text) throws IOException {
    write(file, text, DurableFiles.PRIVATE);
  }

  private static void create(Path file, String text, String mode) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    write(file, text, mode);
  }

  private static void write(Path file, String text, String mode) throws IOException {
    createParents(file.toAbsolutePath());
    DurableFiles.replace(file, mode, next -> Files.writeString(next, text));
  }

  private static void createParents(Path path) throws IOException {
    Path parent = Objects.requireNonNull(path.getParent());
    if (!Files.isDirectory(parent)) {
      createParents(parent);
      Files.createDirectories(parent, DurableFiles.permissions(parent, "rwx------"));
      DurableDirectories.create(parent);
    }
  }
}

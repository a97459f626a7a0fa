package dev.evenkeel.platform.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Operations on a directory and everything below it.
public final class DirectoryTrees {
  private DirectoryTrees() {}

  /// Deletes one file, link or empty directory, if it exists.
  public interface Deleter {
    void delete(Path entry) throws IOException;
  }

  /// Deletes a directory with its contents, if it exists. Symbolic links are not followed. Another
  /// process may delete the same directory at the same time.
  public static void delete(Path directory) throws IOException {
    delete(directory, Files::deleteIfExists);
  }

  public static void delete(Path directory, Deleter deleter) throws IOException {
    if (Files.isDirectory(directory)) {
      deleteEntry(directory, deleter);
    }
  }

  private static void deleteEntry(Path path, Deleter deleter) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      List<Path> entries;
      try (Stream<Path> listed = Files.list(path)) {
        entries = listed.sorted(Comparator.reverseOrder()).toList();
      } catch (NoSuchFileException _) {
        return;
      } catch (UncheckedIOException e) {
        throw new IOException("cannot list " + path, e);
      }
      for (Path entry : entries) {
        deleteEntry(entry, deleter);
      }
    }
    deleter.delete(path);
  }
}

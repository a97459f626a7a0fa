package dev.evenkeel.platform.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Hides existing files from the machine's other users. `packaging/run` applies the same rule to
/// new files, through the umask.
///
/// Nodes with different user IDs can share files only through a group. A group therefore keeps its
/// access wherever it may write, which the usual umask does not allow.
///
/// A file that belongs to another user, or whose file system has no modes, stays as it is.
public final class FileModes {
  private static final String MODE = "unix:mode";
  private static final int PERMISSIONS = 0b111_111_111_111;
  private static final int STICKY = 0b001_000_000_000;
  private static final int GROUP = 0b111_000;
  private static final int GROUP_WRITE = 0b010_000;
  private static final int OTHERS = 0b111;

  private FileModes() {}

  /// Makes one file or directory private. A public directory such as `/tmp` stays as it is.
  public static void makePrivate(Path path) {
    try {
      int mode = mode(path);
      if (mode != restricted(mode) && (mode & STICKY) == 0) {
        Files.setAttribute(path, MODE, restricted(mode));
      }
    } catch (IOException | UnsupportedOperationException _) {
      // See the class comment.
    }
  }

  /// Makes a directory and its contents private, unless the directory already is. The contents
  /// matter if the directory belongs to another user, as a mounted volume may.
  public static void makeTreePrivate(Path path) {
    try {
      int mode = mode(path);
      if (mode != restricted(mode) && Files.isDirectory(path)) {
        try (Stream<Path> entries = Files.list(path)) {
          entries.filter(each -> !Files.isSymbolicLink(each)).forEach(FileModes::makeTreePrivate);
        }
      }
    } catch (IOException | UncheckedIOException | UnsupportedOperationException _) {
      // The directory itself may still be changed.
    }
    makePrivate(path);
  }

  private static int mode(Path path) throws IOException {
    return (int) Files.getAttribute(path, MODE) & PERMISSIONS;
  }

  private static int restricted(int mode) {
    return mode & ~((mode & GROUP_WRITE) == 0 ? GROUP | OTHERS : OTHERS);
  }
}

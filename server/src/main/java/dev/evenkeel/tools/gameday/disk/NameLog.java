package dev.evenkeel.tools.gameday.disk;

import dev.evenkeel.platform.file.DirectoryTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// The directory entry changes on a [VolatileDisk] that are not covered by a sync of their
/// directory. See `volatile-disk.c` for the log format.
///
/// @param changes the changes in order
record NameLog(List<Change> changes) {
  private static final String NONE = "0";

  /// The creation, renaming or deletion of a directory entry.
  ///
  /// @param position the offset in the log
  /// @param kind the first word of the log line
  /// @param inode the inode of the file that lost this name, or `0`
  /// @param path the path relative to the disk's root
  /// @param renamed the new path for a rename, otherwise empty
  record Change(int position, String kind, String inode, String path, String renamed) {
    String directory() {
      return directoryOf(path);
    }
  }

  static NameLog read(Path file) throws IOException {
    List<Change> changes = new ArrayList<>();
    String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    int position = 0;
    for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', position)) {
      String[] words = text.substring(position, end).split("[ \t]");
      switch (words[0]) {
        case "create", "mkdir", "rmdir" ->
            changes.add(new Change(position, words[0], NONE, words[1], ""));
        case "delete" -> changes.add(new Change(position, words[0], words[1], words[2], ""));
        case "rename" -> changes.add(new Change(position, words[0], words[1], words[2], words[3]));
        case "sync" -> {
          int covered = Integer.parseInt(words[1]);
          String directory = words[2];
          changes.removeIf(
              change -> change.position < covered && change.directory().equals(directory));
        }
        case "void" -> changes.removeLast();
        default -> throw new IOException(file + ": " + List.of(words));
      }
      position = end + 1;
    }
    return new NameLog(changes);
  }

  private static String directoryOf(String path) {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? "." : path.substring(0, slash);
  }

  /// Simulates a power loss by undoing a suffix of each directory's changes.
  ///
  /// @param kept maps an inode to the preserved file
  /// @return the number of changes undone
  int undo(Path root, Function<String, Path> kept, CrashLoss loss, RandomGenerator random)
      throws IOException {
    Map<String, Integer> survivors = new TreeMap<>();
    changes.stream()
        .collect(Collectors.groupingBy(Change::directory, TreeMap::new, Collectors.counting()))
        .forEach((directory, count) ->
            survivors.put(directory, loss.survivors(Math.toIntExact(count), random)));
    List<Change> lost = new ArrayList<>();
    for (Change change : changes) {
      if (survivors.merge(change.directory(), -1, Integer::sum) < 0) {
        lost.add(change);
      }
    }
    for (Change change : lost.reversed()) {
      undo(change, root, kept);
    }
    return lost.size();
  }

  /// Undoes one change. The process may have been killed before it applied the last logged change.
  private static void undo(Change change, Path root, Function<String, Path> kept)
      throws IOException {
    Path path = root.resolve(change.path);
    if (!Files.isDirectory(root.resolve(change.directory()))) {
      // The removal of the directory itself reached the disk.
      return;
    }
    switch (change.kind) {
      case "create" -> Files.deleteIfExists(path);
      case "mkdir" -> DirectoryTrees.delete(path);
      case "rmdir" -> Files.createDirectories(path);
      case "delete" -> link(path, change.inode, kept);
      case "rename" -> {
        if (Files.exists(path)) {
          return;
        }
        Path renamed = root.resolve(change.renamed);
        Files.move(renamed, path);
        link(renamed, change.inode, kept);
      }
      default -> throw new IOException("unknown change " + change.kind);
    }
  }

  private static void link(Path path, String inode, Function<String, Path> kept)
      throws IOException {
    if (!inode.equals(NONE) && !Files.exists(path)) {
      Files.createLink(path, kept.apply(inode));
    }
  }
}

package dev.evenkeel.archive;

import dev.evenkeel.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Helpers for paginated object store listings. All methods block.
final class Listing {
  private Listing() {}

  /// Returns all names in a directory that sort after the given name.
  static List<String> names(ObjectStore objects, String folder, String after) throws IOException {
    List<String> all = new ArrayList<>();
    for (List<String> page = objects.list(folder, after);
        !page.isEmpty();
        page = objects.list(folder, page.getLast())) {
      all.addAll(page);
    }
    return all;
  }

  /// Returns the simple names of a directory's immediate subdirectories.
  static List<String> folders(ObjectStore objects, String root) throws IOException {
    List<String> folders = new ArrayList<>();
    List<String> page = objects.list(root, "");
    while (!page.isEmpty()) {
      folders.add(page.getFirst().substring(root.length()).split("/", -1)[0]);
      // Skip the rest of this directory: '0' sorts directly after '/'.
      page = objects.list(root, root + folders.getLast() + "0");
    }
    return folders;
  }

  /// Deletes the objects in a directory whose names start with a number below the given one, lowest
  /// first.
  static void deleteBelow(ObjectStore objects, String folder, long number) throws IOException {
    String end = folder + RegionFolder.number(number);
    while (true) {
      List<String> names =
          objects.list(folder, "").stream().filter(name -> name.compareTo(end) < 0).toList();
      if (names.isEmpty()) {
        return;
      }
      objects.delete(names);
    }
  }
}

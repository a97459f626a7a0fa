package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Helpers for paginated object store listings. All methods block.
final class Listing {
  private Listing() {}

  /// Returns all names in a directory that sort after the given name.
  static List<String> names(ObjectStore objects, String directory, String after)
      throws IOException {
    List<String> all = new ArrayList<>();
    for (List<String> page = objects.list(directory, after);
        !page.isEmpty();
        page = objects.list(directory, page.getLast())) {
      all.addAll(page);
    }
    return all;
  }

  /// Returns the simple names of a directory's immediate subdirectories.
  static List<String> directories(ObjectStore objects, String root) throws IOException {
    List<String> directories = new ArrayList<>();
    List<String> page = objects.list(root, "");
    while (!page.isEmpty()) {
      directories.add(page.getFirst().substring(root.length()).split("/", -1)[0]);
      // Skip the rest of this directory: '0' sorts directly after '/'.
      page = objects.list(root, root + directories.getLast() + "0");
    }
    return directories;
  }

  /// Deletes the objects in a directory whose names start with a number below the given one, lowest
  /// first.
  static void deleteBelow(ObjectStore objects, String directory, long number) throws IOException {
    String end = directory + ArchiveLayout.number(number);
    while (true) {
      List<String> names =
          objects.list(directory, "").stream().filter(name -> name.compareTo(end) < 0).toList();
      if (names.isEmpty()) {
        return;
      }
      objects.delete(names);
    }
  }
}

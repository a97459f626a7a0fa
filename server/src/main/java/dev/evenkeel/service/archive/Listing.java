package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Backup;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Helpers for paginated object store listings. All methods block.
final class Listing {
  private Listing() {}

  /// Returns all names under a directory, including foreign files.
  static List<String> names(ObjectStore objects, String directory) throws IOException {
    List<String> page = objects.list(directory, "");
    List<String> all = new ArrayList<>(page);
    while (page.size() == ObjectStore.LISTED_MAX) {
      page = objects.list(directory, page.getLast());
      all.addAll(page);
    }
    return all;
  }

  /// Returns the numbers in each of a directory's names that consist of `count` numbers.
  static List<long[]> numbers(ObjectStore objects, String directory, int count) throws IOException {
    return names(objects, directory).stream()
        .map(name -> ArchiveLayout.numbers(directory, name))
        .filter(numbers -> numbers.length == count)
        .toList();
  }

  /// Returns the IDs of an archive's timelines. A file server's own directory, such as `@eaDir`,
  /// would look like a timeline of another archive.
  static List<String> timelines(ObjectStore objects) throws IOException {
    return directories(objects, ArchiveLayout.REGIONS).stream()
        .filter(id -> id.indexOf(Backup.Moment.SOURCE) < 0)
        .toList();
  }

  /// Returns the simple names of a directory's immediate subdirectories.
  static SortedSet<String> directories(ObjectStore objects, String root) throws IOException {
    SortedSet<String> directories = new TreeSet<>();
    String after = "";
    List<String> page;
    do {
      page = objects.list(root, after);
      for (String name : page) {
        int slash = name.indexOf('/', root.length());
        // Skip the rest of a directory: '0' sorts directly after '/'.
        after = slash < 0 ? name : name.substring(0, slash) + "0";
        if (slash >= 0) {
          directories.add(name.substring(root.length(), slash));
        }
      }
    } while (page.size() == ObjectStore.LISTED_MAX);
    return directories;
  }

  /// Returns the numbers of the immediate subdirectories that are named after one.
  static List<Long> numberedDirectories(ObjectStore objects, String root) throws IOException {
    return directories(objects, root).stream()
        .map(name -> ArchiveLayout.numbers("", name))
        .filter(numbers -> numbers.length == 1)
        .map(numbers -> numbers[0])
        .toList();
  }

  /// Returns the first page of the names in a directory that sort before the given one.
  static List<String> below(ObjectStore objects, String directory, String end) throws IOException {
    return objects.list(directory, "").stream().filter(name -> name.compareTo(end) < 0).toList();
  }
}

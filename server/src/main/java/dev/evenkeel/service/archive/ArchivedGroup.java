package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The objects of one group. [ArchivedHistory] also includes its batches in the journals. All
/// methods block.
record ArchivedGroup(ObjectStore archive, ArchiveLayout layout, long group) {
  /// Returns the complete snapshots, oldest first.
  List<PartitionSnapshot> snapshots() throws IOException {
    List<PartitionSnapshot> snapshots = new ArrayList<>();
    String directory = layout.snapshots(group);
    for (String name : Listing.names(archive, directory)) {
      Optional.ofNullable(PartitionSnapshot.of(ArchiveLayout.numbers(directory, name)))
          .ifPresent(snapshots::add);
    }
    return snapshots;
  }

  /// Checks that all objects of a snapshot exist, and that the selected ones are intact.
  ///
  /// @throws DamagedObjectException if one is missing or corrupt
  void check(PartitionSnapshot snapshot, Predicate<String> isSelected) throws IOException {
    int objects = snapshot.manifest(archive, layout, group).objects();
    ChunkedObject.check(archive, snapshot.pairs(layout, group), objects, isSelected);
  }

  /// Returns, for each directory, the first name that a restore from the snapshot needs. Manifests
  /// come first, so that a snapshot ceases to be complete before it loses an object.
  private List<Map.Entry<String, String>> starts(PartitionSnapshot first) {
    return List.of(
        Map.entry(layout.snapshots(group), first.name(layout, group)),
        Map.entry(layout.pairs(group), first.pairs(layout, group)),
        Map.entry(layout.log(group), layout.log(group) + ArchiveLayout.number(first.slot() + 1)));
  }

  boolean hasObjectsBefore(PartitionSnapshot first) throws IOException {
    for (Map.Entry<String, String> start : starts(first)) {
      if (!Listing.below(archive, start.getKey(), start.getValue()).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /// Deletes everything that precedes the given snapshot, including the remains of incomplete
  /// snapshots.
  ///
  /// The deleter may pause for any time between these requests. The snapshot's name is its fence: a
  /// group's slots only rise within a timeline, so no later history gets a lower name.
  void deleteBefore(PartitionSnapshot first) throws IOException {
    for (Map.Entry<String, String> start : starts(first)) {
      List<String> names;
      do {
        names = Listing.below(archive, start.getKey(), start.getValue());
        archive.delete(names);
      } while (names.size() == ObjectStore.LISTED_MAX);
    }
  }

  boolean isEmpty() throws IOException {
    return archive.list(layout.log(group), "").isEmpty()
        && archive.list(layout.pairs(group), "").isEmpty();
  }

  /// Returns the names of all objects, in the order in which to delete them.
  ///
  /// An object store cannot check a fencing token, and the group may be archived again before a
  /// paused deleter continues. A deleter therefore lists the objects before it checks that they are
  /// unneeded, and deletes only those.
  List<String> objects() throws IOException {
    List<String> names = new ArrayList<>();
    for (String directory :
        List.of(layout.snapshots(group), layout.pairs(group), layout.log(group))) {
      names.addAll(Listing.names(archive, directory));
    }
    return names;
  }
}

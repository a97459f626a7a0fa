package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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

  /// Returns the latest snapshot that contains no commit after the given time or slot, or null if
  /// there is none.
  @Nullable PartitionSnapshot snapshot(long micros, long slot) throws IOException {
    @Nullable PartitionSnapshot found = null;
    for (PartitionSnapshot snapshot : snapshots()) {
      found = snapshot.micros() <= micros && snapshot.slot() <= slot ? snapshot : found;
    }
    return found;
  }

  /// Deletes everything that precedes the given snapshot, including the remains of incomplete
  /// snapshots. Manifests are deleted first.
  void deleteBefore(PartitionSnapshot first) throws IOException {
    Listing.deleteBelow(archive, layout.snapshots(group), first.micros());
    Listing.deleteBelow(archive, layout.pairs(group), first.micros());
    Listing.deleteBelow(archive, layout.log(group), first.slot() + 1);
  }

  void delete() throws IOException {
    archive.deleteAll(layout.snapshots(group));
    archive.deleteAll(layout.pairs(group));
    archive.deleteAll(layout.log(group));
  }
}

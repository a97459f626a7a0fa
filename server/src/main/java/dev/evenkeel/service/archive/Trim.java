package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The objects of a group that later snapshots have replaced. Methods block.
///
/// @param micros the earliest time from which the group can be restored without these objects, in
///   µs since the epoch
/// @param first the group's first snapshot that stays, or null if the group has been split and its
///   descendants replace all of it
record Trim(
    RegionArchive archive,
    Partitioning table,
    long group,
    long micros,
    @Nullable PartitionSnapshot first) {

  /// Returns what only times before `cutoff` need, or null if the archive has no such objects.
  static @Nullable Trim find(RegionArchive archive, Partitioning table, long group, long cutoff)
      throws IOException {
    ArchivedGroup archived = archive.group(group);
    long replaced = archive.replacedFrom(table, group);
    if (replaced <= cutoff) {
      return archived.isEmpty() ? null : new Trim(archive, table, group, replaced, null);
    }
    @Nullable Trim found = null;
    @Nullable PartitionSnapshot previous = null;
    for (PartitionSnapshot snapshot : archived.snapshots()) {
      // All snapshots of an idle group have the time of its last commit. The earlier ones expire
      // by the time at which their successor was taken, or they would stay for ever.
      long micros =
          previous != null && previous.micros() == snapshot.micros()
              ? snapshot.takenMicros()
              : snapshot.micros();
      found = micros <= cutoff ? new Trim(archive, table, group, micros, snapshot) : found;
      previous = snapshot;
    }
    return found != null && archived.hasObjectsBefore(Objects.requireNonNull(found.first))
        ? found
        : null;
  }

  /// Reads every object of the snapshots that replace these objects.
  ///
  /// @throws DamagedObjectException if one is missing or corrupt
  void readBack() throws IOException {
    if (first != null) {
      archive.group(group).check(first, _ -> true);
    } else {
      readBackChildren(group);
    }
  }

  private void readBackChildren(long parent) throws IOException {
    @Nullable Split split = table.end(parent);
    if (split == null) {
      throw new DamagedObjectException("partition " + parent + " has no snapshot");
    }
    for (long child : split.children()) {
      List<PartitionSnapshot> snapshots = archive.group(child).snapshots();
      if (snapshots.isEmpty()) {
        readBackChildren(child);
      } else {
        archive.group(child).check(snapshots.getFirst(), _ -> true);
      }
    }
  }

  void delete() throws IOException {
    if (first != null) {
      archive.group(group).deleteBefore(first);
    } else {
      archive.objects().delete(archive.group(group).objects());
    }
  }
}

package dev.evenkeel.service.archive;

import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The archived log and snapshots of one group. All methods block.
///
/// Log batches may overlap, for example when two nodes archived the group at the same time. This is
/// safe because chosen entries never change, and readers skip the entries they already have.
record ArchivedGroup(ObjectStore archive, ArchiveLayout layout, long group) {
  /// Returns the first page of batches that contain entries after the given slot, ordered by last
  /// slot.
  List<LogBatch> batches(long slot) throws IOException {
    String log = layout.log(group);
    List<LogBatch> batches = new ArrayList<>();
    for (String name : archive.list(log, log + ArchiveLayout.number(slot + 1))) {
      batches.add(LogBatch.parse(name));
    }
    return batches;
  }

  /// Receives the batches of a log in order.
  interface Reader {
    /// Processes a batch and returns whether to continue reading.
    boolean accept(LogBatch batch) throws IOException;
  }

  /// Reads the log after the given slot, stopping at the first missing entry.
  ///
  /// @return whether the reader stopped early
  boolean read(long slot, Reader reader) throws IOException {
    long reached = slot;
    while (true) {
      long before = reached;
      for (LogBatch batch : batches(reached)) {
        if (batch.first() <= reached + 1 && batch.last() > reached) {
          if (!reader.accept(batch)) {
            return true;
          }
          reached = batch.last();
        }
      }
      if (reached == before) {
        return false;
      }
    }
  }

  List<Entry> entries(LogBatch batch) throws IOException {
    return batch.read(archive, layout.log(group));
  }

  /// Returns the complete snapshots, oldest first.
  List<PartitionSnapshot> snapshots() throws IOException {
    List<PartitionSnapshot> snapshots = new ArrayList<>();
    for (String name : Listing.names(archive, layout.snapshots(group), "")) {
      snapshots.add(PartitionSnapshot.parse(name));
    }
    return snapshots;
  }

  /// Returns the latest snapshot that contains no commit after the given time, or null if there is
  /// none.
  @Nullable PartitionSnapshot snapshot(long micros) throws IOException {
    @Nullable PartitionSnapshot found = null;
    for (PartitionSnapshot snapshot : snapshots()) {
      found = snapshot.micros() <= micros ? snapshot : found;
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

package dev.evenkeel.service.archive;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.Replay;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compares a replica's stored data with the same partition rebuilt from the archive at the same
/// slot, pair by pair in key order.
final class ReplicaComparison {
  private final ArchiveReader reader;
  private final RegionArchive archive;
  private final ScratchStore.Opener stores;

  ReplicaComparison(ArchiveReader reader, ScratchStore.Opener stores) {
    this.reader = reader;
    this.archive = reader.archive();
    this.stores = stores;
  }

  /// Returns a human-readable description of the first difference, or an empty string if there is
  /// none.
  ///
  /// @throws IOException if the archive is incomplete up to the snapshot's slot or cannot be read
  String compare(ArchivedLog.Snapshot snapshot) throws IOException {
    Partition partition = snapshot.state().partition();
    long slot = snapshot.state().appliedSlot();
    try (ScratchStore scratch = stores.open()) {
      ArchivedHistory history = reader.history(partition.group());
      @Nullable PartitionSnapshot base = base(partition.group(), slot);
      Replay replay =
          base == null
              ? Replay.ofNew(scratch.store(), partition)
              : history.load(base, history.manifest(base), scratch.store());
      if (replay.appliedSlot() < slot) {
        history.read(
            history.plan(replay.appliedSlot(), batch -> batch.last() >= slot),
            new ChainCheck(
                partition.group(), replay.appliedSlot(), base == null ? null : base.chain()),
            entries ->
                replay.apply(
                    entries.stream().filter(entry -> entry.slot() <= slot).toList(),
                    Long.MAX_VALUE));
      }
      if (replay.appliedSlot() < slot) {
        throw new IOException(
            "log of group " + partition.group() + " is not yet archived up to slot " + slot);
      }
      return difference(snapshot.parts(), partition, scratch.store());
    }
  }

  /// Whether the partition has archived snapshots, but all are later than the replica's. That is
  /// normal shortly after a split or after archiving was enabled.
  boolean startsAfter(ArchivedLog.Snapshot snapshot) throws IOException {
    List<PartitionSnapshot> all = archive.group(snapshot.state().partition().group()).snapshots();
    return !all.isEmpty()
        && all.stream().allMatch(each -> each.slot() > snapshot.state().appliedSlot());
  }

  private @Nullable PartitionSnapshot base(long group, long slot) throws IOException {
    @Nullable PartitionSnapshot found = null;
    for (PartitionSnapshot snapshot : archive.group(group).snapshots()) {
      found = snapshot.slot() <= slot ? snapshot : found;
    }
    return found;
  }

  private static String difference(List<Cursor> parts, Partition partition, ItemStore store)
      throws IOException {
    Iterator<StoredKeys.Range> ranges = PartitionKeys.everything(partition).iterator();
    for (Cursor live : parts) {
      StoredKeys.Range range = ranges.next();
      try (Cursor archived = store.scanOnce(range.from(), range.to())) {
        while (live.next()) {
          if (!archived.next() || !Arrays.equals(live.key(), archived.key())) {
            return "the archive is missing data of partition " + partition.group();
          }
          if (!Arrays.equals(live.value(), archived.value())) {
            return "the archive has a different value in partition " + partition.group();
          }
        }
        if (archived.next()) {
          return "the archive has extra data in partition " + partition.group();
        }
      }
    }
    return "";
  }
}

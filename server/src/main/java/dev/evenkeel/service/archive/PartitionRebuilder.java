package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.SplitRecord;
import dev.evenkeel.replication.replica.Replay;
import java.io.IOException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Rebuilds a table's partitions as of a point in time, from the latest earlier snapshot and the
/// log after it. A split child may be rebuilt from its parent's archive.
public final class PartitionRebuilder {

  private final RegionArchive archive;
  private final Partitioning table;
  private final long micros;
  private final Coverage coverage;
  private final ScratchStore.Opener stores;

  /// Receives a rebuilt partition. The store is deleted after the call returns.
  public interface Visitor {
    void visit(ItemStore store, Partition partition) throws IOException;
  }

  /// Creates a rebuilder for one table and time.
  ///
  /// @param table must include all splits up to the target time; later splits are harmless
  /// @param micros the target time, in µs since the epoch
  public PartitionRebuilder(
      Coverage coverage, Partitioning table, long micros, ScratchStore.Opener stores) {
    this.archive = coverage.archive();
    this.table = table;
    this.micros = micros;
    this.coverage = coverage;
    this.stores = stores;
  }

  /// Rebuilds all partitions that existed at the target time.
  ///
  /// @throws IOException if the archive does not cover that time yet, or no longer does
  public void rebuildAll(Visitor visitor) throws IOException {
    rebuild(_ -> true, visitor);
  }

  /// Like [#rebuildAll], but skips the partitions that are not wanted, and their descendants.
  public void rebuild(Predicate<Partition> wanted, Visitor visitor) throws IOException {
    for (Partition partition : new Partitioning(table.table(), table.initialCount()).all()) {
      take(partition, wanted, visitor);
    }
  }

  /// Rebuilds the partitions that covered the given partition's key range at the target time.
  private void take(Partition partition, Predicate<Partition> wanted, Visitor visitor)
      throws IOException {
    if (!wanted.test(partition)) {
      return;
    }
    long group = partition.group();
    @Nullable Split split = table.end(group);
    if (split != null && (archive.replacedFrom(table, group) <= micros || !hasBase(group))) {
      for (Partition child : partition.split(split.at(), split.first())) {
        take(child, wanted, visitor);
      }
      return;
    }
    try (ScratchStore scratch = stores.open()) {
      take(replayLog(begin(partition, scratch.store())), scratch.store(), wanted, visitor);
    }
  }

  private boolean hasBase(long group) throws IOException {
    return archive.group(group).snapshot(micros) != null || hasFullLog(group);
  }

  /// Whether the archive has the group's log starting from its first entry.
  private boolean hasFullLog(long group) throws IOException {
    return archive.group(group).batches(0).stream().anyMatch(batch -> batch.first() == 1);
  }

  private Replay begin(Partition partition, ItemStore store) throws IOException {
    long group = partition.group();
    @Nullable PartitionSnapshot snapshot = archive.group(group).snapshot(micros);
    if (snapshot != null) {
      return snapshot.load(archive.layout(), group, archive.objects(), store);
    }
    if (!hasFullLog(group)) {
      throw new IOException("the archive has no data at that time for partition " + group);
    }
    return Replay.ofNew(store, partition);
  }

  /// Replays all commits up to the target time. Reaching the end of the archived log does not prove
  /// completeness, because its tail may be lost.
  private Replay replayLog(Replay replay) throws IOException {
    long group = replay.partition().group();
    ArchivedGroup archived = archive.group(group);
    boolean isPast =
        archived.read(replay.appliedSlot(), batch -> replay.apply(archived.entries(batch), micros));
    if (!isPast && !replay.isSplit() && coverage.quietUntil(group, replay.appliedSlot()) < micros) {
      throw new IOException(
          "the archive is missing the log of partition "
              + group
              + " after slot "
              + replay.appliedSlot());
    }
    return replay;
  }

  private void take(Replay replay, ItemStore store, Predicate<Partition> wanted, Visitor visitor)
      throws IOException {
    @Nullable SplitRecord splitRecord = SplitRecord.load(store, replay.partition());
    if (splitRecord == null) {
      visitor.visit(store, replay.partition());
      return;
    }
    for (Partition child : splitRecord.children()) {
      if (archive.independentFrom(table, child.group()) <= micros) {
        take(child, wanted, visitor);
      } else if (wanted.test(child)) {
        take(replayLog(Replay.ofChild(store, child.group())), store, wanted, visitor);
      }
    }
  }
}

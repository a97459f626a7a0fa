package dev.evenkeel.archive;

import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Split;
import dev.evenkeel.partition.Ending;
import dev.evenkeel.replica.Replay;
import dev.evenkeel.storage.ItemStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Rebuilds a table's partitions as of a point in time, from the latest earlier snapshot and the
/// log after it. A split child may be rebuilt from its parent's archive.
final class Rebuild {

  private final RegionArchive archive;
  private final Partitioning table;
  private final long micros;
  private final Coverage coverage;
  private final Scratch.Opener stores;

  /// Receives a rebuilt partition. The store is deleted after the call returns.
  interface Taker {
    void take(ItemStore store, Partition partition) throws IOException;
  }

  /// Creates a rebuilder for one table and time.
  ///
  /// @param table must include all splits up to the target time; later splits are harmless
  /// @param micros the target time, in µs since the epoch
  Rebuild(Coverage coverage, Partitioning table, long micros, Scratch.Opener stores) {
    this.archive = coverage.archive();
    this.table = table;
    this.micros = micros;
    this.coverage = coverage;
    this.stores = stores;
  }

  /// Rebuilds all partitions that existed at the target time.
  ///
  /// @throws IOException if the archive does not cover that time yet, or no longer does
  void all(Taker taker) throws IOException {
    for (Partition partition : new Partitioning(table.table(), table.begun()).all()) {
      take(partition, taker);
    }
  }

  /// Rebuilds a partition that was never split into the given store.
  void fill(Partition partition, ItemStore store) throws IOException {
    replayed(begin(partition, store));
  }

  /// Rebuilds the partitions that covered the given partition's key range at the target time.
  private void take(Partition partition, Taker taker) throws IOException {
    long group = partition.group();
    @Nullable Split split = table.end(group);
    if (split != null && (archive.replacedFrom(table, group) <= micros || !isThere(group))) {
      for (Partition child : partition.split(split.at(), split.first())) {
        take(child, taker);
      }
      return;
    }
    try (Scratch scratch = stores.open()) {
      take(replayed(begin(partition, scratch.store())), scratch.store(), taker);
    }
  }

  private boolean isThere(long group) throws IOException {
    return archive.group(group).snapshot(micros) != null || isWhole(group);
  }

  /// Whether the archive has the group's log starting from its first entry.
  private boolean isWhole(long group) throws IOException {
    return archive.group(group).batches(0).stream().anyMatch(batch -> batch.first() == 1);
  }

  private Replay begin(Partition partition, ItemStore store) throws IOException {
    long group = partition.group();
    @Nullable PartitionSnapshot snapshot = archive.group(group).snapshot(micros);
    if (snapshot != null) {
      return snapshot.load(archive.folder(), group, archive.objects(), store);
    }
    if (!isWhole(group)) {
      throw new IOException("the archive has no data at that time for partition " + group);
    }
    return Replay.ofNew(store, partition);
  }

  /// Replays all commits up to the target time. Reaching the end of the archived log does not prove
  /// completeness, because its tail may be lost.
  private Replay replayed(Replay replay) throws IOException {
    long group = replay.partition().group();
    ArchivedGroup archived = archive.group(group);
    boolean isPast =
        archived.read(replay.appliedSlot(), batch -> replay.apply(archived.entries(batch), micros));
    if (!isPast
        && !replay.hasEnded()
        && coverage.quietUntil(group, replay.appliedSlot()) < micros) {
      throw new IOException(
          "the archive is missing the log of partition " + group + " after slot "
              + replay.appliedSlot());
    }
    return replay;
  }

  private void take(Replay replay, ItemStore store, Taker taker) throws IOException {
    @Nullable Ending ending = Ending.load(store, replay.partition());
    if (ending == null) {
      taker.take(store, replay.partition());
      return;
    }
    for (Partition child : ending.children()) {
      if (archive.aloneFrom(table, child.group()) <= micros) {
        take(child, taker);
      } else {
        take(replayed(Replay.ofChild(store, child.group())), store, taker);
      }
    }
  }
}

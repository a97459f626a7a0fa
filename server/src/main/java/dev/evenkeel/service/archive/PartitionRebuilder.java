package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.replication.partition.SplitRecord;
import dev.evenkeel.replication.replica.Replay;
import dev.evenkeel.replication.replica.ReplicaState;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Rebuilds a table's partitions as of a point in time, from the latest earlier snapshot and the
/// log after it. A split child may be rebuilt from its parent's archive.
public final class PartitionRebuilder {
  /// A partition with less archived data than this is rebuilt in memory.
  public static final long SMALL_BYTES = 1 << 20;

  private final ArchiveReader reader;
  private final RegionArchive archive;
  private final Partitioning table;
  private final long micros;
  private final @Nullable LogCut cut;
  private final ScratchStore.Opener stores;

  /// The rebuild starts from snapshots up to this time.
  private long baseMicros;

  private Replay.Observer observer = _ -> {};
  private Progress progress = Progress.IGNORED;

  /// Receives a rebuilt partition. The store is deleted after the call returns.
  public interface Visitor {
    void visit(ItemStore store, Partition partition) throws IOException;
  }

  /// Creates a rebuilder for one table and time.
  ///
  /// @param table must include all splits up to the target time; later splits are harmless
  /// @param micros the target time, in µs since the epoch
  /// @param stores opens a store for each partition that is not small
  public PartitionRebuilder(
      ArchiveReader reader, Partitioning table, long micros, ScratchStore.Opener stores) {
    this(reader, table, micros, null, stores);
  }

  /// Creates a rebuilder for one table and cut.
  public PartitionRebuilder(
      ArchiveReader reader, Partitioning table, LogCut cut, ScratchStore.Opener stores) {
    this(reader, table, cut.commitMicros(), cut, stores);
  }

  private PartitionRebuilder(
      ArchiveReader reader,
      Partitioning table,
      long micros,
      @Nullable LogCut cut,
      ScratchStore.Opener stores) {
    this.cut = cut;
    this.reader = reader;
    this.archive = reader.archive();
    this.table = table;
    this.micros = micros;
    this.baseMicros = micros;
    this.stores = stores;
  }

  /// Makes the rebuild replay at least all commands after an earlier time, and pass them to an
  /// observer.
  public PartitionRebuilder observing(long sinceMicros, Replay.Observer next) {
    baseMicros = sinceMicros;
    observer = next;
    return this;
  }

  /// Makes the rebuild report the bytes that it reads.
  public PartitionRebuilder reportingTo(Progress next) {
    progress = next;
    return this;
  }

  /// Rebuilds all partitions that existed at the target time, in key order.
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
    @Nullable Split split = endsIn(group) ? null : table.end(group);
    if (!isReplaced(group) && rebuildFromBase(partition, wanted, visitor)) {
      return;
    }
    if (split == null) {
      throw new DamagedObjectException(
          "the archive has no data at that time for partition " + group);
    }
    for (Partition child : partition.split(split.at(), split.first())) {
      take(child, wanted, visitor);
    }
  }

  private boolean endsIn(long group) {
    return cut != null && cut.endsIn(group);
  }

  private long lastSlot(long group) {
    return cut == null ? reader.coverage().lastSlotAt(group, micros) : cut.lastSlot(group);
  }

  /// Returns the latest snapshot from which the group's rebuild can start, or null.
  private @Nullable PartitionSnapshot base(long group) throws IOException {
    return archive
        .group(group)
        .snapshot(baseMicros, cut == null ? Long.MAX_VALUE : cut.lastSlot(group));
  }

  /// Whether all children of the group can be rebuilt without it.
  private boolean isReplaced(long group) throws IOException {
    @Nullable Split split = table.end(group);
    return split != null
        && !endsIn(group)
        && isIndependent(split.children().getFirst())
        && isIndependent(split.children().getLast());
  }

  private boolean isIndependent(long child) throws IOException {
    return base(child) != null || isReplaced(child);
  }

  /// Returns false if the archive has neither an earlier snapshot nor the group's first entry.
  private boolean rebuildFromBase(Partition partition, Predicate<Partition> wanted, Visitor visitor)
      throws IOException {
    long group = partition.group();
    ArchivedHistory history = reader.history(group);
    @Nullable PartitionSnapshot snapshot = base(group);
    ChainCheck chain =
        snapshot == null
            ? new ChainCheck(group, 0, null)
            : new ChainCheck(group, snapshot.slot(), snapshot.chain());
    List<LogBatch> plan = plan(history, chain);
    if (snapshot == null && plan.isEmpty() && lastSlot(group) > 0) {
      return false;
    }
    PartitionSnapshot.@Nullable Manifest manifest =
        snapshot == null ? null : history.manifest(snapshot);
    long bytes =
        plan.stream().mapToLong(LogBatch::bytes).sum()
            + (manifest == null ? 0 : ReplicaState.decode(group, manifest.state()).items().bytes());
    // A parent's store also receives the logs of its children.
    boolean isSmall = bytes < SMALL_BYTES && table.end(group) == null;
    try (ScratchStore scratch = isSmall ? ScratchStore.inMemory() : stores.open()) {
      ItemStore store = scratch.store();
      Replay replay =
          snapshot == null || manifest == null
              ? Replay.ofNew(store, partition)
              : history.load(snapshot, manifest, store, progress);
      replayLog(replay, chain, plan);
      take(replay, store, wanted, visitor);
    }
    return true;
  }

  private List<LogBatch> plan(ArchivedHistory history, ChainCheck chain) throws IOException {
    long last = lastSlot(history.group());
    return history.plan(chain.slot(), batch -> batch.micros() > micros || batch.last() >= last);
  }

  /// Replays all commits up to the target time. Reaching the end of the archived log does not prove
  /// completeness, because its tail may be lost. A watermark counts only where the log ends, and
  /// never for a cut, because it relies on a clock.
  private void replayLog(Replay replay, ChainCheck chain, List<LogBatch> firstPlan)
      throws IOException {
    replay.observe(observer);
    long group = replay.partition().group();
    ArchivedHistory history = reader.history(group);
    BooleanSupplier isComplete = () -> replay.isSplit() || replay.appliedSlot() >= lastSlot(group);
    for (List<LogBatch> plan = firstPlan; !isComplete.getAsBoolean(); plan = plan(history, chain)) {
      if (plan.isEmpty()) {
        if (cut == null
            && reader.coverage().provenQuietUntil(group, replay.appliedSlot()) >= micros) {
          return;
        }
        throw new DamagedObjectException(
            "the archive is missing the log of partition "
                + group
                + " after slot "
                + replay.appliedSlot());
      }
      if (history.read(
          plan, chain, progress, entries -> apply(replay, entries) && !isComplete.getAsBoolean())) {
        String clockError =
            cut != null || isComplete.getAsBoolean()
                ? ""
                : FrozenCommits.find(reader, table, group, micros);
        if (!clockError.isEmpty()) {
          throw new IOException(clockError);
        }
        return;
      }
    }
  }

  /// Returns false once the target time has passed. The result must not depend on where a batch
  /// ends, because each replica of a restored table may read different batches.
  private boolean apply(Replay replay, List<Entry> entries) throws IOException {
    long last = lastSlot(replay.partition().group());
    return replay.apply(entries.stream().filter(entry -> entry.slot() <= last).toList(), micros);
  }

  private void take(Replay replay, ItemStore store, Predicate<Partition> wanted, Visitor visitor)
      throws IOException {
    @Nullable SplitRecord splitRecord = SplitRecord.load(store, replay.partition());
    if (splitRecord == null || endsIn(replay.partition().group())) {
      visitor.visit(store, replay.partition());
      return;
    }
    for (Partition child : splitRecord.children()) {
      if (!wanted.test(child)) {
        continue;
      }
      if (isIndependent(child.group())) {
        take(child, wanted, visitor);
      } else {
        Replay next = Replay.ofChild(store, child.group());
        ChainCheck chain = new ChainCheck(child.group(), next.appliedSlot(), null);
        replayLog(next, chain, plan(reader.history(child.group()), chain));
        take(next, store, wanted, visitor);
      }
    }
  }
}

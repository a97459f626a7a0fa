package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.SplitRecord;
import dev.evenkeel.replication.replica.Replay;
import java.io.IOException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Rebuilds a table's partitions as of a point in time, each with a [GroupRebuild]. This class
/// follows the splits: a child may be rebuilt from its parent's archive.
public final class PartitionRebuilder {
  private final ArchiveReader reader;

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

  /// Rebuilds the partitions that existed at the target time, in key order. Skips those that are
  /// not wanted, and their descendants.
  ///
  /// @throws IOException if the archive does not cover that time yet, or no longer does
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
      throw reader.damage("the archive has no data at that time for partition " + group);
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

  private SnapshotChoice snapshots(long group) throws IOException {
    return SnapshotChoice.of(
        reader, group, baseMicros, cut == null ? Long.MAX_VALUE : cut.lastSlot(group));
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
    return snapshots(child).latest() != null || isReplaced(child);
  }

  /// Returns false if the archive has neither an earlier snapshot nor the group's first entry.
  private boolean rebuildFromBase(Partition partition, Predicate<Partition> wanted, Visitor visitor)
      throws IOException {
    long group = partition.group();
    SnapshotChoice snapshots = snapshots(group);
    if (snapshots.latest() == null && !hasFirstEntry(group) && lastSlot(group) > 0) {
      return false;
    }
    try (GroupRebuild rebuild = new GroupRebuild(reader, stores, progress)) {
      rebuild.observe(observer);
      start(rebuild, partition, snapshots);
      replayLog(rebuild);
      take(rebuild, wanted, visitor);
    }
    return true;
  }

  private boolean hasFirstEntry(long group) throws IOException {
    return !reader.history(group).plan(0, _ -> true).isEmpty();
  }

  /// Starts from a snapshot, or else from the beginning of the group's log. If all snapshots of a
  /// split child are damaged, that is the end of its parent's log.
  private void start(GroupRebuild rebuild, Partition partition, SnapshotChoice snapshots)
      throws IOException {
    if (rebuild.load(snapshots)) {
      return;
    }
    long group = partition.group();
    @Nullable Split origin = table.origin(group);
    if (origin != null) {
      start(rebuild, partitionOf(origin.parent()), snapshots(origin.parent()));
      rebuild.replayTo(Long.MAX_VALUE);
      rebuild.startChild(group);
      return;
    }
    rebuild.startEmpty(partition);
    @Nullable PartitionSnapshot damaged = snapshots.latest();
    // The first items of a restored or imported table are in no log.
    if (damaged != null && damaged.slot() > 0 && !hasFirstEntry(group)) {
      throw rebuild.missingLog();
    }
  }

  /// Returns the key range of a group, which may have been split since.
  private Partition partitionOf(long group) {
    @Nullable Split origin = table.origin(group);
    return (origin == null
            ? new Partitioning(table.table(), table.initialCount()).all()
            : partitionOf(origin.parent()).split(origin.at(), origin.first()))
        .stream().filter(each -> each.group() == group).findFirst().orElseThrow();
  }

  /// Replays all commits up to the target time. Reaching the end of the archived log does not prove
  /// completeness, because its tail may be lost. A watermark counts only where the log ends, and
  /// never for a cut, because it relies on a clock.
  private void replayLog(GroupRebuild rebuild) throws IOException {
    long group = rebuild.state().partition().group();
    GroupRebuild.Stop stop = rebuild.replay(micros, lastSlot(group));
    if (stop == GroupRebuild.Stop.END_OF_LOG
        && (cut != null || !isComplete(group, rebuild.state().appliedSlot()))) {
      throw rebuild.missingLog();
    }
    if (stop == GroupRebuild.Stop.LATER_COMMIT && cut == null) {
      String clockError = FrozenCommits.find(reader, table, group, micros);
      if (!clockError.isEmpty()) {
        throw new IOException(clockError);
      }
    }
  }

  /// Whether a group has committed nothing between a slot and the target time.
  ///
  /// A child's first snapshot has the time of its parent's last commit, so it can be chosen for a
  /// time before the split. If it is damaged, the child is rebuilt through that split, and may have
  /// neither a later commit nor a watermark. The time of the split is then the proof.
  private boolean isComplete(long group, long slot) throws IOException {
    return reader.coverage().provenQuietUntil(group, slot) >= micros
        || LogEnd.of(reader, table, baseMicros).stream()
            .filter(end -> end.group() == group && end.slot() == slot && end.snapshots().isEmpty())
            .anyMatch(end -> end.parent() != null && end.parent().commitMicros() > micros);
  }

  private void take(GroupRebuild rebuild, Predicate<Partition> wanted, Visitor visitor)
      throws IOException {
    Partition partition = rebuild.state().partition();
    @Nullable SplitRecord splitRecord = SplitRecord.load(rebuild.store(), partition);
    if (splitRecord == null || endsIn(partition.group())) {
      visitor.visit(rebuild.store(), partition);
      return;
    }
    for (Partition child : splitRecord.children()) {
      if (!wanted.test(child)) {
        continue;
      }
      if (isIndependent(child.group())) {
        take(child, wanted, visitor);
      } else {
        rebuild.startChild(child.group());
        replayLog(rebuild);
        take(rebuild, wanted, visitor);
      }
    }
  }
}

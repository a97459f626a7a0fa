package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.replication.replica.Replay;
import dev.evenkeel.replication.replica.ReplicaState;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// One partition that is being rebuilt in a scratch store, from a snapshot and the log after it.
/// Restores, exports, backups, scrub and recoveries all rebuild through this class. Methods block.
/// Not thread-safe.
final class GroupRebuild implements AutoCloseable {
  private final ArchiveReader reader;
  private final ScratchStore.Opener stores;
  private final Progress progress;

  private SpillingStore scratch;
  private Replay.Observer observer = _ -> {};

  /// Both are null until a starting point is set.
  private @Nullable ReplicaState state;

  private @Nullable ChainCheck chain;

  GroupRebuild(ArchiveReader reader, ScratchStore.Opener stores, Progress progress) {
    this.reader = reader;
    this.stores = stores;
    this.progress = progress;
    this.scratch = new SpillingStore(stores);
  }

  void observe(Replay.Observer next) {
    observer = next;
  }

  /// Returns the store, which the next load or replay may replace.
  ItemStore store() {
    return scratch.store();
  }

  ReplicaState state() {
    return Objects.requireNonNull(state, "the rebuild has no starting point");
  }

  private long group() {
    return state().partition().group();
  }

  /// Starts from the latest intact snapshot, and reports the damaged ones.
  ///
  /// @return false if the rebuild must start at the beginning of the group's log
  /// @throws DamagedObjectException if that cannot replace the damaged snapshots
  boolean load(SnapshotChoice choice) throws IOException {
    if (choice.use(snapshot -> load(choice.group(), snapshot), reader::reportSkipped) != null) {
      return true;
    }
    clear();
    @Nullable PartitionSnapshot damaged = choice.latest();
    if (damaged != null && !choice.leadsTo(0, damaged)) {
      throw reader.damage(
          "partition " + choice.group() + " has no intact snapshot since its last gap");
    }
    return false;
  }

  private void load(long group, PartitionSnapshot snapshot) throws IOException {
    clear();
    state = reader.history(group).load(snapshot, scratch, progress);
    chain = new ChainCheck(group, snapshot.slot(), snapshot.chain());
  }

  private void clear() {
    scratch.close();
    scratch = new SpillingStore(stores);
  }

  /// Starts before the first entry of a partition that no split has created.
  void startEmpty(Partition partition) {
    startAt(Replay.ofNew(store(), partition));
  }

  /// Continues with a child of a split that has been replayed.
  void startChild(long group) throws IOException {
    startAt(Replay.ofChild(store(), group));
  }

  private void startAt(Replay replay) {
    state = replay.state();
    chain = new ChainCheck(group(), replay.appliedSlot(), null);
  }

  /// Replays up to a slot, or to the group's split.
  ///
  /// @throws DamagedObjectException if the log ends before that
  void replayTo(long slot) throws IOException {
    if (replay(Long.MAX_VALUE, slot) == Stop.END_OF_LOG) {
      throw missingLog();
    }
  }

  /// Why a replay has stopped.
  enum Stop {
    /// It has applied the last slot, or the group's split.
    LAST_SLOT,
    /// The next entry was committed after the time.
    LATER_COMMIT,
    /// The archive does not have the next entry.
    END_OF_LOG
  }

  /// Replays the commits up to a time, but no entry after a slot.
  Stop replay(long micros, long lastSlot) throws IOException {
    ArchivedHistory history = reader.history(group());
    ChainCheck check = Objects.requireNonNull(chain);
    BooleanSupplier isDone = () -> state().isSplit() || state().appliedSlot() >= lastSlot;
    while (!isDone.getAsBoolean()) {
      List<LogBatch> plan =
          history.plan(check.slot(), batch -> batch.micros() > micros || batch.last() >= lastSlot);
      if (plan.isEmpty()) {
        return Stop.END_OF_LOG;
      }
      // Opening the store on disk may have to wait, and should not hold prefetched batches then.
      scratch.withRoomFor(plan.stream().mapToLong(LogBatch::bytes).sum());
      if (history.read(
              plan,
              check,
              progress,
              entries -> apply(entries, micros, lastSlot) && !isDone.getAsBoolean())
          && !isDone.getAsBoolean()) {
        return Stop.LATER_COMMIT;
      }
    }
    return Stop.LAST_SLOT;
  }

  /// Returns false once the time has passed. The result must not depend on where a batch ends,
  /// because each replica of a restored table may read different batches.
  private boolean apply(List<Entry> entries, long micros, long lastSlot) throws IOException {
    Replay replay = Replay.of(scratch.withRoomFor(0), state());
    replay.observe(observer);
    boolean isBefore =
        replay.apply(entries.stream().filter(entry -> entry.slot() <= lastSlot).toList(), micros);
    state = replay.state();
    return isBefore;
  }

  DamagedObjectException missingLog() {
    return reader.damage(
        "the archive is missing the log of partition "
            + group()
            + " after slot "
            + state().appliedSlot());
  }

  @Override
  public void close() {
    scratch.close();
  }
}

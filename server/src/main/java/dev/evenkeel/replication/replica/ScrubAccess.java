package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.engine.paxos.Participant;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.Correction;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Scrub's view of a replica: its snapshots at digest entries, and the means to repair it. Backups
/// use the same snapshots. Thread-safe. Methods block.
public final class ScrubAccess {
  /// A snapshot that nobody takes is closed after this time, because it pins old files.
  private static final Duration UNCLAIMED_TIMEOUT = Duration.ofSeconds(30);

  private final StorageReplica replica;
  private final ReplicaContext node;

  /// The snapshots that have not been taken yet, by the ID of their entry. Accessed only on the
  /// serial executor.
  private final Map<Long, Snapshot> snapshots = new TreeMap<>();

  /// The slot at which the latest check of the whole replica began, or 0 if there has been none
  /// since the replica was opened. Accessed only on the serial executor.
  private long checkedSlot;

  private volatile boolean isClosed;

  /// The number of running checks that have found this replica wrong, and are about to discard it.
  private final AtomicInteger condemnations = new AtomicInteger();

  /// A replica's data and schema at the slot of a digest entry.
  ///
  /// @param takenAt on the monotonic clock
  public record Snapshot(ArchivedLog.Snapshot contents, PartitionSchema schema, long takenAt)
      implements AutoCloseable {
    public ReplicaState state() {
      return contents.state();
    }

    @Override
    public void close() {
      contents.close();
    }
  }

  ScrubAccess(StorageReplica replica, ReplicaContext node) {
    this.replica = replica;
    this.node = node;
  }

  /// Called on the serial executor when a digest entry has been applied, or at one of the
  /// [TimeCuts].
  void onDigest(long id) {
    if (isClosed) {
      return;
    }
    try {
      // A write that the store has rejected passes the same cut again.
      Optional.ofNullable(
              snapshots.put(
                  id,
                  new Snapshot(
                      replica.progress().archived().openSnapshot(),
                      replica.schema(),
                      node.environment().clock().monotonicNanos())))
          .ifPresent(Snapshot::close);
      node.environment().tasks().after(UNCLAIMED_TIMEOUT, () -> release(id));
    } catch (IOException _) {
      // Without a snapshot, the partition is reported as not compared.
      node.probes().hit("scrub.snapshot-missed");
    }
  }

  /// Called on the serial executor when the replica stops.
  void closeSnapshots() {
    snapshots.values().forEach(Snapshot::close);
    snapshots.clear();
  }

  /// Closes the snapshots that have not been taken, which would delay the closing of the store.
  /// Does not block.
  public void close() {
    isClosed = true;
    replica.serial().execute(this::closeSnapshots);
  }

  /// Closes a snapshot unless it has been taken. Does not block.
  private void release(long id) {
    if (!isClosed && node.cuts().isAwaited(id)) {
      node.environment().tasks().after(UNCLAIMED_TIMEOUT, () -> release(id));
      return;
    }
    replica
        .serial()
        .execute(() -> Optional.ofNullable(snapshots.remove(id)).ifPresent(Snapshot::close));
  }

  /// Returns the snapshot of a digest entry, which the caller must close, or null if this replica
  /// does not have it.
  public @Nullable Snapshot take(long id) {
    return SerialWork.await(replica.serial(), () -> Optional.ofNullable(snapshots.remove(id)))
        .orElse(null);
  }

  /// Appends a digest entry to the group's log, and waits until this replica has applied it.
  public void proposeDigest(long id) throws IOException {
    propose((_, _) -> Correction.Effect.of(List.of(new Command.Mutation.Digest(id))));
  }

  /// Sends a [Request.CloseTime] to this replica, which must be the leader.
  ///
  /// @return whether the time has passed, and every transaction that held locks then has ended
  public boolean closeTime(long micros) {
    Request.CloseTime request = new Request.CloseTime(replica.group(), micros);
    return await(caller -> replica.writes().change(request, caller))
        instanceof WriteOutcome.Transacted;
  }

  private WriteOutcome await(Consumer<Writes.Caller> write) {
    CompletableFuture<WriteOutcome> result = new CompletableFuture<>();
    long deadline = node.environment().clock().monotonicNanos() + Request.DEADLINE.toNanos();
    replica
        .serial()
        .execute(() -> write.accept(new Writes.Caller(result::complete, deadline, CallTimer.NONE)));
    return result.join();
  }

  /// Proposes a correction and waits for its outcome.
  ///
  /// @return whether it changed anything
  /// @throws IOException if this replica cannot write to the group's log
  public boolean propose(Correction correction) throws IOException {
    return switch (await(caller -> replica.writes().correct(correction, caller))) {
      case WriteOutcome.Applied _ -> true;
      case WriteOutcome.ConditionFailed _ -> false;
      case WriteOutcome.Unavailable(var reason) -> throw new IOException(reason);
      default -> throw new IOException("its leader has changed");
    };
  }

  /// Records that a check compares this replica's data at a slot, which supersedes earlier checks.
  ///
  /// @return false if the data has been discarded in the meantime
  public boolean beginCheck(long slot) {
    return SerialWork.await(
        replica.serial(),
        () -> {
          checkedSlot = Math.max(checkedSlot, slot);
          return replica.state().isServing();
        });
  }

  /// A replica is rebuilt from its leader first, so a wrong leader would pass its fault on to the
  /// followers that are discarded before it. No member can copy this replica until the caller runs
  /// the result.
  public Runnable withholdCopies() {
    condemnations.incrementAndGet();
    return condemnations::decrementAndGet;
  }

  boolean withholdsCopies() {
    return condemnations.get() > 0;
  }

  /// Stops serving from the replica's data, and fetches a snapshot from the other members. The
  /// replica keeps its log and continues to vote.
  ///
  /// A check can wait for minutes before it acts. A later check may have found by then that this
  /// replica has the only right copy. Only the latest check may therefore discard it.
  ///
  /// @param slot the slot that the check has passed to [#beginCheck]
  /// @return false if another check has begun since, or the replica has restarted
  public boolean discard(long slot) {
    return SerialWork.await(
        replica.serial(),
        () -> {
          if (slot != checkedSlot) {
            return false;
          }
          if (replica.hasFailed() || !replica.state().hasItems()) {
            return true;
          }
          long now = node.environment().clock().monotonicNanos();
          Participant participant = replica.participant();
          participant.discardStore(now);
          replica.applier().abandon("the replica's data was discarded");
          replica.applier().takeChosen();
          replica.progress().onDiscarded();
          // The log stays readable from its start, because a lagging member may need it.
          replica
              .snapshotInstaller()
              .begin(
                  participant.joinBase(),
                  participant.configuration(),
                  "the replica's data is damaged");
          replica.afterStep(now);
          return true;
        });
  }
}

package dev.evenkeel.replication.replica;

import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.storage.StalledStoreException;
import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import dev.evenkeel.platform.task.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Applies chosen entries and retries when the store rejects them. Accessed only on the serial
/// executor.
///
/// Retries against a stalled store back off exponentially, because the store counts each attempt as
/// a wait. If the stall persists, it is reported as a problem so that another member can take over
/// leadership.
final class ApplyScheduler {
  /// The delay before retrying a write that the store failed.
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);

  private static final Backoff STALL_BACKOFF = Backoff.ofMillis(1, 1_000);

  /// A follower within this lag counts as caught up. It exceeds the clock skew between nodes.
  private static final long CAUGHT_UP_MICROS = 2_000_000;

  private final StorageReplica replica;
  private final ReplicaContext node;
  private final Applier applier;
  private final Executor serial;
  private final Reservation backlog;
  private @Nullable String problem;

  /// Whether a retry or a long step will apply the entries.
  private boolean isScheduled;

  /// The number of consecutive attempts that found the store stalled.
  private int stalls;

  ApplyScheduler(StorageReplica replica, ReplicaContext node, Applier applier, Executor serial) {
    this.replica = replica;
    this.node = node;
    this.applier = applier;
    this.serial = serial;
    this.backlog = node.environment().memory().backlog().open();
  }

  /// Removes the entries from a leader's message while the store has fallen too far behind. The
  /// leader sends them again.
  Message limit(Message message) {
    return (stalls > 0 || problem != null)
            && message instanceof Message.Accept accept
            && !backlog.tryResize(applier.backlogBytes())
        ? new Message.Accept(
            accept.ballot(),
            accept.first(),
            List.of(),
            accept.chosen(),
            accept.stored(),
            accept.secured(),
            accept.needsResponse())
        : message;
  }

  void apply() {
    if (!mayApply()) {
      return;
    }
    if (applier.needsLongStep()) {
      isScheduled = true;
      serial.execute(new LongStep(this::applyInLongStep));
    } else {
      applyNow();
    }
  }

  private boolean mayApply() {
    return !isScheduled && replica.state().isServing() && !replica.hasFailed();
  }

  private void applyInLongStep() {
    isScheduled = false;
    if (mayApply()) {
      applyNow();
      replica.afterStep(node.environment().clock().monotonicNanos());
    }
  }

  private void applyNow() {
    try {
      applier.apply();
      problem(null);
      stalls = 0;
      backlog.close();
      boolean isOfClient = applier.hasClientWrites();
      long halves = applier.takeHalves();
      if (halves > 0 && !replica.participant().leads() && isCaughtUp()) {
        replica.limiter().recordFollowerWrite(halves, isOfClient);
      }
      if (applier.takeRecorded()) {
        node.host().onChangeRecords(replica);
      }
    } catch (StalledStoreException e) {
      node.probes().hit("replica.store-stalled");
      Duration stallDelay = STALL_BACKOFF.delay(stalls++);
      if (stallDelay.equals(STALL_BACKOFF.max())) {
        problem("the store is stalled: " + e.getMessage());
      }
      retry(stallDelay);

    } catch (IOException e) {
      problem("the store rejects writes: " + e.getMessage());
      retry(RETRY_DELAY);
    }
  }

  /// Whether the follower is caught up. Catch-up traffic does not count as load, because throttling
  /// the leader would not reduce it.
  private boolean isCaughtUp() {
    return node.clocks().wallMicros() - replica.state().newestCommit() < CAUGHT_UP_MICROS;
  }

  private void retry(Duration delay) {
    isScheduled = true;
    node.environment().tasks().after(delay, () -> serial.execute(this::retry));
  }

  private void retry() {
    isScheduled = false;
    apply();
  }

  /// Returns why entries cannot be applied, or null if they can.
  @Nullable String problem() {
    return problem;
  }

  /// Clears the reported problem when the replica stops.
  void end() {
    backlog.close();
    problem(null);
  }

  private void problem(@Nullable String reason) {
    if ((problem == null) != (reason == null)) {
      node.host().setStalled(replica, reason != null);
    }
    problem = reason;
  }
}

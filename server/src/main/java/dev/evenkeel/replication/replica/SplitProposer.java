package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.replication.partition.PartitionStats;
import dev.evenkeel.replication.partition.RangeCounter;
import dev.evenkeel.replication.partition.SpeculativeState;
import dev.evenkeel.replication.partition.SplitEntry;
import dev.evenkeel.replication.partition.Verdict;
import dev.evenkeel.replication.partition.WriteEvaluator;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Splits the partition that this replica leads.
///
/// ```
/// counting ──scan done──▶ closed ──nothing in flight, no locks, all caught up──▶ proposed ──▶ split
///    │                      │ after 500 ms                                          │
///    └───── not leader ─────┴────────────────▶ open again ◀─────────────────────────┘ not leader
/// ```
///
/// The first child's share is counted while the partition serves normally. The partition closes
/// only if its members and transactions have just shown that they can catch up in time. It then
/// rejects writes for at most half a second, except those that finish transactions. Rejected
/// requests are retried and soon reach the children. Accessed only on the replica's serial
/// executor.
final class SplitProposer {
  private static final Duration CLOSED_DURATION_MAX = Duration.ofMillis(500);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  /// The most to count before yielding the read pool to other tasks.
  private static final int STEP_BYTES = 1 << 20;

  private final StorageReplica replica;
  private final ReplicaContext node;
  private final Environment environment;
  private final WriteEvaluator evaluator;
  private final SpeculativeState speculative;
  private @Nullable Attempt attempt;

  /// Whether this replica has received a valid request. It never needs resetting, because autoadmin
  /// repeats the request until the partition has split. May be read on any thread.
  private volatile boolean isRequested;

  private enum Stage {
    COUNTING,
    CLOSED,
    PROPOSED
  }

  /// One attempt to split the partition.
  private static final class Attempt {
    private final Request.Split request;
    private final RangeCounter count;
    private final List<Consumer<WriteOutcome>> waiting = new ArrayList<>(1);
    private Stage stage = Stage.COUNTING;

    /// When the current wait ends, on the monotonic clock.
    private long deadline;

    Attempt(Request.Split request, RangeCounter count) {
      this.request = request;
      this.count = count;
    }
  }

  SplitProposer(
      StorageReplica replica,
      ReplicaContext node,
      WriteEvaluator evaluator,
      SpeculativeState speculative) {
    this.replica = replica;
    this.node = node;
    this.environment = node.environment();
    this.evaluator = evaluator;
    this.speculative = speculative;
  }

  /// Whether writes must be held back until the split completes.
  boolean blocksWrites() {
    Attempt current = attempt;
    return current != null && current.stage != Stage.COUNTING;
  }

  boolean isRequested() {
    return isRequested;
  }

  /// Starts a split. The replica must be the leader and hold the lease.
  void begin(Request.Split request, Consumer<WriteOutcome> done) {
    Attempt current = attempt;
    if (current != null) {
      if (current.request.equals(request)) {
        current.waiting.add(done);
      } else {
        done.accept(
            new WriteOutcome.Unavailable("the partition is already being split at another key"));
      }
      return;
    }
    if (!PartitionKeys.isWithin(replica.partition(), request.at())) {
      done.accept(
          new WriteOutcome.Rejected(
              ApiException.validation("The split key is outside the partition")));
      return;
    }
    if (!isRequested) {
      isRequested = true;
      // The healer ends any wait for an absent member.
      node.host().onChanged(replica);
    }
    try {
      Partition first = replica.partition().split(request.at(), request.first()).getFirst();
      Attempt started = new Attempt(request, evaluator.startCounting(first));
      started.waiting.add(done);
      attempt = started;
      whenReady(started, () -> count(started));
    } catch (IOException e) {
      done.accept(new WriteOutcome.Unavailable(String.valueOf(e.getMessage())));
    }
  }

  private void count(Attempt current) {
    environment
        .tasks()
        .reads()
        .execute(() -> {
          try {
            Pace pace = node.jobs().split();
            int bytes = pace.stepSize(STEP_BYTES);
            boolean hasMore = current.count.step(bytes);
            Duration delay = hasMore ? pace.delayAfter(bytes) : Duration.ZERO;
            replica.serial().execute(() -> onStepDone(current, hasMore, delay));
          } catch (IOException e) {
            replica
                .serial()
                .execute(() -> {
                  current.count.close();
                  abort(current, String.valueOf(e.getMessage()));
                });
          }
        });
  }

  private void onStepDone(Attempt current, boolean hasMore, Duration delay) {
    if (attempt != current) {
      // The attempt was aborted while this step was running.
      current.count.close();
    } else if (hasMore) {
      environment.tasks().after(delay, () -> count(current));
    } else {
      whenReady(current, () -> close(current));
    }
  }

  /// Waits, while the partition stays open, until all members have the current entries and the
  /// current transactions have ended. Aborts if that takes longer than the partition may be closed.
  private void whenReady(Attempt current, Runnable next) {
    current.deadline = deadline();
    poll(current, replica.participant().chosen(), replica.state().newestCommit(), next);
  }

  private void poll(Attempt current, long slot, long micros, Runnable next) {
    boolean isQuiet = replica.applier().pendingTransactions(micros).isEmpty();
    if (attempt != current) {
      current.count.close();
    } else if (isQuiet && replica.participant().areAllCaughtUp(slot)) {
      next.run();
    } else {
      retry(current, isQuiet, () -> poll(current, slot, micros, next));
    }
  }

  /// A transaction that has just been prepared needs four round trips to finish everywhere.
  private long deadline() {
    return environment.clock().monotonicNanos()
        + CLOSED_DURATION_MAX.plus(node.protocol().roundTrip().multipliedBy(4)).toNanos();
  }

  private void close(Attempt current) {
    current.stage = Stage.CLOSED;
    current.deadline = deadline();
    tryPropose(current);
  }

  private void tryPropose(Attempt current) {
    if (attempt != current || current.stage != Stage.CLOSED) {
      return;
    }
    PartitionStats firstChild;
    try {
      firstChild = current.count.total();
    } catch (IOException e) {
      abort(current, String.valueOf(e.getMessage()));
      return;
    }
    long now = environment.clock().monotonicNanos();
    boolean isQuiet = speculative.proposals() == 0 && !replica.hasPendingTransactions();
    if (isQuiet && propose(current, firstChild, now)) {
      current.stage = Stage.PROPOSED;
      replica.afterStep(now);
    } else {
      retry(current, isQuiet, () -> tryPropose(current));
    }
  }

  private void retry(Attempt current, boolean isQuiet, Runnable step) {
    if (environment.clock().monotonicNanos() - current.deadline >= 0) {
      current.count.close();
      node.probes().hit("replica.split-given-up");
      abort(current, isQuiet ? "not all members have caught up" : "a transaction is in progress");
    } else {
      environment.tasks().after(POLL_INTERVAL, () -> replica.serial().execute(step));
    }
  }

  /// Proposes the split. This node may now inherit leadership of the children, so it sends nothing
  /// in their groups until they exist or it loses leadership.
  private boolean propose(Attempt current, PartitionStats firstChild, long now) {
    node.host().expectChildren(current.request.first(), true);
    long micros =
        Math.max(replica.clocks().wallMicros(), replica.state().order().clockMicros() + 1);
    SplitEntry splitEntry =
        new SplitEntry(current.request.first(), current.request.at(), micros, firstChild);
    boolean isProposed = replica.participant().split(splitEntry.encode(), now) > 0;
    if (!isProposed) {
      node.host().expectChildren(current.request.first(), false);
    }
    return isProposed;
  }

  /// Aborts the attempt when the replica loses leadership. The next leader decides the outcome of a
  /// split that was already proposed.
  ///
  /// @param inherits whether this node saw the split chosen and will lead the children
  void onLeadershipLost(boolean inherits) {
    Attempt current = attempt;
    if (current != null) {
      if (!inherits) {
        node.host().expectChildren(current.request.first(), false);
      }
      abort(current, "the partition has another leader");
    }
  }

  /// Completes the attempt once the split has been applied.
  void onSplit() {
    Attempt current = attempt;
    if (current != null) {
      end(current, Verdict.CHANGED);
    }
  }

  private void abort(Attempt current, String reason) {
    if (attempt == current) {
      end(current, new WriteOutcome.Unavailable(reason));
    }
  }

  private void end(Attempt current, WriteOutcome outcome) {
    attempt = null;
    evaluator.stopCounting();
    current.waiting.forEach(each -> each.accept(outcome));
  }

  /// Returns the outcome of a split request for a partition that has already been split.
  static WriteOutcome outcome(Request.Split request, NotLeader notLeader) {
    boolean matches =
        notLeader.children().stream()
            .anyMatch(child -> child.group() == request.first() && child.to().equals(request.at()));
    return matches
        ? Verdict.CHANGED
        : new WriteOutcome.Rejected(
            ApiException.validation("The partition was already split differently"));
  }
}

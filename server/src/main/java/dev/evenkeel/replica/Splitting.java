package dev.evenkeel.replica;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Partition;
import dev.evenkeel.partition.Division;
import dev.evenkeel.partition.Judge;
import dev.evenkeel.partition.NewestState;
import dev.evenkeel.partition.PartCount;
import dev.evenkeel.partition.Verdict;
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
/// The first child's share is counted while the partition serves normally. The partition then
/// rejects writes for at most half a second, except those that finish transactions. Rejected
/// requests are retried and soon reach the children. Accessed only on the replica's serial
/// executor.
final class Splitting {
  private static final Duration CLOSED_AT_MOST = Duration.ofMillis(500);
  private static final Duration LOOK = Duration.ofMillis(2);

  /// The number of items to count before yielding the read pool to other tasks.
  private static final int ITEMS_A_STEP = 1_000;

  private final StorageReplica replica;
  private final NodeParts node;
  private final Environment environment;
  private final Judge judge;
  private final NewestState newest;
  private @Nullable Attempt attempt;

  private enum Stage {
    COUNTING,
    CLOSED,
    PROPOSED
  }

  /// One attempt to split the partition.
  private static final class Attempt {
    private final Request.Divide request;
    private final PartCount count;
    private final List<Consumer<WriteOutcome>> waiting = new ArrayList<>(1);
    private Stage stage = Stage.COUNTING;

    /// When the partition must reopen, on the monotonic clock.
    private long until;

    Attempt(Request.Divide request, PartCount count) {
      this.request = request;
      this.count = count;
    }
  }

  Splitting(StorageReplica replica, NodeParts node, Judge judge, NewestState newest) {
    this.replica = replica;
    this.node = node;
    this.environment = node.environment();
    this.judge = judge;
    this.newest = newest;
  }

  /// Whether writes must be held back until the split completes.
  boolean holdsBack() {
    Attempt now = attempt;
    return now != null && now.stage != Stage.COUNTING;
  }

  /// Starts a split. The replica must be the leader and hold the lease.
  void begin(Request.Divide request, Consumer<WriteOutcome> done) {
    Attempt now = attempt;
    if (now != null) {
      if (now.request.equals(request)) {
        now.waiting.add(done);
      } else {
        done.accept(new WriteOutcome.Unavailable("the partition is already being split at another key"));
      }
      return;
    }
    if (!PartitionKeys.isWithin(replica.partition(), request.at())) {
      done.accept(
          new WriteOutcome.Rejected(
              ApiException.validation("The split key is outside the partition")));
      return;
    }
    try {
      Partition first = replica.partition().split(request.at(), request.first()).getFirst();
      Attempt begun = new Attempt(request, judge.count(first));
      begun.waiting.add(done);
      attempt = begun;
      count(begun);
    } catch (IOException e) {
      done.accept(new WriteOutcome.Unavailable(String.valueOf(e.getMessage())));
    }
  }

  private void count(Attempt now) {
    environment
        .tasks()
        .reads()
        .execute(() -> {
          try {
            boolean isMore = now.count.step(ITEMS_A_STEP);
            replica.serial().execute(() -> counted(now, isMore));
          } catch (IOException e) {
            replica
                .serial()
                .execute(() -> {
                  now.count.close();
                  giveUp(now, String.valueOf(e.getMessage()));
                });
          }
        });
  }

  private void counted(Attempt now, boolean isMore) {
    if (attempt != now) {
      // The attempt was aborted while this step was running.
      now.count.close();
    } else if (isMore) {
      count(now);
    } else {
      now.stage = Stage.CLOSED;
      now.until = environment.clock().monotonicNanos() + CLOSED_AT_MOST.toNanos();
      look(now);
    }
  }

  private void look(Attempt now) {
    if (attempt != now || now.stage != Stage.CLOSED) {
      return;
    }
    long nanos = environment.clock().monotonicNanos();
    boolean isAtRest = newest.proposals() == 0 && !replica.hasUnsettled();
    if (isAtRest && propose(now, nanos)) {
      now.stage = Stage.PROPOSED;
      replica.settle(nanos);
    } else if (nanos - now.until >= 0) {
      node.probes().hit("replica.split-given-up");
      giveUp(now, isAtRest ? "not all members have caught up" : "a transaction is in progress");
    } else {
      environment.tasks().after(LOOK, () -> replica.serial().execute(() -> look(now)));
    }
  }

  /// Proposes the split. This node may now inherit leadership of the children, so it sends nothing
  /// in their groups until they exist or it loses leadership.
  private boolean propose(Attempt now, long nanos) {
    node.watch().expect(now.request.first(), true);
    long micros =
        Math.max(replica.clocks().wallMicros(), replica.state().order().clockMicros() + 1);
    Division division =
        new Division(now.request.first(), now.request.at(), micros, now.count.total());
    boolean isProposed = replica.participant().split(division.encode(), nanos) > 0;
    if (!isProposed) {
      node.watch().expect(now.request.first(), false);
    }
    return isProposed;
  }

  /// Aborts the attempt when the replica loses leadership. The next leader decides the outcome of a
  /// split that was already proposed.
  ///
  /// @param inherits whether this node saw the split chosen and will lead the children
  void leadsNoMore(boolean inherits) {
    Attempt now = attempt;
    if (now != null) {
      if (!inherits) {
        node.watch().expect(now.request.first(), false);
      }
      giveUp(now, "the partition has another leader");
    }
  }

  /// Completes the attempt once the split has been applied.
  void ended() {
    Attempt now = attempt;
    if (now != null) {
      end(now, Verdict.CHANGED);
    }
  }

  private void giveUp(Attempt now, String reason) {
    if (attempt == now) {
      end(now, new WriteOutcome.Unavailable(reason));
    }
  }

  private void end(Attempt now, WriteOutcome outcome) {
    attempt = null;
    judge.countNoMore();
    now.waiting.forEach(each -> each.accept(outcome));
  }

  /// Returns the outcome of a split request for a partition that has already been split.
  static WriteOutcome outcome(Request.Divide request, NotLeader ended) {
    boolean isSo =
        ended.children().stream()
            .anyMatch(child -> child.group() == request.first() && child.to().equals(request.at()));
    return isSo
        ? Verdict.CHANGED
        : new WriteOutcome.Rejected(ApiException.validation("The partition was already split differently"));
  }
}

package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.LocalReplica;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.RequestCodec;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.Stage;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Delivers one request to a replica that can serve it. Follows leader hints, tries other replicas,
/// and backs off while the group has no leader, all within the request's deadline.
///
/// @param <O> the request's outcome type
final class RetryingCall<O extends Outcome> {
  static final String NO_REPLICA_RESPONDS = "no replica of the table's partition is responding";

  private static final Backoff BACKOFF = Backoff.ofMillis(2, 50);

  /// Maximum number of leader hints followed without backing off.
  private static final int HOPS_MAX = 2;

  /// How often an overloaded node may refuse a large request. Each attempt sends it again.
  private static final int OVERLOADS_MAX = 5;

  private static final Backoff OVERLOAD_BACKOFF = Backoff.ofMillis(30, 500);

  private final Environment environment;
  private final ReplicaLocator replicas;
  private final Class<O> kind;
  private final long deadline;
  private final CallTimer timer;
  private Consumer<O> done = _ -> {};

  /// The other call of a hedged read. Only the one that ends first has delayed the request.
  private volatile @Nullable RetryingCall<O> twin;

  private volatile boolean hasEnded;

  /// The current form of the request. It is retargeted if its partition has been split.
  private volatile Request request;

  private int backoffs;
  private int hops;
  private int overloads;
  private int first;
  private int tried;

  /// The node that the request was last sent to.
  private volatile long lastNode;

  /// @param kind the outcome type expected for this request
  /// @param deadline the deadline, on the node's monotonic clock
  RetryingCall(
      Environment environment,
      ReplicaLocator replicas,
      Request request,
      Class<O> kind,
      long deadline,
      CallTimer timer) {
    this.environment = environment;
    this.replicas = replicas;
    this.request = request;
    this.kind = kind;
    this.deadline = deadline;
    this.timer = timer;
  }

  /// Returns a second call for the same read, which starts with the second candidate. Thread-safe.
  RetryingCall<O> hedge() {
    RetryingCall<O> second =
        new RetryingCall<>(
            environment,
            replicas,
            request,
            kind,
            deadline,
            timer.hedge(NodeIdentity.node(lastNode)));
    second.tried = first + 1;
    second.twin = this;
    twin = second;
    return second;
  }

  /// Skips the nearest candidates. Call before [#start].
  RetryingCall<O> startingAt(int candidate) {
    first = candidate;
    tried = candidate;
    return this;
  }

  void start(Consumer<O> whenDone) {
    done = whenDone;
    send(0);
  }

  private void complete(Outcome outcome) {
    @Nullable RetryingCall<O> other = twin;
    if (other == null || !other.hasEnded) {
      TimedOutcomes.end(timer, request.group(), outcome);
    }
    hasEnded = true;
    done.accept(kind.cast(outcome));
  }

  /// @param hint the node to try, or 0 for the next candidate
  private void send(long hint) {
    timer.lap(Stage.ROUTING);
    if (!tryRedirect()) {
      return;
    }
    long group = request.group();
    long node = hint != 0 ? hint : nextCandidate(group);
    if (node == 0) {
      retryLater();
      return;
    }
    lastNode = node;
    LocalReplica replica = replicas.local(node, group);
    if (replica != null) {
      replica.handle(
          request,
          deadline,
          timer,
          outcome -> {
            timer.lap(Stage.STORAGE);
            onOutcome(outcome);
          });
    } else {
      Duration remaining = Duration.ofNanos(deadline - environment.clock().monotonicNanos());
      replicas.call(node, new ReplicaMessage.ReplicaRequest(request), remaining, this::onResponse);
    }
  }

  /// Returns 0 if there is none.
  private long nextCandidate(long group) {
    long leader = tried == 0 && request.consistent() ? replicas.knownLeader(group) : 0;
    List<Long> nodes = leader != 0 ? List.of(leader) : replicas.nodes(group, request.consistent());
    return nodes.isEmpty() ? 0 : nodes.get(tried++ % nodes.size());
  }

  /// Redirects the request to a child if its partition has been split.
  ///
  /// @return false if the request cannot be redirected, in which case it has been completed
  private boolean tryRedirect() {
    List<Partition> children = replicas.children(request.group());
    while (!children.isEmpty() && !SplitRedirects.isServedByParent(request)) {
      Request next = SplitRedirects.redirected(request, children);
      if (next == null) {
        complete(new NotLeader(0, children));
        return false;
      }
      request = next;
      children = replicas.children(request.group());
    }
    return true;
  }

  private void onResponse(CallOutcome<NodeMessage> response) {
    switch (response) {
      case CallOutcome.Responded<NodeMessage>(var message) -> {
        if (message instanceof ReplicaMessage.ReplicaResponse(var outcome, var work)) {
          timer.onResponse(NodeIdentity.node(lastNode), work);
          onOutcome(outcome);
        } else {
          fail(true, "unexpected response type");
        }
      }
      case CallOutcome.Failed<NodeMessage>(var reason) -> {
        timer.lap(Stage.ROUTING);
        // Later candidates are guesses, and may be unreachable for unrelated reasons.
        if (!reason.isTooLarge() && (backoffs == 0 || reason.isUnknown())) {
          timer.onSilence(NodeIdentity.node(lastNode));
        }
        if (reason.isTooLarge()) {
          fail(
              reason.isUnknown(),
              "a message between nodes exceeds the size limit, or the receiver's --memory");
        } else if (reason.isUnknown() && request instanceof Request.Change) {
          // Only reads may be retried when the outcome is unknown.
          fail(true, "the leader did not respond");
        } else if (reason == CallOutcome.Reason.OVERLOADED) {
          onOverload();
        } else {
          retryLater();
        }
      }
    }
  }

  private void onOverload() {
    Duration backoff = OVERLOAD_BACKOFF.delay(overloads++);
    boolean isTooCostly =
        overloads > OVERLOADS_MAX && RequestCodec.encode(request).length > MemoryPool.FREE_BYTES;
    if (!isTooCostly && !isPastDeadline(backoff)) {
      environment.tasks().after(backoff, () -> send(request.consistent() ? lastNode : 0));
    } else {
      fail(false, "the partition's node has too many requests; retry later");
    }
  }

  private boolean isPastDeadline(Duration delay) {
    return environment.clock().monotonicNanos() + delay.toNanos() - deadline >= 0;
  }

  private void onOutcome(Outcome outcome) {
    if (!(outcome instanceof NotLeader(var hint, var children))) {
      if (kind.isInstance(outcome)) {
        complete(outcome);
      } else {
        fail(true, "unexpected response type");
      }
      return;
    }
    if (!children.isEmpty()) {
      replicas.onSplit(request.group(), children);
      send(0);
      return;
    }
    replicas.routes().invalidate(request.group(), lastNode);
    if (hint > 0 && hops < HOPS_MAX) {
      hops++;
      send(hint);
    } else {
      retryLater();
    }
  }

  /// @param unknown whether the request may have been executed
  private void fail(boolean unknown, String reason) {
    Outcome outcome;
    if (request instanceof Request.Change) {
      outcome = unknown ? new WriteOutcome.Unknown(reason) : new WriteOutcome.Unavailable(reason);
    } else {
      outcome = new ReadFailed(reason);
    }
    complete(outcome);
  }

  private void retryLater() {
    Duration backoff = BACKOFF.delay(backoffs++);
    if (isPastDeadline(backoff)) {
      fail(false, NO_REPLICA_RESPONDS);
      return;
    }
    hops = 0;
    environment.tasks().after(backoff, () -> send(0));
  }
}

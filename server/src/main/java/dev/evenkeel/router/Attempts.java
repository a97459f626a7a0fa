package dev.evenkeel.router;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.LocalReplica;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Outcome;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.Unreadable;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.Partition;
import dev.evenkeel.rpc.CallOutcome;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Delivers one request to a replica that can serve it. Follows leader hints, tries other replicas,
/// and backs off while the group has no leader, all within the request's deadline.
///
/// @param <O> the request's outcome type
final class Attempts<O extends Outcome> {
  static final String NOBODY = "no replica of the table's partition is responding";

  private static final Duration PAUSE_FIRST = Duration.ofMillis(2);
  private static final Duration PAUSE_MAX = Duration.ofMillis(50);

  /// Maximum number of leader hints followed without backing off.
  private static final int HOPS_MAX = 2;

  private final Environment environment;
  private final Replicas replicas;
  private final Class<O> kind;
  private final Consumer<O> done;
  private final long until;

  /// The current form of the request. It is retargeted if its partition has been split.
  private Request request;

  private Duration pause = PAUSE_FIRST;
  private int hops;
  private int tried;

  /// The node that the request was last sent to.
  private long asked;

  /// @param kind the outcome type expected for this request
  /// @param until the deadline, on the node's monotonic clock
  Attempts(
      Environment environment,
      Replicas replicas,
      Request request,
      Class<O> kind,
      long until,
      Consumer<O> done) {
    this.environment = environment;
    this.replicas = replicas;
    this.request = request;
    this.kind = kind;
    this.until = until;
    this.done = done;
  }

  /// @param withNext whether to start with the second candidate because the first is already being
  ///     tried
  void start(boolean withNext) {
    tried = withNext ? 1 : 0;
    start();
  }

  void start() {
    ask(0);
  }

  /// @param hint the node to try, or 0 for the next candidate
  private void ask(long hint) {
    if (!tryRedirect()) {
      return;
    }
    long group = request.group();
    List<Long> nodes = replicas.nodes(group, request.consistent());
    if (nodes.isEmpty()) {
      later();
      return;
    }
    long node = hint != 0 ? hint : nodes.get(tried++ % nodes.size());
    asked = node;
    LocalReplica replica = replicas.here(node, group);
    if (replica != null) {
      replica.ask(request, until, this::heard);
    } else {
      Duration left = Duration.ofNanos(until - environment.clock().monotonicNanos());
      replicas.ask(node, new NodeMessage.Ask(request), left, this::answered);
    }
  }

  /// Redirects the request to a child if its partition has been split.
  ///
  /// @return false if the request cannot be redirected, in which case it has been completed
  private boolean tryRedirect() {
    List<Partition> children = replicas.children(request.group());
    while (!children.isEmpty() && !Successors.isOfFormer(request)) {
      Request next = Successors.redirected(request, children);
      if (next == null) {
        done.accept(kind.cast(new NotLeader(0, children)));
        return false;
      }
      request = next;
      children = replicas.children(request.group());
    }
    return true;
  }

  private void answered(CallOutcome<NodeMessage> answer) {
    switch (answer) {
      case CallOutcome.Answered<NodeMessage>(var message) -> {
        if (message instanceof NodeMessage.Answer(var outcome)) {
          heard(outcome);
        } else {
          fail(true, "unexpected response type");
        }
      }
      case CallOutcome.Failed<NodeMessage>(var reason) -> {
        if (reason.isTooLarge()) {
          fail(reason.isUnknown(), "a message between nodes exceeds the size limit");
        } else if (reason.isUnknown() && request instanceof Request.Change) {
          // Only reads may be retried when the outcome is unknown.
          fail(true, "the leader did not respond");
        } else {
          later();
        }
      }
    }
  }

  private void heard(Outcome outcome) {
    if (!(outcome instanceof NotLeader(var hint, var children))) {
      if (kind.isInstance(outcome)) {
        done.accept(kind.cast(outcome));
      } else {
        fail(true, "unexpected response type");
      }
      return;
    }
    if (!children.isEmpty()) {
      replicas.divided(request.group(), children);
      ask(0);
      return;
    }
    replicas.routes().doubt(request.group(), asked);
    if (hint > 0 && hops < HOPS_MAX) {
      hops++;
      ask(hint);
    } else {
      later();
    }
  }

  /// @param unknown whether the request may have been executed
  private void fail(boolean unknown, String reason) {
    Outcome outcome;
    if (request instanceof Request.Change) {
      outcome = unknown ? new WriteOutcome.Unknown(reason) : new WriteOutcome.Unavailable(reason);
    } else {
      outcome = new Unreadable(reason);
    }
    done.accept(kind.cast(outcome));
  }

  private void later() {
    if (environment.clock().monotonicNanos() + pause.toNanos() - until >= 0) {
      fail(false, NOBODY);
      return;
    }
    hops = 0;
    environment.tasks().after(pause, () -> ask(0));
    pause = pause.multipliedBy(2).compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : pause.multipliedBy(2);
  }
}

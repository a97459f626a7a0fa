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

/// One request on its way to a replica that may answer it: follows hints, tries others, and waits a
/// little while a group has no leader, all within the request's deadline.
///
/// @param <O> its outcomes
final class Attempts<O extends Outcome> {
  static final String NOBODY = "no replica of the table's partition answers";

  private static final Duration PAUSE_FIRST = Duration.ofMillis(2);
  private static final Duration PAUSE_MAX = Duration.ofMillis(50);

  /// Hints followed without a pause.
  private static final int HOPS_MAX = 2;

  private final Environment environment;
  private final Replicas replicas;
  private final Class<O> kind;
  private final Consumer<O> done;
  private final long until;

  /// As it is asked now: of another partition where the one that it named was split.
  private Request request;

  private Duration pause = PAUSE_FIRST;
  private int hops;
  private int tried;

  /// The one that was asked last.
  private long asked;

  /// @param kind of the outcomes that answer this request
  /// @param until when the request is given up, on the node's monotonic clock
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

  /// @param withNext whether the likeliest is asked already: then the next one is first
  void start(boolean withNext) {
    tried = withNext ? 1 : 0;
    start();
  }

  void start() {
    ask(0);
  }

  /// @param hint the node to ask; 0 for the next one in turn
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

  /// Leads the request on from partitions that were split.
  ///
  /// @return false where that cannot be done here: then it is answered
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
          fail(true, "the answer was of another kind");
        }
      }
      case CallOutcome.Failed<NodeMessage>(var reason) -> {
        if (reason.isTooLarge()) {
          fail(reason.isUnknown(), "a message between nodes exceeds the size limit");
        } else if (reason.isUnknown() && request instanceof Request.Change) {
          // Only reads may be retried when the outcome is unknown.
          fail(true, "the leader did not answer");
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
        fail(true, "the answer was of another kind");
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

  /// @param unknown whether it may have been carried out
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

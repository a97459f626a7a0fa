package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs scrub tasks on local and remote replicas. Thread-safe. Methods block.
final class ScrubClient {
  /// A long task survives this many lost messages in a row.
  private static final int FAILURES_MAX = 3;

  /// The first few candidates are the leader and the members of a group.
  private static final int CANDIDATES_MAX = 5;

  private final ScrubContext context;
  private final LocalPoller local;
  private final AtomicLong lastId;

  /// Passes a request to a node in this process.
  interface LocalPoller {
    void poll(StorageNode node, ScrubMessage.Poll poll, Consumer<NodeMessage> respond);
  }

  ScrubClient(ScrubContext context, LocalPoller local) {
    this.context = context;
    this.local = local;
    this.lastId = new AtomicLong(context.environment().entropy().stream("scrub").nextLong());
  }

  /// Returns an ID for a task or a digest entry that no other process uses.
  long newId() {
    return lastId.incrementAndGet();
  }

  /// Runs a task on the leader of a group.
  <R extends ScrubMessage> R onLeader(
      long group, ScrubMessage.Task task, Class<R> result, BooleanSupplier isAbandoned)
      throws IOException {
    CompletableFuture<Void> located = new CompletableFuture<>();
    context.nodes().routeService().locate(group, () -> located.complete(null));
    located.join();
    for (long node :
        context.replicas().nodes(group, true).stream().limit(CANDIDATES_MAX).toList()) {
      if (isReachable(node)) {
        NodeMessage response = run(node, group, task, isAbandoned);
        if (!(response instanceof ScrubMessage.WrongReplica)) {
          return expect(response, result);
        }
        context.replicas().routes().invalidate(group, node);
      }
    }
    throw new IOException("the leader of partition " + group + " cannot be reached");
  }

  /// Runs a task on one member of a group.
  <R extends ScrubMessage> R onMember(
      long node, long group, ScrubMessage.Task task, Class<R> result, BooleanSupplier isAbandoned)
      throws IOException {
    return expect(run(node, group, task, isAbandoned), result);
  }

  boolean isReachable(long node) {
    return localNode(node) != null
        || (context.nodes().first().isReachable(node)
            && context.nodes().messenger().isConnected(node));
  }

  private @Nullable StorageNode localNode(long node) {
    return context.nodes().stream().filter(each -> each.self() == node).findFirst().orElse(null);
  }

  private NodeMessage run(
      long node, long group, ScrubMessage.Task task, BooleanSupplier isAbandoned)
      throws IOException {
    ScrubMessage.Poll poll = new ScrubMessage.Poll(newId(), group, task);
    int failures = 0;
    while (failures < FAILURES_MAX && !isAbandoned.getAsBoolean()) {
      @Nullable NodeMessage response = poll(node, poll);
      if (response != null && !(response instanceof ScrubMessage.Pending)) {
        return response;
      }
      failures = response == null ? failures + 1 : 0;
    }
    throw new IOException("node " + NodeIdentity.node(node) + " did not respond");
  }

  /// Returns null if no response arrives.
  private @Nullable NodeMessage poll(long node, ScrubMessage.Poll poll) {
    CompletableFuture<@Nullable NodeMessage> response = new CompletableFuture<>();
    @Nullable StorageNode target = localNode(node);
    if (target != null) {
      local.poll(target, poll, response::complete);
    } else {
      context
          .replicas()
          .call(
              node,
              poll,
              context.options().catchUpTimeout(),
              outcome ->
                  response.complete(
                      outcome instanceof CallOutcome.Responded<NodeMessage>(var message)
                          ? message
                          : null));
    }
    return response.join();
  }

  private static <R> R expect(NodeMessage response, Class<R> result) throws IOException {
    if (result.isInstance(response)) {
      return result.cast(response);
    }
    if (response instanceof ScrubMessage.Report(var outcome, var reason, _)
        && outcome == ScrubMessage.Outcome.REBUILDING) {
      throw new RebuildingException(reason);
    }
    throw new IOException(
        response instanceof PlacementMessage.Declined(var reason)
            ? reason
            : "one of its replicas is missing");
  }
}

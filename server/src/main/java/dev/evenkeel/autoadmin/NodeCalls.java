package dev.evenkeel.autoadmin;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.rpc.CallOutcome;
import dev.evenkeel.storagenode.Inventories;
import dev.evenkeel.storagenode.StorageNode;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Sends replica management requests to storage nodes, whether local or remote.
///
/// @param here the storage nodes in this process
record NodeCalls(List<StorageNode> here) {
  /// Number of partitions whose members are contacted concurrently.
  static final int AT_ONCE = 100;

  private static final Duration ASK_WITHIN = Duration.ofSeconds(2);

  /// Sends a request to several nodes. Blocks while local nodes process it.
  ///
  /// @return each node's response; if a node does not respond, a [NodeMessage.Done] with the reason
  Map<Long, CompletableFuture<NodeMessage>> ask(Collection<Long> nodes, NodeMessage request) {
    Map<Long, CompletableFuture<NodeMessage>> answers = new LinkedHashMap<>();
    for (long node : nodes) {
      CompletableFuture<NodeMessage> answer = new CompletableFuture<>();
      answers.put(node, answer);
      if (local(node) == null) {
        here.getFirst()
            .messenger()
            .call(node, request, ASK_WITHIN, outcome -> answer.complete(answer(outcome)));
      }
    }
    // Remote nodes process the request in the meantime.
    answers.forEach((node, answer) -> {
      @Nullable StorageNode local = local(node);
      if (local != null) {
        answer.complete(answer(local, request));
      }
    });
    return answers;
  }

  /// Sends a request to a single node.
  CompletableFuture<NodeMessage> ask(long node, NodeMessage request) {
    return Objects.requireNonNull(ask(List.of(node), request).get(node));
  }

  /// Returns the error in a response, or an empty string if the operation succeeded or is in
  /// progress.
  static String problem(NodeMessage answer) {
    return switch (answer) {
      case NodeMessage.Done(var problem) -> problem;
      case NodeMessage.Preloaded preloaded -> preloaded.problem();
      default -> "unexpected response";
    };
  }

  private static NodeMessage answer(StorageNode local, NodeMessage request) {
    return switch (request) {
      case NodeMessage.Open open -> new NodeMessage.Done(local.open(open));
      case NodeMessage.Drop(var group) -> new NodeMessage.Done(local.drop(group));
      case NodeMessage.Preloads(var group) -> local.preloading().answer(group);
      case NodeMessage.GetInventory() -> new NodeMessage.InventoryReport(Inventories.of(local));
      default -> throw new IllegalArgumentException("unsupported request: " + request);
    };
  }

  private static NodeMessage answer(CallOutcome<NodeMessage> outcome) {
    return switch (outcome) {
      case CallOutcome.Answered<NodeMessage>(var answer) -> answer;
      case CallOutcome.Failed<NodeMessage>(var reason) ->
          new NodeMessage.Done("no response: " + reason);
    };
  }

  private @Nullable StorageNode local(long identity) {
    return here.stream().filter(node -> node.self() == identity).findFirst().orElse(null);
  }
}

package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.replication.storagenode.Inventories;
import dev.evenkeel.replication.storagenode.StorageNode;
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
/// @param localNodes the storage nodes in this process
public record StorageNodeClient(List<StorageNode> localNodes) {
  /// Number of partitions whose members are contacted concurrently.
  public static final int CONCURRENCY = 100;

  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(2);

  /// Sends a request to several nodes. Blocks while local nodes process it.
  ///
  /// @return each node's response; if a node does not respond, a [NodeMessage.Done] with the reason
  public Map<Long, CompletableFuture<NodeMessage>> send(
      Collection<Long> nodes, NodeMessage request) {
    Map<Long, CompletableFuture<NodeMessage>> responses = new LinkedHashMap<>();
    for (long node : nodes) {
      CompletableFuture<NodeMessage> response = new CompletableFuture<>();
      responses.put(node, response);
      if (local(node) == null) {
        localNodes
            .getFirst()
            .messenger()
            .call(node, request, RPC_TIMEOUT, outcome -> response.complete(response(outcome)));
      }
    }
    // Remote nodes process the request in the meantime.
    responses.forEach((node, response) -> {
      @Nullable StorageNode local = local(node);
      if (local != null) {
        response.complete(response(local, request));
      }
    });
    return responses;
  }

  /// Sends a request to a single node.
  CompletableFuture<NodeMessage> send(long node, NodeMessage request) {
    return Objects.requireNonNull(send(List.of(node), request).get(node));
  }

  /// Returns the error in a response, or an empty string if the operation succeeded or is in
  /// progress.
  public static String problem(NodeMessage response) {
    return switch (response) {
      case NodeMessage.Done(var problem) -> problem;
      case NodeMessage.Preloaded preloaded -> preloaded.problem();
      default -> "unexpected response";
    };
  }

  private static NodeMessage response(StorageNode local, NodeMessage request) {
    return switch (request) {
      case NodeMessage.Open open -> new NodeMessage.Done(local.open(open));
      case NodeMessage.Drop(var group) -> new NodeMessage.Done(local.drop(group));
      case NodeMessage.Preload(var group) -> local.preloading().poll(group);
      case NodeMessage.GetInventory() -> new NodeMessage.InventoryReport(Inventories.of(local));
      default -> throw new IllegalArgumentException("unsupported request: " + request);
    };
  }

  private static NodeMessage response(CallOutcome<NodeMessage> outcome) {
    return switch (outcome) {
      case CallOutcome.Responded<NodeMessage>(var response) -> response;
      case CallOutcome.Failed<NodeMessage>(var reason) ->
          new NodeMessage.Done("no response: " + reason);
    };
  }

  private @Nullable StorageNode local(long identity) {
    return localNodes.stream().filter(node -> node.self() == identity).findFirst().orElse(null);
  }
}

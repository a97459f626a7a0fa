package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.message.MonitoringMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.replication.storagenode.Inventories;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Sends replica management requests to storage nodes, whether local or remote.
///
/// @param localNodes the storage nodes in this process
public record StorageNodeClient(LocalNodes localNodes) {
  /// Number of partitions whose members are contacted concurrently.
  public static final int CONCURRENCY = 100;

  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(2);

  /// Sends a request to several nodes. Blocks while local nodes process it.
  ///
  /// @return each node's response, or [PlacementMessage.Declined] if it does not respond
  public Map<Long, CompletableFuture<NodeMessage>> send(
      Collection<Long> nodes, NodeMessage request) {
    Map<Long, CompletableFuture<NodeMessage>> responses = new LinkedHashMap<>();
    for (long node : nodes) {
      CompletableFuture<NodeMessage> response = new CompletableFuture<>();
      responses.put(node, response);
      if (local(node) == null) {
        localNodes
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

  /// Returns the error in a response, unless the operation succeeded or is in progress.
  public static Optional<String> problem(NodeMessage response) {
    return switch (response) {
      case PlacementMessage.Confirmed() -> Optional.empty();
      case PlacementMessage.Declined(var reason) -> Optional.of(reason);
      case PlacementMessage.Preloaded(_, _, var problem) ->
          problem.isEmpty() ? Optional.empty() : Optional.of(problem);
      default -> Optional.of("unexpected response");
    };
  }

  private static NodeMessage response(StorageNode local, NodeMessage request) {
    return switch (request) {
      case PlacementMessage.Open open -> local.open(open);
      case PlacementMessage.Drop(var group) -> local.drop(group);
      case PlacementMessage.Preload(var group) -> local.preloading().poll(group);
      case MonitoringMessage.GetInventory() ->
          new MonitoringMessage.InventoryReport(Inventories.of(local));
      default -> throw new IllegalArgumentException("unsupported request: " + request);
    };
  }

  private static NodeMessage response(CallOutcome<NodeMessage> outcome) {
    return switch (outcome) {
      case CallOutcome.Responded<NodeMessage>(var response) -> response;
      case CallOutcome.Failed<NodeMessage>(var reason) ->
          new PlacementMessage.Declined("no response: " + reason);
    };
  }

  private @Nullable StorageNode local(long identity) {
    return localNodes.stream().filter(node -> node.self() == identity).findFirst().orElse(null);
  }
}

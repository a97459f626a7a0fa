package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.control.membership.StorageNodeClient;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Tracks the groups of a table that is preloaded from a backup. The items are in no log, so a
/// group is done only when a quorum of its members has stored them durably. Not thread-safe.
final class PreloadedGroups {
  private final StorageNodeClient client;
  private final Placement placement;

  /// The unfinished partitions, in key order.
  private final List<Partition> remaining;

  /// Total item bytes of the finished partitions.
  private long bytesDone;

  PreloadedGroups(StorageNodeClient client, Placement placement, Partitioning table) {
    this.client = client;
    this.placement = placement;
    this.remaining = new ArrayList<>(table.all());
  }

  /// Advances the next unfinished groups by one step. Blocks.
  ///
  /// @return the progress of the whole table
  PlacementMessage.Preloaded advance() {
    List<Partition> next = remaining.stream().limit(StorageNodeClient.CONCURRENCY).toList();
    List<Responses> opened = next.stream().map(this::open).toList();
    opened.forEach(Responses::await);
    List<Responses> polled = next.stream().map(this::poll).toList();
    long bytes = 0;
    String problem = "";
    for (int i = 0; i < next.size(); i++) {
      Responses responses = polled.get(i);
      if (responses.areDurable()) {
        remaining.remove(next.get(i));
        bytesDone += responses.bytes();
      } else {
        bytes += responses.bytes();
        problem = problem.isEmpty() ? responses.problem() : problem;
      }
    }
    return new PlacementMessage.Preloaded(bytesDone + bytes, remaining.isEmpty(), problem);
  }

  /// Opens the group unless it has had a leader. After that, its members open any missing replicas
  /// themselves.
  private Responses open(Partition partition) {
    PlacementMessage.Open open = placement.openRequest(partition);
    return route(partition).isEmpty()
        ? call(open.configuration(), open)
        : new Responses(open.configuration(), Map.of());
  }

  private Responses poll(Partition partition) {
    long group = partition.group();
    Configuration members =
        route(partition)
            .map(Route::configuration)
            .orElseGet(() -> placement.initialConfiguration(group));
    return call(members, new PlacementMessage.Preload(group));
  }

  private Optional<Route> route(Partition partition) {
    return Optional.ofNullable(client.localNodes().routes().find(partition.group()));
  }

  private Responses call(Configuration group, NodeMessage request) {
    List<Long> nodes = group.members().stream().map(Member::node).toList();
    return new Responses(group, client.send(nodes, request));
  }

  /// The responses of a group's members. Each method waits for them to arrive.
  private record Responses(Configuration group, Map<Long, CompletableFuture<NodeMessage>> byNode) {
    void await() {
      byNode.values().forEach(CompletableFuture::join);
    }

    private NodeMessage of(long node) {
      @Nullable CompletableFuture<NodeMessage> response = byNode.get(node);
      return response == null
          ? new PlacementMessage.Declined("unreachable or not yet upgraded")
          : response.join();
    }

    boolean areDurable() {
      return group.isQuorum(node ->
          group.isStorage(node)
              && of(node) instanceof PlacementMessage.Preloaded status
              && status.isDurable());
    }

    long bytes() {
      return byNode.keySet().stream()
          .mapToLong(
              node -> of(node) instanceof PlacementMessage.Preloaded status ? status.bytes() : 0)
          .max()
          .orElse(0);
    }

    /// Returns the members' errors, or an empty string while a quorum is making progress.
    String problem() {
      List<String> problems = new ArrayList<>();
      for (Member member : group.members()) {
        StorageNodeClient.problem(of(member.node()))
            .ifPresent(problem ->
                problems.add("node " + NodeIdentity.node(member.node()) + ": " + problem));
      }
      return group.members().size() - problems.size() >= group.quorum()
          ? ""
          : String.join("; ", problems);
    }
  }
}

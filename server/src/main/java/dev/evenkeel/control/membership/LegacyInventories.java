package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.Inventory;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// Assembles the inventories of nodes whose release cannot report one, so that the region has a
/// health verdict during a rolling upgrade. It probes each replica with requests that such a node
/// understands. These show whether a replica is complete and whether it leads, but not how far it
/// lags or which peers its node reaches.
final class LegacyInventories {
  private final RegionView region;
  private final StorageNodeClient client;
  private final List<Partitioning> tables;
  private final Map<Long, Route> routes = new HashMap<>();

  LegacyInventories(RegionView region, List<Partitioning> tables) {
    this.region = region;
    this.client = new StorageNodeClient(region.localNodes());
    this.tables = tables;
    region.localNodes().routeService().all().forEach(route -> routes.put(route.group(), route));
  }

  /// The pending responses of one node about one group.
  private record Probe(
      long group,
      CompletableFuture<NodeMessage> description,
      CompletableFuture<NodeMessage> claim) {}

  /// Returns the inventories of the given nodes. Blocks.
  Map<Long, Inventory> of(List<Long> nodes) {
    Map<Long, Inventory> inventories = new TreeMap<>();
    for (long node : nodes) {
      inventories.put(
          node,
          new Inventory(
              region.peers().status(node).disks(),
              new TreeSet<>(region.connected()),
              replicas(node)));
    }
    return inventories;
  }

  private Map<Long, Inventory.Replica> replicas(long node) {
    Set<Long> parents = new TreeSet<>();
    tables.forEach(table -> table.retained().forEach(parent -> parents.add(parent.group())));
    // The record of a deleted table never learns that a planned split was carried out.
    tables.stream()
        .flatMap(table -> table.planned().stream())
        .filter(split -> routes.containsKey(split.first()))
        .forEach(split -> parents.add(split.parent()));
    Map<Long, Inventory.Replica> replicas = new LinkedHashMap<>();
    tables.stream()
        .flatMap(table -> table.allGroups().stream())
        .filter(group -> parents.contains(group) || isMember(node, group))
        .gather(Gatherers.windowFixed(StorageNodeClient.CONCURRENCY))
        .flatMap(groups -> groups.stream().map(group -> probe(node, group)).toList().stream())
        .forEach(probe -> {
          Inventory.@Nullable Replica replica =
              parents.contains(probe.group) ? parent(node, probe) : member(probe);
          if (replica != null) {
            replicas.put(probe.group, replica);
          }
        });
    return replicas;
  }

  private boolean isMember(long node, long group) {
    @Nullable Route route = routes.get(group);
    return route != null && route.configuration().contains(node);
  }

  private Probe probe(long node, long group) {
    return new Probe(
        group,
        client.send(node, new ReplicaMessage.ReplicaRequest(new Request.Describe(group, false))),
        client.send(node, new RoutingMessage.ConfirmLeader(group)));
  }

  private static Inventory.@Nullable Replica parent(long node, Probe probe) {
    // The membership of a split parent is irrelevant.
    Configuration alone = Configuration.first(List.of(new Member(node, Member.Kind.STORAGE)));
    return isComplete(probe) ? replica(Inventory.State.SPLIT_PARENT, alone) : null;
  }

  private Inventory.Replica member(Probe probe) {
    if (probe.claim.join() instanceof RoutingMessage.Routes(var claimed) && !claimed.isEmpty()) {
      return replica(Inventory.State.LEADER, claimed.getFirst().configuration());
    }
    return replica(
        isComplete(probe) ? Inventory.State.FOLLOWER : Inventory.State.INCOMPLETE,
        Objects.requireNonNull(routes.get(probe.group)).configuration());
  }

  private static boolean isComplete(Probe probe) {
    return probe.description.join() instanceof ReplicaMessage.ReplicaResponse(var outcome, _)
        && outcome instanceof DescriptionOutcome.Described;
  }

  private static Inventory.Replica replica(Inventory.State state, Configuration configuration) {
    return new Inventory.Replica(state, Inventory.SLOT_UNKNOWN, configuration);
  }
}

package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.replication.replica.StorageReplica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The quorum health of a node's groups, based on the peers that it can reach: which groups are
/// unavailable, and which would become unavailable if a zone failed.
///
/// @param unavailable groups without a reachable quorum, which this node can neither write nor read
///   consistently
/// @param atRisk for each zone, the available groups that would not survive its loss
public record QuorumHealth(List<Long> unavailable, SortedMap<String, List<Long>> atRisk) {
  /// Returns the nodes that this node reaches directly, including itself. Relayed connections do
  /// not count, because they can fail with a third node.
  static Set<Long> directlyReachable(StorageNode node) {
    Set<Long> received = reachable(node);
    received.removeAll(node.messenger().relayed());
    return received;
  }

  /// Returns the nodes that this node currently reaches, directly or through a relay.
  static Set<Long> reachable(StorageNode node) {
    Set<Long> received = new HashSet<>(node.messenger().connected());
    received.removeIf(peer -> !node.isReachable(peer));
    received.add(node.self());
    return received;
  }

  /// Evaluates every group on the node.
  static QuorumHealth of(StorageNode node, Zones zones, Set<Long> direct, Set<Long> reached) {
    Map<String, Set<Long>> without = new TreeMap<>();
    zones
        .zones()
        .values()
        .forEach(zone -> without.computeIfAbsent(zone, each -> without(direct, each, zones)));
    List<Long> unavailable = new ArrayList<>();
    SortedMap<String, List<Long>> atRisk = new TreeMap<>();
    // Cache the result per member list, because most groups share the same members.
    Map<List<Member>, MemberHealth> known = new HashMap<>();
    for (StorageReplica replica : node.replicas()) {
      if (replica.state().isSplit()) {
        continue;
      }
      Configuration configuration = latestConfiguration(node, replica);
      MemberHealth health =
          known.computeIfAbsent(
              configuration.members(), _ -> evaluate(configuration, node.self(), reached, without));
      if (health.isUnavailable) {
        unavailable.add(replica.group());
      }
      health.criticalZones.forEach(
          zone -> atRisk.computeIfAbsent(zone, _ -> new ArrayList<>()).add(replica.group()));
    }
    return new QuorumHealth(unavailable, atRisk);
  }

  /// The health of the groups with a given member list.
  ///
  /// @param criticalZones the zones whose loss would make them unavailable
  private record MemberHealth(boolean isUnavailable, List<String> criticalZones) {}

  private static MemberHealth evaluate(
      Configuration configuration, long self, Set<Long> received, Map<String, Set<Long>> without) {
    if (!configuration.contains(self)) {
      return new MemberHealth(false, List.of());
    }
    boolean isUnavailable = !isAvailable(configuration, received);
    return new MemberHealth(
        isUnavailable,
        isUnavailable || without.size() == 1
            ? List.of()
            : without.keySet().stream()
                .filter(zone -> !isAvailable(configuration, without.getOrDefault(zone, Set.of())))
                .toList());
  }

  /// Returns the latest known configuration. A replica that was unreachable may not know yet that
  /// it was removed.
  private static Configuration latestConfiguration(StorageNode node, StorageReplica replica) {
    @Nullable Route route = node.routes().find(replica.group());
    Configuration own = replica.configuration();
    return route != null && route.configuration().generation() > own.generation()
        ? route.configuration()
        : own;
  }

  /// Whether the reachable nodes form a quorum that includes a storage replica.
  private static boolean isAvailable(Configuration configuration, Set<Long> reachable) {
    return configuration.isQuorum(reachable::contains)
        && reachable.stream().anyMatch(configuration::isStorage);
  }

  private static Set<Long> without(Set<Long> nodes, String zone, Zones zones) {
    Set<Long> remaining = new HashSet<>(nodes);
    remaining.removeIf(node -> zones.of(node).equals(zone));
    return remaining;
  }
}

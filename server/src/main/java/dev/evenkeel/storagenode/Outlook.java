package dev.evenkeel.storagenode;

import dev.evenkeel.message.Route;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.routing.Zones;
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
/// @param stopped groups without a reachable quorum, which this node can neither write nor read
///     consistently
/// @param endangered for each zone, the available groups that would not survive its loss
public record Outlook(List<Long> stopped, SortedMap<String, List<Long>> endangered) {
  /// Returns the nodes that this node reaches directly, including itself. Relayed connections do
  /// not count, because they can fail with a third node.
  static Set<Long> heard(StorageNode node) {
    Set<Long> heard = reached(node);
    heard.removeAll(node.messenger().relayed());
    return heard;
  }

  /// Returns the nodes that this node currently reaches, directly or through a relay.
  static Set<Long> reached(StorageNode node) {
    Set<Long> heard = new HashSet<>(node.messenger().connected());
    heard.removeIf(peer -> !node.hears(peer));
    heard.add(node.self());
    return heard;
  }

  /// Evaluates every group on the node.
  static Outlook of(StorageNode node, Zones zones, Set<Long> heard, Set<Long> reached) {
    Map<String, Set<Long>> without = new TreeMap<>();
    zones
        .zones()
        .values()
        .forEach(zone -> without.computeIfAbsent(zone, each -> without(heard, each, zones)));
    List<Long> stopped = new ArrayList<>();
    SortedMap<String, List<Long>> endangered = new TreeMap<>();
    // Cache the result per member list, because most groups share the same members.
    Map<List<Member>, Chances> known = new HashMap<>();
    for (StorageReplica replica : node.replicas()) {
      if (replica.state().hasEnded()) {
        continue;
      }
      Configuration configuration = newest(node, replica);
      Chances chances =
          known.computeIfAbsent(
              configuration.members(), _ -> chances(configuration, node.self(), reached, without));
      if (chances.isStopped) {
        stopped.add(replica.group());
      }
      chances.needed.forEach(
          zone -> endangered.computeIfAbsent(zone, _ -> new ArrayList<>()).add(replica.group()));
    }
    return new Outlook(stopped, endangered);
  }

  /// The health of the groups with a given member list.
  ///
  /// @param needed the zones whose loss would make them unavailable
  private record Chances(boolean isStopped, List<String> needed) {}

  private static Chances chances(
      Configuration configuration, long self, Set<Long> heard, Map<String, Set<Long>> without) {
    if (!configuration.contains(self)) {
      return new Chances(false, List.of());
    }
    boolean isStopped = !goesOn(configuration, heard);
    return new Chances(
        isStopped,
        isStopped || without.size() == 1
            ? List.of()
            : without.keySet().stream()
                .filter(zone -> !goesOn(configuration, without.getOrDefault(zone, Set.of())))
                .toList());
  }

  /// Whether no group is unavailable or at risk.
  public boolean isSound() {
    return stopped.isEmpty() && endangered.isEmpty();
  }

  /// Returns the latest known configuration. A replica that was unreachable may not know yet that
  /// it was removed.
  private static Configuration newest(StorageNode node, StorageReplica replica) {
    @Nullable Route route = node.routes().find(replica.group());
    Configuration own = replica.configuration();
    return route != null && route.configuration().generation() > own.generation()
        ? route.configuration()
        : own;
  }

  /// Whether the reachable nodes form a quorum that includes a storage replica.
  private static boolean goesOn(Configuration configuration, Set<Long> there) {
    return configuration.isQuorum(there::contains)
        && there.stream().anyMatch(configuration::isStorage);
  }

  private static Set<Long> without(Set<Long> nodes, String zone, Zones zones) {
    Set<Long> left = new HashSet<>(nodes);
    left.removeIf(node -> zones.of(node).equals(zone));
    return left;
  }
}

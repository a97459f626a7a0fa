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

/// How the groups are that have a member on a node, as that node hears the others: which stand
/// still, and which would if a zone were lost.
///
/// @param stopped groups of which no quorum is heard: from here they can neither be written nor
///   read consistently
/// @param endangered by zone, groups that go on and would not without it
public record Outlook(List<Long> stopped, SortedMap<String, List<Long>> endangered) {
  /// The nodes that this one reaches directly, itself among them. A connection through a relay does
  /// not count: it may end with the loss of a third node.
  static Set<Long> heard(StorageNode node) {
    Set<Long> heard = reached(node);
    heard.removeAll(node.messenger().relayed());
    return heard;
  }

  /// The nodes that this one reaches at present, directly or through a relay.
  static Set<Long> reached(StorageNode node) {
    Set<Long> heard = new HashSet<>(node.messenger().connected());
    heard.removeIf(peer -> !node.hears(peer));
    heard.add(node.self());
    return heard;
  }

  /// Looks at every group of the node.
  static Outlook of(StorageNode node, Zones zones, Set<Long> heard, Set<Long> reached) {
    Map<String, Set<Long>> without = new TreeMap<>();
    zones
        .zones()
        .values()
        .forEach(zone -> without.computeIfAbsent(zone, each -> without(heard, each, zones)));
    List<Long> stopped = new ArrayList<>();
    SortedMap<String, List<Long>> endangered = new TreeMap<>();
    // Of many groups most have the same members.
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

  /// How groups of certain members are.
  ///
  /// @param needed zones without which they would not go on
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

  /// What is wrong with none of the groups.
  public boolean isSound() {
    return stopped.isEmpty() && endangered.isEmpty();
  }

  /// A replica that was away may not know yet that it is no member.
  private static Configuration newest(StorageNode node, StorageReplica replica) {
    @Nullable Route route = node.routes().find(replica.group());
    Configuration own = replica.configuration();
    return route != null && route.configuration().generation() > own.generation()
        ? route.configuration()
        : own;
  }

  /// A quorum decides, and one of it has the items.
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

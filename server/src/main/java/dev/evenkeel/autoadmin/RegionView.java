package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.ReservedGroups;
import dev.evenkeel.catalogue.SystemPartition;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Route;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.storagenode.Peers;
import dev.evenkeel.storagenode.StorageNode;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// The region's groups and nodes as this process hears of them: who has what, and who is there.
///
/// @param here the storage nodes of this process
public record RegionView(List<StorageNode> here, Zones zones, Catalogue catalogue) {
  /// Whether autoadmin has its seat in this process: the system partition is led here.
  public boolean isSeat() {
    for (StorageNode node : here) {
      StorageReplica system = node.replica(SystemPartition.ID);
      if (system != null && system.serves()) {
        return true;
      }
    }
    return false;
  }

  public Peers peers() {
    return here.getFirst().peers();
  }

  /// Who leads which group, of those that the region has by now. Blocks where this process does not
  /// keep the map of all partitions.
  public SortedMap<Long, Route> routes() {
    Set<Long> groups = new HashSet<>();
    catalogue
        .tables()
        .forEach(table ->
            table.partitionings().stream().map(Partitioning::groups).forEach(groups::addAll));
    SortedMap<Long, Route> routes = new TreeMap<>();
    for (Route route : here.getFirst().whereabouts().all()) {
      if (ReservedGroups.has(route.group()) || groups.contains(route.group())) {
        routes.put(route.group(), route);
      }
    }
    return routes;
  }

  /// The name of the table to which a partition belongs; empty for one of the region's own.
  public String table(long group) {
    return catalogue.tables().stream()
        .filter(table -> table.partitionings().stream().anyMatch(each -> each.has(group)))
        .map(Table::name)
        .findFirst()
        .orElse("");
  }

  /// The identity of the member that a group has on the node of that number; 0 for none.
  public static long member(Configuration configuration, int node) {
    return configuration.members().stream()
        .mapToLong(Member::node)
        .filter(member -> NodeIdentity.node(member) == node)
        .findFirst()
        .orElse(0);
  }

  /// The nodes that this process is connected to, and its own.
  public Set<Long> there() {
    Set<Long> there = new HashSet<>(here.getFirst().messenger().connected());
    here.forEach(node -> there.add(node.self()));
    return there;
  }

  /// The identity that the node of that number has now, where it has been there for a while; 0
  /// else.
  long steady(int number) {
    return peers().steady().keySet().stream()
        .filter(node -> NodeIdentity.node(node) == number)
        .findFirst()
        .orElse(0L);
  }

  /// Why a group cannot have a replica on that node in the place of the one on another; null where
  /// it can.
  ///
  /// @param from number of the node that has one; 0 for none
  public @Nullable String objection(Configuration configuration, int from, int to) {
    if (member(configuration, to) != 0) {
      return "node " + to + " has a replica of it already";
    }
    if (!zones.places().containsKey(to)) {
      return "the region has no node " + to + " that keeps replicas";
    }
    if (zones.said().leaving().contains(to)) {
      return "node " + to + " gives its own replicas away";
    }
    for (Member member : configuration.members()) {
      int other = NodeIdentity.node(member.node());
      boolean isWorse =
          other != from
              && zones.of(member.node()).equals(zones.zones().get(to))
              && !zones.of(member.node()).equals(zones.zones().get(from));
      if (isWorse) {
        return "node " + other + " has a replica of it in the same zone";
      }
    }
    return null;
  }

  /// The groups that count on a node.
  ///
  /// @param stuck those of them in which no other node can take its place now
  public record Counting(int groups, int stuck) {}

  /// @param leaving the members that are to go
  Counting counting(Collection<Route> routes, int node, LongPredicate leaving) {
    List<Configuration> groups =
        routes.stream()
            .map(Route::configuration)
            .filter(each -> each.members().stream().mapToLong(Member::node).anyMatch(leaving))
            .toList();
    long stuck = groups.stream().filter(each -> !hasRoom(each, node)).count();
    return new Counting(groups.size(), (int) stuck);
  }

  /// The groups that a drain of the node has to wait for.
  public Counting counting(Survey survey, int node) {
    List<Survey.Group> groups = survey.needing(node, zones);
    return new Counting(
        groups.size(), (int) groups.stream().filter(each -> isStuck(each, node)).count());
  }

  private boolean isStuck(Survey.Group group, int node) {
    if (group.isSplitParent()) {
      return peers().steady().keySet().stream()
          .allMatch(each -> zones.of(each).isEmpty() || zones.isLeaving(each));
    }
    @Nullable Configuration configuration = group.configuration();
    return configuration != null && group.hasMember(node) && !hasRoom(configuration, node);
  }

  /// Has the leader of a group take the next step, if the configuration is still the one that is
  /// known here; see [NodeMessage.Move].
  public void ask(long group, Route route, long from, long to) {
    long generation = route.configuration().generation();
    peers().ask(route.leader(), new NodeMessage.Move(group, generation, from, to));
  }

  private boolean hasRoom(Configuration configuration, int from) {
    return peers().steady().keySet().stream()
        .map(NodeIdentity::node)
        .anyMatch(to -> objection(configuration, from, to) == null);
  }
}

package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.Absences;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.Peers;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// This process's view of the region: where the replicas are and which nodes are connected.
///
/// @param localNodes the storage nodes in this process
public record RegionView(LocalNodes localNodes, Zones zones, Catalogue catalogue) {
  /// Whether this process leads the system partition, and therefore runs the region's singleton
  /// tasks.
  public boolean isSystemLeader() {
    return localNodes.leader(SystemPartition.ID) != null;
  }

  /// Returns the applied slot of the local system partition replica, or −1 if there is none or it
  /// is far behind. The replica calls the listener after each later change.
  public long watchSystemReplica(Runnable listener) {
    StorageReplica system = localNodes.first().replica(SystemPartition.ID);
    if (system != null) {
      // Track changed items, so that other nodes can keep refreshing incrementally if this replica
      // becomes leader.
      system.trackChangedItems(listener);
    }
    return system != null && system.state().isServing() && !system.lag().isFarBehind()
        ? system.state().appliedSlot()
        : -1;
  }

  public Peers peers() {
    return localNodes.peers();
  }

  /// Returns the routes of the region's current groups. Blocks if this process does not hold the
  /// full partition map.
  public SortedMap<Long, Route> routes() {
    Set<Long> groups = new HashSet<>(catalogue.ledger().groups());
    groups.add(SystemPartition.ID);
    catalogue
        .tables()
        .forEach(table ->
            table.partitionings().stream().map(Partitioning::groups).forEach(groups::addAll));
    SortedMap<Long, Route> routes = new TreeMap<>();
    for (Route route : localNodes.routeService().all()) {
      if (groups.contains(route.group())) {
        routes.put(route.group(), route);
      }
    }
    return routes;
  }

  /// Returns the name of the table that owns a partition, or an empty string for a system
  /// partition.
  public String table(long group) {
    return catalogue.tables().stream()
        .filter(table -> table.partitionings().stream().anyMatch(each -> each.has(group)))
        .map(Table::name)
        .findFirst()
        .orElse("");
  }

  /// Returns the identity of the group's member on the given node number, or 0 if there is none.
  public static long member(Configuration configuration, int node) {
    return configuration.members().stream()
        .mapToLong(Member::node)
        .filter(member -> NodeIdentity.node(member) == node)
        .findFirst()
        .orElse(0);
  }

  /// Returns the connected nodes, including those in this process.
  public Set<Long> connected() {
    Set<Long> connected = new HashSet<>(localNodes.messenger().connected());
    localNodes.forEach(node -> connected.add(node.self()));
    return connected;
  }

  /// Returns the current identity of the given node number if the node has been connected for a
  /// while, otherwise 0.
  public long steady(int number) {
    return peers().stable().keySet().stream()
        .filter(node -> NodeIdentity.node(node) == number)
        .findFirst()
        .orElse(0L);
  }

  /// Returns why a group's replica cannot move between the given nodes, or null if it can.
  ///
  /// @param from the source node's number, or 0 if there is none
  public @Nullable String rejectionReason(Configuration configuration, int from, int to) {
    if (member(configuration, to) != 0) {
      return "node " + to + " already has a replica of this partition";
    }
    if (!zones.places().containsKey(to)) {
      return "the region has no node " + to + " that stores replicas";
    }
    if (zones.published().leaving().contains(to)) {
      return "node " + to + " is being drained";
    }
    for (Member member : configuration.members()) {
      int other = NodeIdentity.node(member.node());
      boolean isWorse =
          other != from
              && zones.of(member.node()).equals(zones.zones().get(to))
              && !zones.of(member.node()).equals(zones.zones().get(from));
      if (isWorse) {
        return "node " + other + " already has a replica in the same zone";
      }
    }
    return null;
  }

  /// Counts of the groups that depend on a node.
  ///
  /// @param stuck the number of those groups for which no replacement node is currently available
  public record DependentGroups(int groups, int stuck) {}

  /// Counts the groups that still have a departing member.
  ///
  /// @param leaving selects the members to be removed
  public DependentGroups dependentGroups(
      Collection<Route> routes, int node, LongPredicate leaving) {
    List<Configuration> groups =
        routes.stream()
            .map(Route::configuration)
            .filter(each -> each.members().stream().mapToLong(Member::node).anyMatch(leaving))
            .toList();
    long stuck = groups.stream().filter(each -> !hasReplacement(each, node)).count();
    return new DependentGroups(groups.size(), (int) stuck);
  }

  /// Counts the groups that a drain of the node must wait for.
  public DependentGroups dependentGroups(Survey survey, int node) {
    List<Survey.Group> groups = survey.needing(node, zones);
    return new DependentGroups(
        groups.size(), (int) groups.stream().filter(each -> isStuck(each, node)).count());
  }

  private boolean isStuck(Survey.Group group, int node) {
    if (group.isSplitParent()) {
      return peers().stable().keySet().stream()
          .allMatch(each -> zones.of(each).isEmpty() || zones.isLeaving(each));
    }
    @Nullable Configuration configuration = group.configuration();
    return configuration != null && group.hasMember(node) && !hasReplacement(configuration, node);
  }

  /// Requests the next step of a move from the group's leader. The leader acts only if its
  /// configuration still matches the route. See [PlacementMessage.Move].
  public void requestMove(long group, Route route, long from, long to) {
    long generation = route.configuration().generation();
    peers().requestMove(route.leader(), new PlacementMessage.Move(group, generation, from, to));
  }

  private boolean hasReplacement(Configuration configuration, int from) {
    return peers().stable().keySet().stream()
        .map(NodeIdentity::node)
        .anyMatch(to -> rejectionReason(configuration, from, to) == null);
  }

  public Absences absences() {
    return localNodes().first().healer().absences();
  }
}

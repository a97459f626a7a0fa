package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.catalogue.TableStatistics;
import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.cluster.router.ReplicaLocator;
import dev.evenkeel.cluster.routing.ReplicaLocations;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Locates the region's replicas using the knowledge of the storage nodes in this process.
public final class RegionReplicas implements ReplicaLocator, TableStatistics {
  /// Table descriptions omit partitions that take longer than this to report their size.
  private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(1);

  /// Nearest first.
  private final LocalNodes nodes;

  private final Zones zones;

  /// Creates a locator that ignores zones.
  ///
  /// @param nodes the storage nodes in this process, nearest first; not empty
  public RegionReplicas(LocalNodes nodes) {
    this(nodes, new Zones(Map.of()));
  }

  /// Creates a locator that sends eventually consistent reads to the local zone first.
  public RegionReplicas(LocalNodes nodes, Zones zones) {
    this.nodes = nodes;
    this.zones = zones;
  }

  @Override
  public Duration zoneRoundTrip() {
    return nodes.peers().zoneRoundTrip();
  }

  @Override
  public @Nullable StorageReplica localLeader(long group) {
    return nodes.leader(group);
  }

  @Override
  public RouteMap routes() {
    return nodes.routes();
  }

  private void locate(long group, Runnable done) {
    nodes.routeService().locate(group, done);
  }

  @Override
  public List<Long> mapServers() {
    return nodes.routeService().servers();
  }

  @Override
  public List<Partition> children(long group) {
    return routes().children(group);
  }

  @Override
  public void onSplit(long group, List<Partition> children) {
    routes().learn(group, children);
  }

  @Override
  public List<Long> nodes(long group, boolean consistent) {
    Set<Long> order = new LinkedHashSet<>();
    if (!consistent) {
      for (StorageNode node : nodes) {
        if (isMember(node, group)) {
          order.add(node.self());
        }
      }
      order.addAll(inThisZone(group));
    }
    for (StorageNode node : nodes) {
      StorageReplica replica = node.replica(group);
      if (replica != null && replica.leader() != 0) {
        order.add(replica.leader());
      }
    }
    List<Long> members = new ArrayList<>();
    for (StorageNode node : nodes) {
      Route route = node.routes().find(group);
      if (route != null) {
        order.add(route.leader());
        route.configuration().members().stream().map(Member::node).forEach(members::add);
      }
      if (isMember(node, group)) {
        members.add(node.self());
      }
    }
    order.addAll(members);
    nodes.messenger().connected().forEach(order::add);
    return List.copyOf(order);
  }

  @Override
  public long knownLeader(long group) {
    for (StorageNode node : nodes) {
      StorageReplica replica = node.replica(group);
      if (replica != null && replica.leader() != 0) {
        return replica.leader();
      }
    }
    Route route = routes().find(group);
    return route == null ? 0 : route.leader();
  }

  private List<Long> inThisZone(long group) {
    String home = zones.home();
    Route route = home.isEmpty() ? null : nodes.routes().find(group);
    return route == null
        ? List.of()
        : route.configuration().members().stream()
            .filter(member -> member.kind() == Member.Kind.STORAGE)
            .map(Member::node)
            .filter(member -> zones.of(member).equals(home))
            .toList();
  }

  /// Whether the node has a replica that, as far as it knows, is still a storage member of the
  /// group. A removed replica holds stale data.
  private static boolean isMember(StorageNode node, long group) {
    StorageReplica replica = node.replica(group);
    if (replica == null || replica.state().isSplit()) {
      // An ended group never changes, so any of its replicas is up to date.
      return replica != null;
    }
    Configuration known = replica.configuration();
    Route route = node.routes().find(group);
    if (route != null && route.configuration().generation() > known.generation()) {
      known = route.configuration();
    }
    return known.isStorage(node.self());
  }

  @Override
  public @Nullable StorageReplica local(long node, long group) {
    for (StorageNode each : nodes) {
      if (each.self() == node) {
        return each.replica(group);
      }
    }
    return null;
  }

  @Override
  public void call(
      long node, NodeMessage request, Duration deadline, Consumer<CallOutcome<NodeMessage>> done) {
    StorageNode localNode = nodes.first();
    if (localNode.isReachable(node)) {
      localNode.messenger().call(node, request, deadline, done);
    } else {
      // Fail fast. A node that has been silent for a lease period may be dead even though it is
      // connected.
      done.accept(new CallOutcome.Failed<>(CallOutcome.Reason.NOT_SENT));
    }
  }

  /// Returns the locations of a group's replicas. Blocks if other nodes must be queried.
  public ReplicaLocations place(long group, Zones zones) {
    CompletableFuture<Void> located = new CompletableFuture<>();
    locate(group, () -> located.complete(null));
    located.join();
    for (StorageNode node : nodes) {
      Route route = node.routes().find(group);
      if (route != null) {
        return new ReplicaLocations(
            NodeIdentity.node(route.leader()),
            route.configuration().members().stream()
                .map(member ->
                    new ReplicaLocations.Member(
                        NodeIdentity.node(member.node()),
                        zones.of(member.node()),
                        member.kind() == Member.Kind.STORAGE ? "storage" : "log"))
                .toList());
      }
    }
    return new ReplicaLocations(0, List.of());
  }

  @Override
  public Size items(Table table) {
    return size(table.schema().partitioning(), 0);
  }

  @Override
  public Size entries(TableIndex index) {
    return size(index.definition().partitioning(), 0);
  }

  @Override
  public Size entries(Table table, int index) {
    return size(table.schema().partitioning(), index);
  }

  /// Returns the total size of all partitions. An unreachable partition counts as empty.
  ///
  /// @param index the number of a local index, or 0 for the table's items
  private Size size(Partitioning table, int index) {
    Total sum = Total.NONE;
    List<CompletableFuture<Total>> pending = new ArrayList<>(0);
    for (int ordinal = 0; ordinal < table.count(); ordinal++) {
      long group = table.group(ordinal);
      ReplicaState state = state(group);
      if (state == null) {
        pending.add(requestTotal(group, index));
      } else {
        sum = sum.plus(state.total(index));
      }
    }
    for (CompletableFuture<Total> total : pending) {
      sum = sum.plus(total.join());
    }
    return new Size(sum.count(), sum.bytes());
  }

  private CompletableFuture<Total> requestTotal(long group, int index) {
    CompletableFuture<Total> total = new CompletableFuture<>();
    locate(
        group,
        () -> {
          @Nullable Route route = routes().find(group);
          if (route == null) {
            total.complete(Total.NONE);
            return;
          }
          call(
              route.leader(),
              new ReplicaMessage.ReplicaRequest(new Request.Describe(group, false)),
              DESCRIBE_TIMEOUT,
              outcome -> total.complete(total(outcome, index)));
        });
    return total;
  }

  private static Total total(CallOutcome<NodeMessage> outcome, int index) {
    return outcome instanceof CallOutcome.Responded<NodeMessage>(var response)
            && response instanceof ReplicaMessage.ReplicaResponse(var description, _)
            && description instanceof DescriptionOutcome.Described(var totals, _, _)
            && index < totals.size()
        ? totals.get(index)
        : Total.NONE;
  }

  private @Nullable ReplicaState state(long group) {
    StorageReplica leader = localLeader(group);
    if (leader != null) {
      return leader.state();
    }
    for (StorageNode node : nodes) {
      StorageReplica replica = node.replica(group);
      if (replica != null && replica.state().isServing()) {
        return replica.state();
      }
    }
    return null;
  }
}

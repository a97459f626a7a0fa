package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Creates the system partition, which is the first group of a new region.
///
/// The lowest-numbered node creates it once all nodes are connected and none of them has, or may
/// have lost, a replica of it. Nodes that join an existing region are added by healing.
///
/// Every node learns the cluster's ID before the group exists, so no node of another cluster can
/// meet the group. If a directory is from a release without IDs, the ID may be drawn afterwards.
public final class Bootstrap {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(2);

  /// Longer than the interval at which nodes retry a connection. A sole node waits this long, in
  /// case it has lost its disk and its cluster is about to connect.
  private static final Duration SOLE_NODE_WAIT = Duration.ofSeconds(3);

  private final Environment environment;
  private final Affiliation affiliation;
  private final StorageNode node;
  private final Zones zones;
  private final long group;

  /// Creates a bootstrap for the given node.
  ///
  /// @param group the system partition's group
  public Bootstrap(
      Environment environment, Affiliation affiliation, StorageNode node, Zones zones, long group) {
    this.environment = environment;
    this.affiliation = affiliation;
    this.node = node;
    this.zones = zones;
    this.group = group;
  }

  /// Blocks until this node knows that the region has the group.
  public void run() throws IOException, InterruptedException {
    boolean isSole = zones.mayGrow() && zones.zones().size() == 1;
    long notBefore = now() + (isSole ? SOLE_NODE_WAIT.toNanos() : 0);
    while (node.replica(group) == null && node.routes().find(group) == null) {
      node.routeService().locate(group, () -> {});
      if (node.mayBootstrap() && now() - notBefore >= 0 && isFirst() && isNew() && identify()) {
        create();
      }
      if (node.replica(group) == null) {
        environment.tasks().pause(POLL_INTERVAL);
      }
    }
  }

  private long now() {
    return environment.clock().monotonicNanos();
  }

  /// Draws the cluster's ID if it has none, and returns whether the group may be created now.
  private boolean identify() throws IOException {
    int version = nodes().stream().mapToInt(node.messenger()::versionMax).min().orElseThrow();
    if (version > 0) {
      String id = RegionId.random(environment.entropy().stream("region-id"));
      affiliation.join(new ClusterIdentity(ClusterIdentity.Stage.BOOTSTRAPPING, id, version));
    }
    affiliation.save();
    // Joining ended the connections. A peer that responds again has learned the ID.
    return version > 0 && affiliation.identity().stage() != ClusterIdentity.Stage.MEMBER && isNew();
  }

  /// Returns the connected nodes that can store replicas, including this one.
  private SortedSet<Long> nodes() {
    SortedSet<Long> all = new TreeSet<>(node.messenger().connected());
    all.add(node.self());
    all.removeIf(each -> zones.of(each).isEmpty());
    return all;
  }

  private boolean isFirst() {
    return zones.zones().keySet().iterator().next() == NodeIdentity.node(node.self());
  }

  /// Whether all nodes are connected and none has the group.
  private boolean isNew() {
    SortedSet<Long> all = nodes();
    if (all.size() < zones.zones().size()) {
      return false;
    }
    for (long peer : all) {
      if (peer != node.self() && !hasNoReplica(peer)) {
        return false;
      }
    }
    return true;
  }

  private boolean hasNoReplica(long peer) {
    return call(peer, new PlacementMessage.HasReplica(group)) instanceof PlacementMessage.Declined;
  }

  private void create() {
    SortedMap<String, List<Long>> byZone = new TreeMap<>();
    for (long each : nodes()) {
      byZone.computeIfAbsent(zones.of(each), _ -> new ArrayList<>()).add(each);
    }
    Configuration first =
        Configuration.first(
            Placement.chooseNodes(List.copyOf(byZone.values()), 0).stream()
                .map(each -> new Member(each, Member.Kind.STORAGE))
                .toList());
    PlacementMessage.Open open = new PlacementMessage.Open(Partition.whole(group), 0, false, first);
    List<Long> others = first.members().stream().map(Member::node).toList();
    if (first.contains(node.self())) {
      node.open(open);
    }
    others.stream().filter(each -> each != node.self()).forEach(each -> call(each, open));
  }

  /// Returns the response, or null if there is none.
  private @Nullable NodeMessage call(long peer, NodeMessage request) {
    CompletableFuture<CallOutcome<NodeMessage>> outcome = new CompletableFuture<>();
    node.messenger().call(peer, request, RPC_TIMEOUT, outcome::complete);
    return outcome.join() instanceof CallOutcome.Responded<NodeMessage>(var response)
        ? response
        : null;
  }
}

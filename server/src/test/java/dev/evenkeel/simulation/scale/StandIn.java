package dev.evenkeel.simulation.scale;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.Inventory;
import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.cluster.message.MonitoringMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NodeMessageCodec;
import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Options;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.paxos.Support;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.CallOutcome.Responded;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.engine.rpc.Hello;
import dev.evenkeel.engine.rpc.NetworkMessenger;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.rpc.Receiver;
import dev.evenkeel.engine.rpc.RpcLimits;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Stands in for an idle storage node without holding its replicas. It sends that node's messages:
/// heartbeats, routes, inventories, and polls of the catalogue and the node list. It reports a full
/// disk, so that no replica is moved to it.
final class StandIn implements Receiver<NodeMessage> {
  private static final Duration ROUTE_ROUND = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final Environment environment;
  private final Layout layout;
  private final int number;
  private final LongSupplier systemLeader;
  private final NetworkMessenger<NodeMessage> messenger;
  private final Support support;
  private final List<Long> mapServers = new ArrayList<>();
  private int nextRoute;
  private long cataloguePosition;

  StandIn(
      Environment environment,
      ClusterIdentity cluster,
      Layout layout,
      int number,
      LongSupplier systemLeader)
      throws IOException {
    this.environment = environment;
    this.layout = layout;
    this.number = number;
    this.systemLeader = systemLeader;
    this.support = new Support(Options.DEFAULT, 1, false, now());
    this.messenger =
        new NetworkMessenger<>(
            environment,
            new Telemetry(),
            new NodeMessageCodec(),
            RpcLimits.DEFAULT,
            new Hello.Sender("local", identity(number), 1, number, false),
            new Affiliation(cluster, Feature.NEWEST, _ -> {}));
    messenger.receive(this);
    messenger.start();
    every(Options.DEFAULT.heartbeat(), this::sendHeartbeats);
    every(POLL_INTERVAL, this::poll);
  }

  static long identity(int number) {
    return NodeIdentity.of(number, 1);
  }

  private long now() {
    return environment.clock().monotonicNanos();
  }

  private void every(Duration interval, Runnable action) {
    environment
        .tasks()
        .after(
            interval,
            () -> {
              action.run();
              every(interval, action);
            });
  }

  private void sendHeartbeats() {
    int replicas = layout.hostedBy(number).size();
    NodeMessage heartbeat =
        new LivenessMessage.Heartbeat(
            support.heartbeat(now()),
            environment.clock().wallMicros(),
            0,
            PeerDisks.State.HEALTHY,
            new NodeReport(
                Layout.zone(number),
                replicas,
                0,
                new TreeMap<>(),
                new TreeMap<>(),
                NodeReport.MapRole.CLIENT,
                false,
                null,
                NodeReport.VERSION,
                false,
                1,
                List.of(),
                0,
                0));
    messenger.connected().forEach(peer -> messenger.send(peer, heartbeat));
    long due = Math.ceilDiv(replicas, ROUTE_ROUND.dividedBy(Options.DEFAULT.heartbeat()));
    for (int i = 0; i < due; i++) {
      int index = nextRoute++ % replicas;
      mapServers.forEach(server -> publish(server, index));
    }
  }

  private void publish(long server, int index) {
    if (Layout.leads(number, index)) {
      Partition partition = layout.hostedBy(number).get(index);
      Route route = new Route(partition, messenger.self(), 1, layout.configuration(number, index));
      messenger.send(server, new RoutingMessage.RouteUpdate(route));
    }
  }

  private void poll() {
    if (mapServers.isEmpty()) {
      return;
    }
    messenger.call(
        mapServers.get(number % mapServers.size()),
        new RoutingMessage.CatalogueAt(cataloguePosition),
        POLL_INTERVAL,
        outcome -> {
          if (outcome instanceof Responded<NodeMessage>(RoutingMessage.CatalogueAt(long latest))) {
            cataloguePosition = Math.max(0, latest);
          }
        });
    Request nodes = new Request.Read(SystemPartition.ID, SystemPartition.storedKey("nodes"), true);
    messenger.call(
        systemLeader.getAsLong(), new ReplicaMessage.ReplicaRequest(nodes), POLL_INTERVAL, _ -> {});
  }

  @Override
  public void message(long from, NodeMessage message) {
    if (message instanceof LivenessMessage.Heartbeat(var heartbeat, _, _, _, var report)) {
      messenger.send(
          from, new LivenessMessage.Supports(support.onHeartbeat(from, heartbeat, now())));
      if (report.map() == NodeReport.MapRole.SERVER && !mapServers.contains(from)) {
        mapServers.add(from);
        for (int index = 0; index < layout.hostedBy(number).size(); index++) {
          publish(from, index);
        }
      }
    }
  }

  @Override
  public void request(long from, NodeMessage request, Consumer<NodeMessage> respond) {
    respond.accept(
        switch (request) {
          case MonitoringMessage.GetInventory _ ->
              new MonitoringMessage.InventoryReport(inventory());
          case ScrubMessage.Poll _ -> ScrubMessage.Report.EQUAL;
          default -> new PlacementMessage.Declined("this node is a stand-in");
        });
  }

  private Inventory inventory() {
    Map<Long, Inventory.Replica> replicas = new HashMap<>();
    List<Partition> hosted = layout.hostedBy(number);
    for (int index = 0; index < hosted.size(); index++) {
      Configuration configuration = layout.configuration(number, index);
      Inventory.State state =
          Layout.leads(number, index) ? Inventory.State.LEADER : Inventory.State.FOLLOWER;
      replicas.put(hosted.get(index).group(), new Inventory.Replica(state, 1, configuration));
    }
    return new Inventory(PeerDisks.State.HEALTHY, new TreeSet<>(layout.identities()), replicas);
  }
}

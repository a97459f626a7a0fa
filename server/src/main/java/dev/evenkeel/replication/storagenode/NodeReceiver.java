package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.rpc.PeerListener;
import dev.evenkeel.engine.rpc.Receiver;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.SnapshotChunks;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Dispatches the messages and requests that this node receives from its peers.
final class NodeReceiver implements Receiver<NodeMessage>, PeerListener {
  private static final System.Logger LOGGER = System.getLogger(NodeReceiver.class.getName());

  private final StorageNode node;
  private final ReplicaContext context;
  private final RouteMap routes;
  private final Zones zones;

  NodeReceiver(StorageNode node, ReplicaContext context, RouteMap routes, Zones zones) {
    this.node = node;
    this.context = context;
    this.routes = routes;
    this.zones = zones;
  }

  @Override
  public void connected(long identity) {
    if (zones.published().version() > 0) {
      context.messenger().send(identity, new NodeMessage.Nodes(zones.published()));
    }
    mergeKeys(identity, "");
    context.messenger().send(identity, context.heartbeat());
  }

  @Override
  public void disconnected(long identity) {
    node.routeService().routePublisher().onDisconnected(identity);
  }

  @Override
  public void message(long from, NodeMessage message) {
    switch (message) {
      case NodeMessage.Heartbeat(var heartbeat, long wallMicros, var disks, var report) -> {
        node.healer().failureDetector().onHeartbeat(from, report);
        node.routeService().routePublisher().onHeartbeat(from, report);
        context.clocks().record(from, wallMicros);
        context.support().disks().onReport(from, disks);
        // A peer with a failing disk must not throttle anyone, because its groups continue without
        // it.
        context
            .limits()
            .onPeerReport(from, disks.equals(PeerDisks.State.HEALTHY) ? report.shed() : Map.of());
        context
            .messenger()
            .send(
                from,
                new NodeMessage.Supports(context.support().onHeartbeat(from, heartbeat, now())));
        context.requestTicks().onPeerReport();
      }
      case NodeMessage.Supports(var supported) -> {
        if (context.support().received(from, supported, now())) {
          supportChanged(from);
        }
        if (!zones.of(from).isEmpty()) {
          node.peers().packetLoss().record(from, context.messenger().packets(from), now());
        }
      }
      case NodeMessage.Flush _ -> node.requestFlush();
      case NodeMessage.Nodes(var roster) -> zones.learn(roster);
      case NodeMessage.Keys(var ring) -> mergeKeys(from, ring);
      case NodeMessage.Move move -> node.healer().onMoveRequest(move);
      case NodeMessage.ShuttingDown _ -> {
        context.support().withdraw(from);
        context.requestTicks().onPeerReport();
      }
      case NodeMessage.Protocol(var group, var inner) -> protocol(from, group, inner);
      case NodeMessage.NoSuchReplica(var group) -> {
        StorageReplica replica = node.replica(group);
        if (replica != null) {
          node.healer().onMissingReplica(replica, from);
        }
      }
      case NodeMessage.NotMember notMember -> node.replicaRemover().onNotMember(notMember);
      case NodeMessage.RouteUpdate(var route) -> routes.learn(route);
      default -> throw new IllegalArgumentException("not a one-way message: " + message);
    }
  }

  /// Merges a peer's access keys with ours, and sends the result back if the peer is missing any.
  private void mergeKeys(long peer, String known) {
    Peers.@Nullable KeyExchange keys = node.peers().keys();
    if (keys != null) {
      blocking(() -> {
        try {
          String all = keys.join(known);
          if (!all.equals(known)) {
            context.messenger().send(peer, new NodeMessage.Keys(all));
          }
        } catch (IOException e) {
          LOGGER.log(
              System.Logger.Level.WARNING,
              "cannot merge access keys from a peer: " + e.getMessage());
        }
      });
    }
  }

  private void supportChanged(long from) {
    for (StorageReplica replica : node.replicas()) {
      if (replica.leader() == context.self()) {
        replica.step(now -> replica.participant().supportChanged(from, now));
      }
    }
  }

  private void protocol(long from, long group, Message message) {
    StorageReplica replica = node.replica(group);
    if (replica != null) {
      replica.receive(from, message);
    } else if (message instanceof Message.Accept
        || message instanceof Message.Prepare
        || message instanceof Message.Base) {
      context.messenger().send(from, new NodeMessage.NoSuchReplica(group));
    } else if (message instanceof Message.LeaderProbe(var ballot)
        && ballot.node() == context.self()
        && !node.mayLead(group)) {
      // Resign on behalf of a replica that does not exist. Either it was dropped as a candidate and
      // its resignation never arrived, or this node proposed the split that created the group and
      // was unreachable when it was chosen.
      NodeMessage.Protocol resigned =
          new NodeMessage.Protocol(group, new Message.Resign(ballot, 0));
      context.messenger().send(from, resigned);
    }
  }

  @Override
  public void request(long from, NodeMessage request, Consumer<NodeMessage> respond) {
    switch (request) {
      case NodeMessage.ReplicaRequest(var inner) -> handle(inner, respond);
      case NodeMessage.Open open when open.partition().isWithoutItems() -> {
        node.splitParentCopier().startCopy(open.group(), from);
        respond.accept(new NodeMessage.Done(""));
      }
      case NodeMessage.Open open ->
          fork("open-" + open.group(), () -> respond.accept(new NodeMessage.Done(node.open(open))));
      case NodeMessage.Drop(var group) ->
          fork("remove-" + group, () -> respond.accept(new NodeMessage.Done(node.drop(group))));
      case NodeMessage.HasReplica(var group) ->
          respond.accept(new NodeMessage.Done(mayBootstrap(group) ? "no such replica" : ""));
      case NodeMessage.MayRemoveReplica(var group) ->
          node.replicaRemover().handleRemovalRequest(from, group, respond);
      case NodeMessage.Fetching(var group) -> {
        StorageReplica replica = node.replica(group);
        respond.accept(new NodeMessage.Fetched(replica == null ? 0 : replica.restoredBytes()));
      }
      case NodeMessage.Preload(var group) -> respond.accept(node.preloading().poll(group));
      case NodeMessage.Fetch fetch -> blocking(() -> respond.accept(readChunk(fetch)));
      case NodeMessage.UsageReport(var usages) ->
          respond.accept(new NodeMessage.Grants(node.admission(from, usages)));
      case NodeMessage.GetHotKeys query ->
          fork("key-poll", () -> respond.accept(node.peers().hotKeyCollector().respond(query)));
      case NodeMessage.GetInventory _ ->
          fork(
              "inventory",
              () -> respond.accept(new NodeMessage.InventoryReport(Inventories.of(node))));
      case NodeMessage.GetVerdict query ->
          fork("verdict", () -> respond.accept(node.peers().verdict(query)));
      case NodeMessage.GetRoutes(var queries) ->
          respond.accept(node.routeService().memds().lookUp(queries));
      case NodeMessage.ConfirmLeader _,
          NodeMessage.Compare _,
          NodeMessage.GetDistribution _,
          NodeMessage.CatalogueAt _ ->
          fork("whereabouts", () -> respond.accept(node.routeService().respond(request)));
      default -> throw new IllegalArgumentException("not a request: " + request);
    }
  }

  /// Whether the group may be bootstrapped as far as this node knows: it has no replica and has not
  /// lost one.
  private boolean mayBootstrap(long group) {
    return node.replica(group) == null && node.mayBootstrap();
  }

  private void handle(Request request, Consumer<NodeMessage> respond) {
    StorageReplica replica = node.replica(request.group());
    if (replica == null) {
      respond.accept(new NodeMessage.ReplicaResponse(new NotLeader(0)));
    } else {
      replica.handle(
          request, deadline(), outcome -> respond.accept(new NodeMessage.ReplicaResponse(outcome)));
    }
  }

  private NodeMessage.SnapshotChunk readChunk(NodeMessage.Fetch fetch) {
    StorageReplica replica = node.replica(fetch.group());
    if (replica == null) {
      return SnapshotChunks.problem("no such replica on this node");
    }
    try {
      return SnapshotChunks.read(context.store(), replica, fetch.from(), fetch.bytesMax());
    } catch (IOException e) {
      return SnapshotChunks.problem(String.valueOf(e.getMessage()));
    }
  }

  private void fork(String name, Runnable work) {
    context.environment().tasks().fork(name, work);
  }

  private void blocking(Runnable work) {
    context.environment().tasks().reads().execute(work);
  }

  /// Returns the deadline for a request that arrives now. The sender's own deadline is no later
  /// than this.
  private long deadline() {
    return now() + Request.DEADLINE.toNanos();
  }

  private long now() {
    return context.environment().clock().monotonicNanos();
  }
}

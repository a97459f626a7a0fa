package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.rpc.PeerListener;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.util.List;
import java.util.Map;

/// Tracks which peers are alive from their connections, heartbeats and support.
final class LivenessHandler implements MessageHandler<LivenessMessage>, PeerListener {
  private final StorageNode node;
  private final ReplicaContext context;
  private final Zones zones;
  private final GossipHandler gossip;

  LivenessHandler(StorageNode node, ReplicaContext context, Zones zones, GossipHandler gossip) {
    this.node = node;
    this.context = context;
    this.zones = zones;
    this.gossip = gossip;
  }

  @Override
  public void onMessage(long from, LivenessMessage message) {
    switch (message) {
      case LivenessMessage.Heartbeat(
              var heartbeat,
              long wallMicros,
              long trustedMicros,
              var disks,
              var report) -> {
        node.healer().failureDetector().onHeartbeat(from, report);
        node.routeService().routePublisher().onHeartbeat(from, report);
        context.clocks().record(from, wallMicros);
        context.trustedTime().onPeerReport(trustedMicros);
        context.support().disks().onReport(from, disks);
        context.reserve().onReport(from, report.spareBytes());
        // A peer with a failing disk must not throttle anyone, because its groups continue without
        // it.
        context
            .limits()
            .onPeerReport(from, disks.equals(PeerDisks.State.HEALTHY) ? report.shed() : Map.of());
        context
            .messenger()
            .send(
                from,
                new LivenessMessage.Supports(
                    context.support().onHeartbeat(from, heartbeat, now())));
        context.host().onPeerReport(from);
      }
      case LivenessMessage.Supports(var supported) -> {
        if (context.support().received(from, supported, now())) {
          supportChanged(
              from,
              node.replicas().stream().filter(each -> each.leader() == context.self()).toList());
        }
        if (!zones.of(from).isEmpty()) {
          node.peers()
              .delays()
              .onRoundTrip(NodeIdentity.node(from), Math.max(0, now() - supported.sent()), now());
          node.peers().packetLoss().record(from, context.messenger().packets(from), now());
        }
      }
      case LivenessMessage.ShuttingDown _ -> node.ticker().onPeerShutdown(from);
    }
  }

  @Override
  public void connected(long identity) {
    gossip.sendTo(identity);
    context.messenger().send(identity, context.heartbeat());
  }

  @Override
  public void disconnected(long identity) {
    node.routeService().routePublisher().onDisconnected(identity);
    node.ticker().onDisconnected(identity);
  }

  /// Notifies the leaders in batches, so that heartbeats are not delayed.
  private void supportChanged(long from, List<StorageReplica> leaders) {
    int batch = Math.min(leaders.size(), TickSchedule.REPLICAS_MAX);
    for (StorageReplica replica : leaders.subList(0, batch)) {
      replica.step(now -> replica.participant().supportChanged(from, now));
    }
    if (batch < leaders.size()) {
      context
          .environment()
          .tasks()
          .after(Ticker.TICK, () -> supportChanged(from, leaders.subList(batch, leaders.size())));
    }
  }

  private long now() {
    return context.environment().clock().monotonicNanos();
  }
}

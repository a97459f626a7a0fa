package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.admission.AdmissionHandler;
import dev.evenkeel.cluster.message.AdmissionMessage;
import dev.evenkeel.cluster.message.GossipMessage;
import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.cluster.message.MessageDispatcher;
import dev.evenkeel.cluster.message.MonitoringMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.replication.replica.ReplicaContext;

/// Connects a storage node's built-in message handlers to its messenger.
final class NodeHandlers {
  private NodeHandlers() {}

  /// Must be called once, before the messenger starts.
  static void install(StorageNode node, ReplicaContext context, Zones zones) {
    MessageDispatcher dispatcher = node.dispatcher();
    Environment environment = context.environment();
    GossipHandler gossip = new GossipHandler(node.peers(), context, zones);
    LivenessHandler liveness = new LivenessHandler(node, context, zones, gossip);
    dispatcher.register(LivenessMessage.class, liveness);
    dispatcher.register(RoutingMessage.class, node.routeService());
    dispatcher.register(GossipMessage.class, gossip);
    dispatcher.register(PlacementMessage.class, new PlacementHandler(node, environment.tasks()));
    dispatcher.register(
        AdmissionMessage.class, new AdmissionHandler(node.admission(), environment.clock()));
    dispatcher.register(MonitoringMessage.class, new MonitoringHandler(node, environment.tasks()));
    context.messenger().receive(dispatcher);
    context.messenger().onPeer(liveness);
  }
}

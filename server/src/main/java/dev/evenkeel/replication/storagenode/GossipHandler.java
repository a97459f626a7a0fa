package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.GossipMessage;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.replication.replica.ReplicaContext;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Exchanges the region's roster and access keys with peers.
final class GossipHandler implements MessageHandler<GossipMessage> {
  private static final System.Logger LOGGER = System.getLogger(GossipHandler.class.getName());

  private final Peers peers;
  private final ReplicaContext context;
  private final Zones zones;

  GossipHandler(Peers peers, ReplicaContext context, Zones zones) {
    this.peers = peers;
    this.context = context;
    this.zones = zones;
  }

  @Override
  public void onMessage(long from, GossipMessage message) {
    switch (message) {
      case GossipMessage.Nodes(var roster) -> zones.learn(roster);
      case GossipMessage.Keys(var ring) -> mergeKeys(from, ring);
    }
  }

  /// Sends the roster and the access keys to a newly connected peer.
  void sendTo(long peer) {
    if (zones.published().version() > 0) {
      context.messenger().send(peer, new GossipMessage.Nodes(zones.published()));
    }
    mergeKeys(peer, "");
  }

  /// Merges a peer's access keys with ours, and sends the result back if the peer is missing any.
  private void mergeKeys(long peer, String known) {
    Peers.@Nullable KeyExchange keys = peers.keys();
    if (keys != null) {
      context
          .environment()
          .tasks()
          .reads()
          .execute(() -> {
            try {
              String all = keys.join(known);
              if (!all.equals(known)) {
                context.messenger().send(peer, new GossipMessage.Keys(all));
              }
            } catch (IOException e) {
              LOGGER.log(
                  System.Logger.Level.WARNING,
                  "cannot merge access keys from a peer: " + e.getMessage());
            }
          });
    }
  }
}

package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.GossipMessage;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.replica.ReplicaContext;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Exchanges the region's roster and access keys with peers. Only storage nodes contribute to them:
/// a router may be left over from another cluster, so whatever it sends is ignored.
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
      case GossipMessage.Nodes(var roster) -> {
        if (roster.location(NodeIdentity.node(from)) != null) {
          zones.learn(roster);
        }
      }
      case GossipMessage.Keys(var ring) -> mergeKeys(from, ring);
    }
  }

  /// Responds to a request for the access keys.
  @Override
  public void onRequest(long from, GossipMessage request, Consumer<NodeMessage> respond) {
    if (peers.keys() == null) {
      respond.accept(new PlacementMessage.Declined("the node is still starting"));
    } else {
      merge("", all -> respond.accept(new GossipMessage.Keys(all)));
    }
  }

  /// Sends the roster and the access keys to a newly connected peer.
  void sendTo(long peer) {
    if (zones.published().version() > 0 && isStorageNode(context.self())) {
      context.messenger().send(peer, new GossipMessage.Nodes(zones.published()));
    }
    mergeKeys(peer, "");
  }

  /// Merges a peer's access keys with ours, and sends the result back if the peer is missing any.
  private void mergeKeys(long peer, String known) {
    if (known.isEmpty() || isStorageNode(peer)) {
      merge(
          known,
          all -> {
            if (!all.isEmpty() && !all.equals(known)) {
              context.messenger().send(peer, new GossipMessage.Keys(all));
            }
          });
    }
  }

  private boolean isStorageNode(long node) {
    return !zones.of(node).isEmpty();
  }

  private void merge(String known, Consumer<String> then) {
    Peers.@Nullable KeyExchange keys = peers.keys();
    if (keys != null) {
      context
          .environment()
          .tasks()
          .reads()
          .execute(() -> {
            try {
              then.accept(keys.join(known));
            } catch (IOException e) {
              LOGGER.log(
                  System.Logger.Level.WARNING,
                  "cannot store the access keys from a peer: " + e.getMessage());
            }
          });
    }
  }
}

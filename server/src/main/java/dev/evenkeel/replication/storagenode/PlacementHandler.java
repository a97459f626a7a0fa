package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.replication.replica.StorageReplica;
import java.util.function.Consumer;

/// Opens, moves and removes this node's replicas at the request of peers.
final class PlacementHandler implements MessageHandler<PlacementMessage> {
  private final StorageNode node;
  private final Tasks tasks;

  PlacementHandler(StorageNode node, Tasks tasks) {
    this.node = node;
    this.tasks = tasks;
  }

  @Override
  public void onMessage(long from, PlacementMessage message) {
    switch (message) {
      case PlacementMessage.Move move -> node.healer().onMoveRequest(from, move);
      case PlacementMessage.NoSuchReplica(var group) -> {
        StorageReplica replica = node.replica(group);
        if (replica != null) {
          node.healer().onMissingReplica(replica, from);
        }
      }
      case PlacementMessage.NotMember notMember -> node.replicaRemover().onNotMember(notMember);
      default -> throw unexpected(message);
    }
  }

  @Override
  public void onRequest(long from, PlacementMessage request, Consumer<NodeMessage> respond) {
    switch (request) {
      case PlacementMessage.Open open when open.partition().isWithoutItems() -> {
        node.splitParentCopier().startCopy(open.group(), from);
        respond.accept(PlacementMessage.Result.CONFIRMED);
      }
      case PlacementMessage.Open open ->
          tasks.fork("open-" + open.group(), () -> respond.accept(node.open(open)));
      case PlacementMessage.Drop(var group) ->
          tasks.fork("remove-" + group, () -> respond.accept(node.drop(group)));
      case PlacementMessage.HasReplica(var group) ->
          respond.accept(
              mayBootstrap(group)
                  ? new PlacementMessage.Declined("no such replica")
                  : PlacementMessage.Result.CONFIRMED);
      case PlacementMessage.MayRemoveReplica(var group) ->
          node.replicaRemover().handleRemovalRequest(from, group, respond);
      case PlacementMessage.Preload(var group) -> respond.accept(node.preloading().poll(group));
      default -> throw unexpected(request);
    }
  }

  /// Whether the group may be bootstrapped as far as this node knows: it has no replica and has not
  /// lost one.
  private boolean mayBootstrap(long group) {
    return node.replica(group) == null && node.mayBootstrap();
  }
}

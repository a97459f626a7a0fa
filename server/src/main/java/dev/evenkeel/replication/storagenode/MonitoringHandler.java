package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.MonitoringMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.platform.environment.Tasks;
import java.util.function.Consumer;

/// Responds to queries about this node's replicas, the region's health and hot keys.
final class MonitoringHandler implements MessageHandler<MonitoringMessage> {
  private final StorageNode node;
  private final Tasks tasks;

  MonitoringHandler(StorageNode node, Tasks tasks) {
    this.node = node;
    this.tasks = tasks;
  }

  @Override
  public void onRequest(long from, MonitoringMessage request, Consumer<NodeMessage> respond) {
    switch (request) {
      case MonitoringMessage.GetHotKeys query ->
          tasks.fork(
              "key-poll", () -> respond.accept(node.peers().hotKeyCollector().respond(query)));
      case MonitoringMessage.GetInventory _ ->
          tasks.fork(
              "inventory",
              () ->
                  respond.accept(
                      new MonitoringMessage.InventoryReport(
                          Inventories.of(node, node.peers().isStarting()))));
      case MonitoringMessage.GetVerdict query ->
          tasks.fork("verdict", () -> respond.accept(node.peers().verdict(query)));
      default -> throw unexpected(request);
    }
  }
}

package dev.evenkeel.control.upgrade;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.UpgradeMessage;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.membership.StorageNodeClient;
import dev.evenkeel.engine.rpc.Messenger;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.admin.Upgrades;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The versions of the cluster's processes at one moment.
///
/// @param nodes the storage nodes and then the routers
/// @param required the lowest version that a storage node's data directory is known to require
record VersionSurvey(List<Upgrades.Node> nodes, int required) {
  /// Queries every storage node for its version and its routers. Blocks.
  ///
  /// @param own this process's response
  static VersionSurvey take(RegionView region, UpgradeMessage.Versions own) {
    LocalNodes local = region.localNodes();
    Messenger<NodeMessage> messenger = local.messenger();
    Map<Integer, Long> connected = new TreeMap<>();
    region.connected().forEach(node -> connected.put(NodeIdentity.node(node), node));
    List<Long> remote =
        connected.values().stream()
            .filter(node -> local.stream().noneMatch(each -> each.self() == node))
            .toList();
    Map<Long, CompletableFuture<NodeMessage>> responses =
        new StorageNodeClient(local)
            .send(
                remote.stream().filter(node -> !region.zones().of(node).isEmpty()).toList(),
                new UpgradeMessage.GetVersions());

    List<Upgrades.Node> nodes = new ArrayList<>();
    List<UpgradeMessage.Peer> peers = new ArrayList<>(own.peers());
    int required = Integer.MAX_VALUE;
    SortedMap<Integer, String> zones = region.zones().zones();
    for (Map.Entry<Integer, String> each : zones.entrySet()) {
      @Nullable Long node = connected.get(each.getKey());
      int version = node == null ? 0 : messenger.versionMax(node);
      @Nullable CompletableFuture<NodeMessage> asked = node == null ? null : responses.get(node);
      @Nullable NodeMessage response =
          asked != null ? asked.join() : node == null || remote.contains(node) ? null : own;
      boolean isReachable = version > 0 && !(response instanceof PlacementMessage.Declined);
      nodes.add(new Upgrades.Node(each.getKey(), each.getValue(), false, isReachable, version));
      if (response instanceof UpgradeMessage.Versions versions) {
        peers.addAll(versions.peers());
        required = Math.min(required, versions.required());
      } else {
        required = 0;
      }
    }
    SortedMap<Integer, Upgrades.Node> routers = new TreeMap<>();
    for (UpgradeMessage.Peer peer : peers) {
      if (!zones.containsKey(peer.node()) && peer.versionMax() > 0) {
        routers.put(
            peer.node(),
            new Upgrades.Node(peer.node(), peer.zone(), true, true, peer.versionMax()));
      }
    }
    nodes.addAll(routers.values());
    return new VersionSurvey(nodes, required);
  }

  int newestVersion() {
    return nodes.stream().mapToInt(Upgrades.Node::version).max().orElse(0);
  }

  /// Lists what keeps the cluster from the given version, or returns an empty string.
  String obstacles(int version) {
    List<String> obstacles = new ArrayList<>();
    for (Upgrades.Node node : nodes) {
      String name = (node.isRouter() ? "router " : "node ") + node.number();
      if (!node.isReachable()) {
        obstacles.add(name + " is unreachable");
      } else if (node.version() < version) {
        obstacles.add(name + " supports only version " + node.version());
      }
    }
    return String.join(", ", obstacles);
  }
}

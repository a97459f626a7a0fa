package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Declined;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.LocalExchange;
import dev.evenkeel.engine.rpc.LocalMessenger;
import dev.evenkeel.engine.rpc.RpcLimits;
import dev.evenkeel.engine.storage.DiskStores;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// In-process storage nodes with real disks, for benchmarks.
final class InProcessNodes {
  private final Path directory;
  private final Map<Integer, String> zones = new HashMap<>();
  private final StorageOptions options;
  private final List<RealEnvironment> environments = new ArrayList<>();
  private final List<StorageNode> nodes = new ArrayList<>();
  private final Set<StorageNode> stopped = new HashSet<>();

  /// @param zones the zone of each node
  InProcessNodes(Path directory, List<String> zones, StorageOptions options) {
    this.directory = directory;
    this.options = options;
    zones.forEach(zone -> this.zones.put(this.zones.size() + 1, zone));
  }

  void open() throws IOException {
    nodes.clear();
    environments.clear();
    LocalExchange<NodeMessage> exchange = new LocalExchange<>();
    for (int number = 1; number <= zones.size(); number++) {
      Path home = directory.resolve("node-" + number);
      RealEnvironment environment =
          RealEnvironment.open(
              home,
              bug -> {
                bug.printStackTrace();
                System.exit(1);
              });
      environments.add(environment);
      NodeFile file = NodeFile.open(environment, "local", number, true);
      Telemetry telemetry = new Telemetry();
      nodes.add(
          StorageNode.open(
              new StorageNode.Setup(
                  environment,
                  telemetry,
                  DiskStores.open(home.resolve("store")),
                  new LocalMessenger<>(
                      exchange, environment, telemetry, RpcLimits.DEFAULT, file.identity()),
                  file,
                  new Zones(zones),
                  LogOptions.DEFAULT,
                  options)));
    }
  }

  /// Creates a group on the first `members` nodes.
  void create(long group, int members) {
    List<StorageNode> first = nodes.subList(0, members);
    PlacementMessage.Open open =
        new PlacementMessage.Open(
            Partition.whole(group),
            0,
            false,
            Configuration.first(
                first.stream().map(node -> new Member(node.self(), Member.Kind.STORAGE)).toList()));
    for (StorageNode node : first) {
      if (node.open(open) instanceof Declined(var reason)) {
        throw new IllegalStateException(reason);
      }
    }
  }

  /// Returns the group's serving leader, or null if there is none.
  @Nullable StorageReplica leader(long group) {
    return nodes.stream()
        .map(node -> node.replica(group))
        .filter(replica -> replica != null && replica.serves())
        .findFirst()
        .orElse(null);
  }

  StorageNode node(int number) {
    return nodes.get(number - 1);
  }

  /// Stops a node permanently.
  void close(int number) throws IOException {
    StorageNode node = node(number);
    node.close();
    stopped.add(node);
  }

  void close() throws IOException {
    List<StorageNode> running = nodes.stream().filter(node -> !stopped.contains(node)).toList();
    running.forEach(StorageNode::leave);
    for (StorageNode node : running) {
      node.close();
    }
    environments.forEach(RealEnvironment::close);
  }
}

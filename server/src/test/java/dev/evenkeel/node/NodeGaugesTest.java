package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.control.status.RegionStatus;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.node.topology.SingleProcessTopology;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.node.wiring.ArchiveWiring;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the per-node metrics of a process that runs three nodes.
class NodeGaugesTest {
  private final Telemetry telemetry = new Telemetry();
  private final Lifecycle lifecycle = new Lifecycle();
  private List<StorageNode> nodes = List.of();

  @BeforeEach
  void open() throws Exception {
    Settings settings = SettingsFixture.of(Path.of("unused"), "in-memory=true", "zones=3");
    Topology.StopHandlers stopHandlers = new Topology.StopHandlers(_ -> {}, _ -> {});
    nodes =
        new SingleProcessTopology(
                settings,
                ArchiveWiring.log(settings),
                ArchiveWiring.storage(settings),
                Path.of("unused"),
                telemetry,
                stopHandlers,
                lifecycle)
            .open(_ -> Affiliation.inMemory())
            .nodes();
    RegionStatus.registerGauges(
        telemetry, new LocalNodes(nodes), new Zones(Map.of(1, "a", 2, "b", 3, "c")));
  }

  @AfterEach
  void close() throws Exception {
    for (StorageNode node : nodes) {
      node.close();
    }
    lifecycle.close();
  }

  private static void openGroup(StorageNode node, long group) {
    Configuration alone =
        Configuration.first(List.of(new Member(node.self(), Member.Kind.STORAGE)));
    assertThat(node.open(new PlacementMessage.Open(Partition.whole(group), 0, false, alone)))
        .isEqualTo(Result.CONFIRMED);
  }

  private List<String> series(String family) {
    return telemetry.scrape().lines().filter(line -> line.startsWith(family)).toList();
  }

  @Test
  void eachNodeOfAProcessHasItsOwnGauges() {
    openGroup(nodes.get(0), 11);
    openGroup(nodes.get(0), 12);
    openGroup(nodes.get(1), 13);
    assertThat(series("evenkeel_replica_groups"))
        .containsExactlyInAnyOrder(
            "evenkeel_replica_groups{node=\"1\"} 2.0",
            "evenkeel_replica_groups{node=\"2\"} 1.0",
            "evenkeel_replica_groups{node=\"3\"} 0.0");
  }

  @Test
  void logStoreAndRpcMetricsArePerNode() {
    for (String family :
        List.of(
            "wal_segments_live",
            "wal_pending_bytes",
            "rpc_peers",
            "rpc_calls_in_flight",
            "disk_free_bytes",
            "store_compaction_debt_bytes",
            "store_cache_hits_total")) {
      assertThat(series("evenkeel_" + family + "{"))
          .as(family)
          .extracting(line -> line.substring(0, line.indexOf('}')))
          .containsExactlyInAnyOrder(
              "evenkeel_" + family + "{node=\"1\"",
              "evenkeel_" + family + "{node=\"2\"",
              "evenkeel_" + family + "{node=\"3\"");
    }
  }

  @Test
  void countersAreSummedAcrossNodes() {
    assertThat(series("evenkeel_wal_")).noneMatch(line -> line.matches(".*_total\\{.*node=.*"));
    assertThat(series("evenkeel_rpc_calls_total")).isNotEmpty();
  }
}

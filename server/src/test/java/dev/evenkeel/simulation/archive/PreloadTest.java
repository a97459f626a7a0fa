package dev.evenkeel.simulation.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedDisk;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests preloading, in which each replica of a restored table reads the backup directly.
@ExtendWith(Silence.class)
@Tag("extended")
class PreloadTest {
  private static PreloadScenario withoutFaults() {
    return new PreloadScenario(Calls.start(1, 3, 1));
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 166})
  void activeTableHasAllItsItemsDurably(long seed) {
    PreloadScenario.run(seed);
    PreloadScenario.runAlone(seed);
  }

  @Test
  void restoreWaitsUntilItsItemsAreOnDisk() {
    PreloadScenario scenario = withoutFaults();
    Calls calls = scenario.calls;
    calls.region.nodes().forEach(node -> node.machine().store().failFlushes());
    scenario.restore();
    calls.sleep(5 * Calls.SECOND);
    assertThat(calls.ok("DescribeTable", "{\"TableName\":\"copy\"}").body()).contains("CREATING");

    calls.region.heal();
    calls.region.nodes().forEach(node -> node.losePower(CrashLoss.EVERYTHING, 0));

    calls.awaitActive("copy");
    scenario.assertRestored();
  }

  @Test
  void restoreContinuesAfterItsReplicasFailedToOpen() {
    PreloadScenario scenario = withoutFaults();
    Calls calls = scenario.calls;
    calls.region.machines().forEach(each -> each.store().readFailures(0.3));
    scenario.restore();
    calls.sleep(30 * Calls.SECOND);

    calls.region.heal();

    calls.awaitActive("copy");
    scenario.assertRestored();
  }

  @Test
  void oneMembersConfirmationIsNotEnough() {
    PreloadScenario scenario = withoutFaults();
    Calls calls = scenario.calls;
    List<ZonedNode> nodes = List.copyOf(calls.region.nodes());
    Set<Long> requested = new HashSet<>();
    calls.region.whenReceived(message ->
        switch (message) {
          case PlacementMessage.Preload(long group) -> {
            requested.add(group);
            yield new PlacementMessage.Preload(-1);
          }
          default -> message;
        });
    scenario.restore();
    calls.untilOk("ListJobs", "{}", "no such replica");
    calls.sleep(5 * Calls.SECOND);
    assertThat(calls.ok("DescribeTable", "{\"TableName\":\"copy\"}").body()).contains("CREATING");
    assertThat(nodes)
        .as("nodes that were never asked to read the backup have replicas")
        .allMatch(
            node -> requested.stream().allMatch(group -> replica(node, group).state().isServing()));

    calls.region.heal();

    calls.awaitActive("copy");
    scenario.assertRestored();
  }

  @Test
  void membersThatLoseTheirOnlySourceFallBackToTheBackup() {
    PreloadScenario scenario = withoutFaults();
    Calls calls = scenario.calls;
    ZonedNode systemLeader = Objects.requireNonNull(calls.region.leader(SystemPartition.ID));
    calls.region.whenReceived(message ->
        switch (message) {
          case PlacementMessage.Preload _ -> new PlacementMessage.Preload(-1);
          case ReplicaMessage.Fetch(_, var from, int bytes) when from.length > 0 ->
              new ReplicaMessage.Fetch(-1, from, bytes);
          default -> message;
        });
    scenario.restore();
    calls.sleep(3 * Calls.SECOND);

    systemLeader.loseDisk();
    calls.region.heal();

    calls.awaitActive("copy");
    scenario.assertRestored();
  }

  private static StorageReplica replica(ZonedNode node, long group) {
    return Objects.requireNonNull(Objects.requireNonNull(node.storage()).replica(group));
  }

  @Test
  void restoreIntoPartitionsThatStartedEmptyReportsTheRemedy() {
    PreloadScenario scenario = withoutFaults();
    ZonedRegion region = scenario.calls.region;
    StorageReplica system =
        replica(Objects.requireNonNull(region.leader(SystemPartition.ID)), SystemPartition.ID);
    long newest =
        Objects.requireNonNull(region.nodes().iterator().next().storage()).replicas().stream()
            .mapToLong(StorageReplica::group)
            .filter(group -> !ReservedGroups.has(group))
            .max()
            .orElseThrow();
    system.write(
        emptyPlacement(newest + 1, system.configuration()),
        Long.MAX_VALUE,
        CallTimer.NONE,
        _ -> {});
    region.whenReceived(message -> {
      assertThat(message).isNotInstanceOf(PlacementMessage.Preload.class);
      return message;
    });

    scenario.restore();

    scenario.calls.untilOk("ListJobs", "{}", "restore it again");
  }

  /// Returns a write of the catalogue record that makes a table's groups start empty on the given
  /// nodes.
  private static ItemWrite emptyPlacement(long table, Configuration nodes) {
    S key = new S("placement/" + table);
    L zones =
        new L(
            nodes.members().stream()
                .<AttributeValue>map(member -> new L(List.of(new S(Long.toString(member.node())))))
                .toList());
    KeySchema keys = new KeySchema(new KeySchema.KeyAttribute("key", AttributeValue.Type.S), null);
    BinaryItem item =
        BinaryItem.of(Map.of("key", key, "version", AttributeValue.N.of(1), "zones", zones));
    return new ItemWrite(
        new TableSchema(SystemPartition.ID, "system", keys, List.of()),
        key,
        null,
        null,
        new ItemWrite.Change.Put(item));
  }

  @Test
  void restoreLeavesDiskSpaceForClients() {
    PreloadScenario scenario = withoutFaults();
    Calls calls = scenario.calls;
    for (ZonedNode node : calls.region.nodes()) {
      SimulatedDisk disk = node.machine().disk();
      disk.faults()
          .capacityBytes(
              Long.MAX_VALUE - disk.freeBytes() + 7 * ZonedRegion.LOG.reserveBytes() / 2);
    }

    scenario.restore();
    calls.untilOk("ListJobs", "{}", "the disk is nearly full");
    calls.region.heal();

    calls.awaitActive("copy");
    scenario.assertRestored();
  }

  @Test
  void restoreReportsADamagedChunkAndWaits() throws IOException {
    PreloadScenario scenario = withoutFaults();
    ObjectStore archive = scenario.calls.region.archive();
    String name = archive.list("backups/", "").getLast();
    byte[] chunk = Objects.requireNonNull(archive.get(name));
    archive.put(name, Arrays.copyOf(chunk, chunk.length - 1));

    scenario.restore();
    scenario.calls.untilOk("ListJobs", "{}", body -> body.contains(name + " is damaged"));
    archive.put(name, chunk);

    scenario.calls.awaitActive("copy");
    scenario.assertRestored();
  }

  @Test
  void restoredTableSurvivesLossOfTheRegionSoonAfter() {
    ObjectStore archive = new MemoryObjectStore();
    PreloadScenario scenario =
        new PreloadScenario(Calls.start(1, 3, 1, each -> each.archiveAll(archive)));
    scenario.restore();
    scenario.calls.awaitActive("copy");
    scenario.calls.sleep(6 * Calls.SECOND);

    Calls restored = Calls.start(2, 3, 1, each -> each.archiveAll(archive));
    restored.ok("RestoreRegion", "{}");

    restored.awaitActive("copy");
    assertThat(restored.items("copy")).isEqualTo(scenario.calls.items("tab"));
  }
}

package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.catalogue.ReservedGroups;
import dev.evenkeel.catalogue.SystemPartition;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.L;
import dev.evenkeel.model.AttributeValue.S;
import dev.evenkeel.model.KeySchema;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.runtime.MemoryObjects;
import dev.evenkeel.simulation.SimulatedDisk;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests preloading, in which each replica of a restored table reads the backup directly.
@ExtendWith(Silence.class)
class PreloadTest {
  private static PreloadScenario calm() {
    return new PreloadScenario(RegionCalls.begin(1, 3, 1));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 166})
  void aTableThatIsActiveHasAllItsItemsForGood(long seed) {
    PreloadScenario.run(seed);
    PreloadScenario.runAlone(seed);
  }

  @Test
  void theWordOfOneMemberIsNotEnough() {
    PreloadScenario scenario = calm();
    RegionCalls calls = scenario.calls;
    List<ZonedNode> nodes = List.copyOf(calls.region().nodes());
    Set<Long> asked = new HashSet<>();
    calls
        .region()
        .whenReceived(message ->
            switch (message) {
              case NodeMessage.Preloads(long group) -> {
                asked.add(group);
                yield new NodeMessage.Preloads(-1);
              }
              default -> message;
            });
    scenario.restore();
    calls.until("ListJobs", "{}", said -> said.contains("no such replica"));
    calls.rest(5 * RegionCalls.SECOND);
    assertThat(calls.call("DescribeTable", "{\"TableName\":\"copy\"}").body()).contains("CREATING");
    assertThat(nodes)
        .as("those that were never told to read the backup have copies")
        .allMatch(
            node -> asked.stream().allMatch(group -> replica(node, group).state().isServing()));

    calls.region().heal();

    calls.awaitActive("copy");
    scenario.assertRestored();
  }

  @Test
  void membersThatLoseTheirOnlySourceHalfWayReadTheBackupAfterAll() {
    PreloadScenario scenario = calm();
    RegionCalls calls = scenario.calls;
    ZonedNode seat = Objects.requireNonNull(calls.region().leader(SystemPartition.ID));
    calls
        .region()
        .whenReceived(message ->
            switch (message) {
              case NodeMessage.Preloads _ -> new NodeMessage.Preloads(-1);
              case NodeMessage.Fetch(_, var from, int bytes) when from.length > 0 ->
                  new NodeMessage.Fetch(-1, from, bytes);
              default -> message;
            });
    scenario.restore();
    calls.rest(3 * RegionCalls.SECOND);

    seat.loseDisk();
    calls.region().heal();

    calls.awaitActive("copy");
    scenario.assertRestored();
  }

  private static StorageReplica replica(ZonedNode node, long group) {
    return Objects.requireNonNull(Objects.requireNonNull(node.storage()).replica(group));
  }

  @Test
  void whatAnEarlierVersionHasBegunGoesOnThroughTheLog() {
    PreloadScenario scenario = calm();
    ZonedRegion region = scenario.calls.region();
    StorageReplica system =
        replica(Objects.requireNonNull(region.leader(SystemPartition.ID)), SystemPartition.ID);
    long newest =
        Objects.requireNonNull(region.nodes().iterator().next().storage()).replicas().stream()
            .mapToLong(StorageReplica::group)
            .filter(group -> !ReservedGroups.has(group))
            .max()
            .orElseThrow();
    system.write(emptyPlacement(newest + 1, system.configuration()), Long.MAX_VALUE, _ -> {});
    region.whenReceived(message -> {
      assertThat(message).isNotInstanceOf(NodeMessage.Preloads.class);
      return message;
    });

    scenario.restore();

    scenario.calls.awaitActive("copy");
    scenario.assertRestored();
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
  void aRestorationLeavesTheLastOfTheDiskToClients() {
    PreloadScenario scenario = calm();
    RegionCalls calls = scenario.calls;
    for (ZonedNode node : calls.region().nodes()) {
      SimulatedDisk disk = node.machine().disk();
      disk.faults()
          .capacityBytes(
              Long.MAX_VALUE - disk.freeBytes() + 7 * ZonedRegion.LOG.reserveBytes() / 2);
    }

    scenario.restore();
    calls.until("ListJobs", "{}", said -> said.contains("the disk is nearly full"));
    calls.region().heal();

    calls.awaitActive("copy");
    scenario.assertRestored();
  }

  @Test
  void aDamagedPieceIsNamedAndWaitedFor() throws IOException {
    PreloadScenario scenario = calm();
    ObjectStore archive = scenario.calls.region().archive();
    String name = archive.list("backups/", "").getLast();
    byte[] piece = Objects.requireNonNull(archive.get(name));
    archive.put(name, Arrays.copyOf(piece, piece.length - 1));

    scenario.restore();
    scenario.calls.until("ListJobs", "{}", said -> said.contains(name + " is damaged"));
    archive.put(name, piece);

    scenario.calls.awaitActive("copy");
    scenario.assertRestored();
  }

  @Test
  void aRegionThatIsLostSoonAfterComesBackWithTheTable() {
    ObjectStore archive = new MemoryObjects();
    PreloadScenario scenario =
        new PreloadScenario(RegionCalls.begin(1, 3, 1, each -> each.archiveAll(archive)));
    scenario.restore();
    scenario.calls.awaitActive("copy");
    scenario.calls.rest(6 * RegionCalls.SECOND);

    RegionCalls found = RegionCalls.begin(2, 3, 1, each -> each.archiveAll(archive));
    found.call("RestoreRegion", "{}");

    found.awaitActive("copy");
    assertThat(found.scan("copy")).isEqualTo(scenario.calls.scan("tab"));
  }
}

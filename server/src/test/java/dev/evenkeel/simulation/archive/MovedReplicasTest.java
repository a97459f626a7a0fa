package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.DamagedStores;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Moves all replicas of a partition while the archive is missing some of its log. Followers would
/// take over the archiving only after two minutes.
@ExtendWith(Silence.class)
@Tag("extended")
class MovedReplicasTest {
  private final RecoverableRegion region = new RecoverableRegion(1, Duration.ofMinutes(1));
  private final Calls calls = region.calls;
  private final long group;
  private final Set<String> expected;

  /// A time that is not archived yet, at which the table had the expected keys.
  private final long time;

  MovedReplicasTest() {
    List.of("b", "c").forEach(calls.region::join);
    calls.await(calls.region::serves);
    calls.sleep(70 * SECOND);
    group =
        Long.parseLong(Calls.member(calls.ok("ListPartitions", Calls.named("tab")), "partition"));
    region.archive.isFull = true;
    region.put(20);
    expected = new TreeSet<>(region.written);
    time = region.quietTime();
    region.put(20);
  }

  @Test
  void movesWaitForTheArchive() {
    calls.simulator.after(25 * SECOND, "archive", () -> region.archive.isFull = false);
    List.of("a", "b", "c", "a").forEach(this::move);
    calls.sleep(130 * SECOND);

    assertThat(region.verify()).contains("\"findings\":[]");
    assertThat(region.restore(time)).isEqualTo(expected);
  }

  @Test
  void lastReplicaWithTheLogArchivesItAtOnce() {
    move("a");
    ZonedNode leader = move("b");
    calls.ok("TransferPartition", "{'Partition':'%d','To':%d}".formatted(group, leader.number()));
    calls.await("the new replica leads", () -> calls.region.leader(group) == leader);
    move("a");
    // Earlier leaders would upload the entries that they have buffered.
    for (ZonedNode node : calls.region.nodes()) {
      if (node != leader) {
        node.stop();
        node.resume(false);
        calls.await(calls.region::serves);
      }
    }

    region.archive.isFull = false;
    calls.sleep(10 * SECOND);
    move("c");
    calls.sleep(130 * SECOND);

    assertThat(region.verify()).contains("\"findings\":[]");
    assertThat(region.restore(time)).isEqualTo(expected);
  }

  /// In a rolling restart, every replica can be copied between two passes of the archiver.
  @Test
  void aCopiedReplicaKeepsItsLogFromTheMomentThatItServes() {
    ZonedNode node =
        Stream.of("a", "b")
            .map(zone -> nodeOf(zone, true))
            .filter(each -> each != calls.region.leader(group))
            .findFirst()
            .orElseThrow();
    StorageReplica replica =
        Objects.requireNonNull(Objects.requireNonNull(node.storage()).replica(group));
    region.archive.isFull = false;
    node.machine().fork("discard", () -> DamagedStores.discard(replica));
    calls.await("the copy begins", () -> !replica.state().isServing());
    // The copy cannot be stored until a backup has caused a pass.
    node.machine().store().full(true);
    calls.ok("CreateBackup", "{'TableName':'tab','BackupName':'pass'}");
    calls.sleep(2 * SECOND);
    node.machine().store().full(false);

    calls.await("the copy ends", () -> replica.state().isServing());

    assertThat(replica.progress().archived().released())
        .as("the released slot")
        .isLessThan(replica.state().appliedSlot());
  }

  /// Moves the group's replica to the other node of its zone, and returns that node.
  private ZonedNode move(String zone) {
    ZonedNode from = nodeOf(zone, true);
    ZonedNode to = nodeOf(zone, false);
    calls.ok(
        "MovePartition",
        "{'Partition':'%d','From':%d,'To':%d}".formatted(group, from.number(), to.number()));
    calls.await("the replica has moved", () -> holds(to));
    return to;
  }

  private ZonedNode nodeOf(String zone, boolean holds) {
    return calls.region.nodes().stream()
        .filter(node -> node.zone().equals(zone) && holds(node) == holds)
        .findFirst()
        .orElseThrow();
  }

  private boolean holds(ZonedNode node) {
    StorageNode storage = Objects.requireNonNull(node.storage());
    StorageReplica replica = storage.replica(group);
    return replica != null && replica.configuration().isStorage(storage.self());
  }
}

package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests moves and deletions while the archive rejects writes.
@ExtendWith(Silence.class)
@Tag("extended")
class ArchiveOutageTest {
  private final RecoverableRegion region = new RecoverableRegion(2);
  private final Calls calls = region.calls;

  private void drain(int node) {
    calls.ok("DrainNode", "{'Node':%d}".formatted(node));
    // During an outage, a move waits for the archive for 30 seconds.
    calls.sleep(50 * SECOND);
  }

  @Test
  void movesLeaveNoGapWhileAReplicaHoldsTheLog() {
    region.archive.isFull = true;
    region.put(20);
    long time = region.quietTime();
    Set<String> expected = new TreeSet<>(region.written);
    region.put(20);
    drain(1);
    calls.ok("KeepNode", "{'Node':1}");
    drain(4);
    leadFrom(1);
    calls.sleep(30 * SECOND);
    region.archive.isFull = false;
    calls.sleep(15 * SECOND);

    assertThat(region.restore(time)).isEqualTo(expected);
    assertThat(region.verify()).contains("\"findings\":[]");
  }

  @Test
  void snapshotsDuringASlowAuditAreNotMistakenForGaps() {
    overwriteRepeatedly();
    calls.sleep(5 * SECOND);
    region.delayArchive("archive-auditor", 700);

    assertThat(region.verify()).contains("\"findings\":[]");
    assertThat(region.archive.names("/gaps/")).isEmpty();
  }

  /// Lets the log outgrow the table again and again, which causes snapshots.
  private void overwriteRepeatedly() {
    calls.send(
        calls.anyProcess(),
        "PutItem",
        "{'TableName':'tab','Item':{'p':{'S':'k0'},'v':{'S':'%s'}}}"
            .formatted(new BigInteger(40_000, new Random(calls.simulator.nowNanos())).toString(32)),
        _ -> calls.simulator.after(SECOND / 5, "overwrite", this::overwriteRepeatedly));
  }

  private void leadFrom(int number) {
    List<StorageNode> nodes =
        calls.region.nodes().stream().map(node -> Objects.requireNonNull(node.storage())).toList();
    long target = nodes.get(number - 1).self();
    for (StorageNode node : nodes) {
      node.replicas().stream()
          .filter(StorageReplica::serves)
          .forEach(replica ->
              node.peers()
                  .requestMove(
                      node.self(),
                      new PlacementMessage.Move(
                          replica.group(), replica.configuration().generation(), 0, target)));
    }
  }

  @Test
  void tableThatIsDeletedDuringAnOutageBlocksNoOtherTable() {
    calls.create("gone");
    calls.ok("PutItem", "{'TableName':'gone','Item':{'p':{'S':'kept'}}}");
    long before = region.quietTime();
    calls.sleep(2 * SECOND);
    region.archive.isUnreachable = true;
    long during = region.quietTime();
    calls.delete("gone");
    calls.sleep(5 * SECOND);
    region.archive.isUnreachable = false;
    calls.sleep(20 * SECOND);

    calls.stopRegion();
    calls.startRegion();
    calls.sleep(5 * SECOND);

    Calls next = region.replace();
    assertThat(next.ok("RestoreRegion", "{'At':%d}".formatted(during)).body())
        .contains("skipped: gone (the archive has its log only up to");
    next.awaitActive("tab");
    assertThat(next.scan("tab")).isEqualTo(region.written);
    next.ok("RestoreRegion", "{'At':%d}".formatted(before));
    next.awaitActive("gone");
    assertThat(next.scan("gone")).containsExactly("kept");
  }

  @Test
  void deletedTableKeepsTheEndOfItsLogAcrossARestart() {
    region.put(10);
    region.archive.rejected = "backups/";
    calls.ok("DeleteTable", Calls.named("tab"));
    calls.sleep(3 * SECOND);
    List<String> ends = region.archive.names("/gaps/");
    calls.stopRegion();
    calls.startRegion();
    calls.sleep(5 * SECOND);
    region.archive.rejected = null;
    calls.delete("tab");

    assertThat(region.archive.names("/gaps/")).isEqualTo(ends);
    assertThat(region.restoreLatest()).isEqualTo(region.written);
  }
}

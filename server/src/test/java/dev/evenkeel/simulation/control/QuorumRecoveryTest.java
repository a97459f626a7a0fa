package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.control.recovery.Recovery;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.Canaries;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests `evenkeel recover` against what clients have written and what the plan has promised.
@ExtendWith(Silence.class)
@Tag("extended")
public class QuorumRecoveryTest {
  @Test
  void archiveSuppliesWhatTheSurvivorHasMissed() {
    LostQuorum run = new LostQuorum(1, 3);
    run.write(10);
    run.node(1).stop();
    run.split("left");
    run.write(10);
    run.calls.sleep(SECOND);
    Recovery.Plan plan = run.recover(true, 1);
    assertThat(plan.rows().toString()).contains("archive");
    run.checkNothingIsLost();
    run.checkReturnOfLostNodes();
  }

  /// The only partition of a new table has the table's ID, and is dropped after its split.
  @Test
  void tableWhoseFirstPartitionWasSplitIsRecovered() {
    LostQuorum run = new LostQuorum(1, 3, 1);
    run.write(10);
    run.split("right");
    run.calls.sleep(10 * SECOND);
    run.write(10);
    run.calls.sleep(SECOND);
    assertThat(run.recover(false, 1).notes().toString()).doesNotContain("left out");
    run.checkNothingIsLost();
  }

  /// The new timeline then seems to include the times before the recovery, which it never had.
  @Test
  void recoveryUnderAClockThatIsBehindLeavesNoGap() {
    LostQuorum run = new LostQuorum(1, 3);
    run.split("left");
    run.write(10);
    run.calls.sleep(5 * SECOND);
    run.calls.region.nodes().forEach(ZonedNode::stop);
    run.calls.region.clockError(-7_200_000_000L);
    Duration day = Duration.ofDays(1);
    Duration second = Duration.ofSeconds(1);
    run.calls.region.archiveOptions(
        new ArchiveOptions(
            true,
            new ArchiveOptions.Timing(second, day, second, day, day, day, day),
            1 << 20,
            1 << 20));
    run.recover(true, 1);
    run.calls.sleep(SECOND);
    run.calls.region.clockError(0);
    run.calls.sleep(10 * SECOND);

    new Administration(run.calls, new Random(1)).request("VerifyArchive", "auditsUpTo");
    assertThat(run.calls.ok("DescribeArchive", "{}").body()).doesNotContain("missing the log");
  }

  @Test
  void restoreOfTheOldTimelineHasTheUsersOfTheNewOne() {
    LostQuorum run = new LostQuorum(1, 3);
    String alice = "Action=&UserName=alice";
    run.calls.ok("iam:CreateUser", alice);
    run.calls.sleep(5 * SECOND);
    String timeline = run.recover(true, 1).cluster().region();
    run.calls.ok("iam:DeleteUser", alice);
    run.calls.ok("iam:CreateUser", "Action=&UserName=bob");
    run.calls.sleep(10 * SECOND);
    Calls restored = new Calls(Calls.start(2, 3, 1, it -> it.archiveAll(run.archive)).region);

    restored.ok("RestoreRegion", "{'Region':'%s'}".formatted(timeline));

    assertThat(restored.ok("iam:ListUsers", "Action=").body())
        .contains("bob")
        .doesNotContain("alice");
  }

  @Test
  void damagedLogsCompleteEachOther() throws IOException {
    LostQuorum run = new LostQuorum(2, 3);
    run.node(1).stop();
    run.write(10);
    run.damageLog(2, "key-3");
    run.damageLog(3, "key-7");
    assertThat(run.recover(false, 1, 2, 3).notes().toString())
        .contains("On node 2, the log is damaged", "On node 3, the log is damaged");
    run.checkNothingIsLost();
  }

  @Test
  void transactionWhoseCommitRecordIsLostIsCompleted() {
    LostQuorum run = new LostQuorum(3, 3);
    run.withhold(1, (group, _) -> group >= ReservedGroups.LEDGER);
    run.withholdFinishes(1, "right");
    run.write(1);
    assertThat(run.recover(false, 1).notes())
        .contains("Open transactions: 1 to complete, 0 to cancel.");
    run.checkNothingIsLost();
  }

  @Test
  void committedTransactionWithALostPartIsCancelled() {
    LostQuorum run = new LostQuorum(4, 3);
    run.withholdAll(1, "left");
    run.withholdFinishes(1, "right");
    run.write(1);
    assertThat(run.recover(false, 1).notes())
        .contains("Open transactions: 0 to complete, 1 to cancel.");
    assertThat(run.calls.scan("right")).isEmpty();
    run.calls.ok("TransactWriteItems", LostQuorum.transaction("key-0"));
    run.checkNothingIsLost();
  }

  @Test
  void planNamesATransactionThatCannotBeMadeWhole() {
    LostQuorum run = new LostQuorum(5, 3);
    run.withholdAll(1, "left");
    run.write(1);
    assertThat(run.recover(false, 1).notes().toString()).contains("only in part: 1", "key-0,");
    run.checkPromises();
  }

  @Test
  void transactionInAnUnfinishedSnapshotIsCompleted() throws IOException {
    LostQuorum run = new LostQuorum(5, 3);
    run.withhold(1, (_, _) -> false);
    run.withholdFinishes(1, "right");
    run.write(1);
    run.interruptSnapshots(1, "left");
    assertThat(run.recover(false, 1).rows().toString()).contains("some items");
    assertThat(run.calls.scan("left")).containsExactly("key-0");
    assertThat(run.calls.scan("right")).containsExactly("key-0");
  }

  @Test
  void planNamesAPartialTransactionInAnUnfinishedSnapshot() throws IOException {
    LostQuorum run = new LostQuorum(5, 3);
    run.withholdAll(1, "right");
    run.write(1);
    run.interruptSnapshots(1, "left");
    String notes = run.recover(false, 1).notes().toString();
    assertThat(run.calls.scan("left")).containsExactly("key-0");
    assertThat(run.calls.scan("right")).isEmpty();
    assertThat(notes).contains("key-0,");
  }

  @Test
  void planLeavesOutTheTransactionsOfCanaries() {
    LostQuorum run = new LostQuorum(5, 3);
    run.calls.stopRegion();
    run.calls.region.monitoring(DatabaseBuilder.monitoring(Duration.ofDays(1), null));
    var _ = new Canaries(run.calls.region);
    run.calls.startRegion();
    run.calls.sleep(30 * SECOND);
    List<Long> groups = run.groups("evenkeel.internal.canary");
    // Node 1 falls behind in the first group for which it receives a lock.
    AtomicLong behind = new AtomicLong();
    List<Value> missed = new ArrayList<>();
    run.withhold(
        1,
        (group, entry) -> {
          if (groups.contains(group) && LostQuorum.locks(entry)) {
            behind.compareAndSet(0, group);
          }
          return group == behind.get() && missed.add(entry);
        });
    run.calls.sleep(20 * SECOND);

    assertThat(missed).anyMatch(LostQuorum::locks);
    assertThat(run.recover(false, 1).notes().toString()).doesNotContain("only in part");
  }

  @Test
  void largerClusterLosesOnlyWhatThePlanLists() {
    LostQuorum run = new LostQuorum(6, 6);
    run.write(10);
    run.calls.sleep(SECOND);
    assertThat(run.recover(true, run.nodesWithout("left")).rows().toString())
        .contains(", archive,", "nothing");
    run.checkNothingIsLost();
  }

  @Test
  void partitionWithoutAnyCopyIsReportedAndStartsEmpty() {
    LostQuorum run = new LostQuorum(7, 6);
    run.calls.ok("SplitPartition", "{'TableName':'left','At':'1000'}");
    run.write(10);
    assertThat(run.recover(false, run.nodesWithout("left")).notes().toString())
        .contains("partitions of left start EMPTY");
    run.checkPromises();
  }

  @Test
  void partitionThatMissedTheTtlSettingIsBackfilled() {
    LostQuorum run = new LostQuorum(1, 3);
    run.calls.ok(
        "PutItem", "{'TableName':'left','Item':{'p':{'S':'old'},'ttl':{'N':'1767000000'}}}");
    run.calls.sleep(SECOND);
    run.withholdAll(1, "left");
    run.calls.ok(
        "UpdateTimeToLive",
        "{'TableName':'left','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}}");
    run.calls.until("DescribeTimeToLive", Calls.named("left"), it -> it.body().contains("ENABLED"));
    run.calls.sleep(SECOND / 5);

    run.recover(false, 1);

    run.calls.until("Scan", Calls.named("left"), page -> page.body().contains("\"Count\":0"));
  }

  @Test
  void archiveStopsFormerMembersThatReachNoSurvivor() {
    LostQuorum run = new LostQuorum(8, 3);
    run.write(1);
    run.recover(true, 1);
    run.checkNothingIsLost();
    run.calls.region.network().isolate(1);
    run.bringBackLostNodes();
  }

  @Test
  void nodesThatHaveNotMetARecoveryCannotReplaceIt() {
    LostQuorum run = new LostQuorum(8, 3);
    run.write(1);
    run.recover(true, 1);
    run.checkNothingIsLost();
    assertThatThrownBy(() -> run.recover(true, 2, 3))
        .rootCause()
        .hasMessageContaining("already been recovered");
  }

  @Test
  void interruptedRestoresEnd() {
    LostQuorum run = new LostQuorum(9, 3);
    Calls calls = run.calls;
    String backup = run.backUp();
    calls.sleep(3 * SECOND);
    run.archive.isFull = true;
    run.write(1);
    calls.send(
        run.node(1),
        "RestoreTableToPointInTime",
        "{'SourceTableName':'right','TargetTableName':'other0','UseLatestRestorableTime':true}",
        _ -> {});
    calls.until("ListTables", "{}", tables -> tables.body().contains("other0"));
    calls.send(
        run.node(1),
        "RestoreTableFromBackup",
        "{'BackupArn':'%s','TargetTableName':'other1'}".formatted(backup),
        _ -> {});
    calls.until("ListTables", "{}", tables -> tables.body().contains("other1"));
    assertThat(run.recover(true, 1, 2).notes().toString())
        .contains("other0 is cancelled", "other1 starts again");
    run.checkJobsEnd();
    assertThat(calls.scan("other1")).containsExactly("key-0", "new");
  }
}

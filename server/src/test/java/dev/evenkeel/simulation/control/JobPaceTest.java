package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests what an operator sees of jobs, and how they respond to a change of pace.
@Tag("extended")
@ExtendWith(Silence.class)
class JobPaceTest {
  private static final int ITEMS = 40;
  private static final String PAUSE = "{'Pace':'paused','Seconds':3600}";

  private final ZonedRegion region =
      ZonedRegion.growing(new Simulator(1), 3, LogOptions.DEFAULT.inMemory());
  private final Calls calls = new Calls(region);

  JobPaceTest() {
    region.partitions(1);
    region.archiveAll(new MemoryObjectStore());
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.storage(
        region.storage().withLimits(Pace.Limit.always(200_000), region.storage().logSegmentsMax()));
    calls.startRegion();
    calls.create("tab");
    calls.ok(
        "UpdateContinuousBackups",
        "{'TableName':'tab','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
    for (int i = 0; i < ITEMS; i++) {
      calls.ok(
          "PutItem",
          "{'TableName':'tab','Item':{'p':{'S':'%d'},'v':{'S':'%s'}}}"
              .formatted(i, "x".repeat(100_000)));
    }
  }

  @Test
  void pausedJobsWaitAcrossARestartAndResumeWhenThePauseEnds() {
    calls.ok("SetJobPace", "{'Pace':'paused','Seconds':45}");
    calls.stopRegion();
    calls.startRegion();
    calls.ok("CreateBackup", "{'TableName':'tab','BackupName':'paused'}");
    calls.ok(
        "RestoreTableToPointInTime",
        "{'SourceTableName':'tab','TargetTableName':'copy','UseLatestRestorableTime':true}");
    calls.ok(
        "ExportTableToPointInTime",
        "{'TableArn':'%s','S3Bucket':'bucket'}".formatted(Calls.arn("tab")));
    calls.ok("StartScrub", "{}");
    calls.ok(
        "UpdateTable",
"""
{'TableName':'tab','AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
 'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'keys','Projection':{'ProjectionType':'KEYS_ONLY'},
  'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}}]}
""");
    calls.sleep(15 * SECOND);

    ClientResponse paused = calls.ok("ListJobs", "{}");
    assertThat(Calls.members(paused, "kind"))
        .contains("backup", "restore", "export", "scrub", "backfill");
    assertThat(paused.body())
        .contains("\"paused\":true,\"doneBytes\":0,\"totalBytes\":4000")
        .doesNotContainPattern("doneBytes\":[1-9]");

    calls.until("ListJobs", "{}", jobs -> jobs.body().contains("\"Jobs\":[]"));
    assertThat(calls.ok("Scan", "{'TableName':'tab','IndexName':'keys'}").strings("p"))
        .hasSize(ITEMS);
  }

  @Test
  void aRebuildContinuesDuringAPauseAndItsEstimateHolds() {
    calls.ok("SetJobPace", PAUSE);
    List<ZonedNode> nodes = List.copyOf(region.nodes());
    nodes.getLast().stop();
    nodes.getLast().resume(true);
    ClientResponse half =
        calls.until(
            nodes::getFirst,
            "ListJobs",
            "{}",
            jobs -> jobs.body().matches(".*\"rebuild\".*\"doneBytes\":[23]\\d{6},.*secondsLeft.*"));
    long start = calls.simulator.nowNanos();
    calls.until("ListJobs", "{}", jobs -> jobs.isOk() && !jobs.body().contains("rebuild"));

    assertThat(half.integer("bytesPerSecond")).isBetween(100_000L, 400_000L);
    long took = (calls.simulator.nowNanos() - start) / SECOND;
    assertThat(half.integer("secondsLeft")).isBetween(took / 3, took * 3);
  }

  @Test
  void archivingAndDeletionContinueDuringAPause() {
    calls.ok("SetJobPace", PAUSE);
    calls.sleep(2 * SECOND);
    new Administration(calls, calls.simulator.stream("admin"))
        .request("SnapshotArchive", "snapshotsUpTo");
    calls.delete("tab");
    assertThat(Calls.member(calls.ok("ListJobs", "{}"), "pace")).isEqualTo("paused");
  }
}

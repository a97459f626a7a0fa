package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.task.CrashGuard;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests when jobs run again after errors and crashes, and what an operator sees meanwhile.
@Tag("extended")
@ExtendWith(Silence.class)
class JobRetryTest {
  private static final int ITEMS = 70;
  private static final String BACKUP = "{'TableName':'tab','BackupName':'backup'}";

  private final ZonedRegion region =
      ZonedRegion.growing(new Simulator(1), 3, LogOptions.DEFAULT.inMemory());
  private final Calls calls = new Calls(region);
  private final ObservedObjects archive = new ObservedObjects();
  private final ZonedNode victim = List.copyOf(region.nodes()).getLast();

  private final CompletableFuture<Void> repaired = new CompletableFuture<>();

  JobRetryTest() {
    region.crashPauses = CrashGuard.PAUSES;
    region.archiveAll(archive);
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    calls.startRegion();
    calls.create("tab");
    for (int i = 0; i < ITEMS; i++) {
      calls.ok(
          "PutItem",
          "{'TableName':'tab','Item':{'p':{'S':'%d'},'v':{'S':'%s'}}}"
              .formatted(i, "x".repeat(100_000)));
    }
  }

  @Test
  void aRestoreThatCrashesItsNodePausesUntilAnOperatorResumesIt() {
    crashWhileRestoring();

    ClientResponse jobs = awaitJobs("paused on node 3, because it was running at 3 crashes");
    assertThat(jobs.body()).contains("evenkeel jobs --pace normal", "\"paused\":true");
    assertThat(secondsToNextAttempt(jobs)).isBetween(1L, 31L);
    calls.until("ListAlarms", "{}", alarms -> alarms.body().contains("JobPaused/node/3/restore"));
    assertThat(victim.machine().incarnations()).isEqualTo(4);

    calls.ok("SetJobPace", "{'Pace':'normal'}");

    assertThat(secondsToNextAttempt(awaitJobs("at 4 crashes"))).isBetween(50L, 61L);
  }

  @Test
  void aPauseAfterCrashesEndsAutomatically() {
    crashWhileRestoring();
    awaitJobs("at 4 crashes");
    archive.onRequest = () -> {};
    repaired.complete(null);

    calls.sleep(30 * SECOND);
    awaitJobs("\"Jobs\":[]");

    calls.awaitActive("copy");
  }

  @Test
  void aRestoreThatIsPausedAfterCrashesCanBeCancelled() {
    crashWhileRestoring();
    awaitJobs("at 3 crashes");

    // With a working quorum, the restore would not need the victim.
    region.nodes().iterator().next().stop();
    calls.okOr("ResourceNotFoundException", "DeleteTable", Calls.named("copy"));

    assertThat(victim.machine().incarnations()).isEqualTo(4);
  }

  @Test
  void aPlannedRestartEndsAPauseAfterCrashes() {
    crashWhileRestoring();
    awaitJobs("at 3 crashes");
    archive.onRequest = () -> {};

    victim.restartGracefully();
    calls.await("the restart", () -> victim.machine().incarnations() == 5 && victim.serves());

    assertThat(calls.ok("ListJobs", "{}").body()).doesNotContain("crashes");
  }

  /// Blocks every node in its first read of a backup, and kills the victim at each of its reads.
  private void crashWhileRestoring() {
    String arn = Calls.member(calls.ok("CreateBackup", BACKUP), "BackupArn");
    awaitJobs("\"Jobs\":[]");

    AtomicInteger reads = new AtomicInteger();
    archive.onRequest =
        () -> {
          if (Thread.currentThread().getName().contains("preload")) {
            if (reads.incrementAndGet() >= region.nodes().size()) {
              calls.simulator.after(0, "out of memory", victim.machine()::kill);
            }
            repaired.join();
          }
        };
    calls.okOr(
        "TableAlreadyExistsException",
        "RestoreTableFromBackup",
        "{'TargetTableName':'copy','BackupArn':'" + arn + "'}");
  }

  @Test
  void aPauseDoesNotDelayTheRetryOfABackup() {
    calls.ok("SetJobPace", "{'Pace':'paused','Seconds':40}");
    calls.sleep(SECOND);
    archive.rejected = "backups/";
    calls.ok("CreateBackup", BACKUP);

    assertThat(secondsToNextAttempt(awaitJobs("no space is left"))).isLessThan(30);
  }

  @Test
  void aSlowFailureIsRetriedWithinAMinute() {
    archive.delay(calls.simulator, ".*backup-writer.*", 20 * SECOND);
    archive.rejected = "backups/";
    calls.ok("CreateBackup", BACKUP);

    assertThat(secondsToNextAttempt(awaitJobs("no space is left"))).isBetween(50L, 61L);
  }

  @Test
  void aBackupShowsOnlyItsCurrentProblem() {
    archive.rejected = "backups/";
    calls.ok("CreateBackup", BACKUP);
    awaitJobs("no space is left");

    archive.isUnreachable = true;
    awaitJobs("does not answer");

    archive.delay(calls.simulator, ".*backup-writer.*", 5 * SECOND);
    archive.isUnreachable = false;
    archive.rejected = null;
    assertThat(awaitJobs("\"state\":\"running\"").body())
        .doesNotContain("nextAttempt", "does not answer");
  }

  private ClientResponse awaitJobs(String text) {
    return calls.until("ListJobs", "{}", jobs -> jobs.body().contains(text));
  }

  private long secondsToNextAttempt(ClientResponse jobs) {
    long nowMicros = region.nodes().iterator().next().machine().wallMicros().orElseThrow();
    return Instant.parse(Calls.member(jobs, "nextAttempt")).getEpochSecond()
        - nowMicros / 1_000_000;
  }
}

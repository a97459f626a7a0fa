package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.simulation.RegionCopy;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("extended")
@ExtendWith(Silence.class)
class BackupScheduleTest {
  private static final long DAY_MICROS = 86_400_000_000L;

  private final Simulator simulator = new Simulator(1);
  private final ObservedObjects archive = new ObservedObjects();
  private final Calls calls = cluster(ZonedRegion.growing(simulator, 1, ZonedRegion.LOG), archive);

  BackupScheduleTest() {
    calls.startRegion();
    calls.create("orders");
    calls.ok("PutItem", "{'TableName':'orders','Item':{'p':{'S':'a'}}}");
    calls.create("other");
    calls.ok(
        "PutBackupSchedule",
        "{'Name':'often','Prefix':'ord','Cron':'* * * * ? *','KeepSeconds':1}");
    awaitBackups(calls, "often-1");
  }

  private static Calls cluster(ZonedRegion region, ObservedObjects objects) {
    region.clockError(0);
    region.archiveAll(objects);
    // Expired backups wait for longer than the clock stays wrong in these tests.
    region.archiveOptions(ZonedRegion.archivingAll(Duration.ofSeconds(20)));
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    return new Calls(region);
  }

  private static void awaitBackups(Calls cluster, String... names) {
    cluster.until(
        "ListBackups",
        "{}",
        list ->
            Calls.members(list, "BackupName").equals(List.of(names))
                && !list.body().contains("CREATING"));
  }

  private void awaitAlarm(Calls cluster, String cause) {
    cluster.until(
        "ListAlarms", "{}", alarms -> alarms.body().matches(".*BackupMissed.*" + cause + ".*"));
  }

  @Test
  void itDeletesOnlyItsOwnBackupsAndKeepsTheLastOfADeletedTable() {
    calls.ok("CreateBackup", "{'TableName':'orders','BackupName':'often-1'}");
    calls.sleep(40 * SECOND);
    awaitBackups(calls, "often-1", "often-2");
    calls.delete("orders");
    calls.create("orders");
    calls.sleep(40 * SECOND);
    awaitBackups(calls, "often-1", "often-2", "often-3");
    calls.sleep(40 * SECOND);
    awaitBackups(calls, "often-1", "often-2", "often-4");
  }

  @Test
  void aFailingBackupRaisesTheAlarmAndTheLastGoodOneStays() {
    archive.rejected = "backups/";
    calls.sleep(40 * SECOND);
    awaitAlarm(calls, "cannot back up table orders");
    assertThat(Calls.members(calls.ok("ListBackups", "{}"), "BackupStatus"))
        .containsExactly("AVAILABLE", "CREATING");
    archive.rejected = null;
    calls.until("DescribeBackupSchedules", "{}", list -> list.body().contains("\"problem\":\"\""));
  }

  @Test
  void aWrongClockNeitherDeletesBackupsNorStopsTheSchedule() {
    calls.ok(
        "PutBackupSchedule",
        "{'Name':'often','Prefix':'ord','Cron':'rate(1 minute)','KeepSeconds':3600}");
    calls.region.clockError(400 * DAY_MICROS);
    calls.sleep(15 * SECOND);
    awaitBackups(calls, "often-1", "often-2");
    calls.region.clockError(0);
    calls.ok(
        "PutBackupSchedule",
        "{'Name':'often','Prefix':'ord','Cron':'rate(1 minute)','KeepSeconds':1,'Confirmed':true}");
    calls.sleep(59 * SECOND);
    // The second backup has the latest time, but the third is the newest.
    awaitBackups(calls, "often-3", "often-2");
  }

  @Test
  void aRestoredClusterStartsPausedAndNeverDeletesTheOriginalsBackups() {
    calls.stopRegion();
    Calls restored = cluster(ZonedRegion.growing(simulator, 1, ZonedRegion.LOG), archive);
    restored.startRegion();
    assertThat(restored.ok("RestoreRegion", "{}").body()).contains("start paused: often");
    awaitAlarm(restored, "restored from an archive");
    restored.ok("PauseBackupSchedule", "{'Name':'often','Paused':false}");
    awaitBackups(restored, "often-1", "often-2");
    restored.sleep(40 * SECOND);
    awaitBackups(restored, "often-1", "often-3");
  }

  @Test
  void aCloneStartsPausedButARestartDoesNot() {
    calls.stopRegion();
    RegionCopy copy = new RegionCopy(calls.region);
    Calls clone = cluster(calls.region.namesake(), new ObservedObjects());
    copy.forkIn(clone, ForkNotice.Way.CLONE);
    calls.startRegion();
    awaitAlarm(clone, "copied data directories");
    calls.sleep(40 * SECOND);
    awaitBackups(calls, "often-2");
    awaitBackups(clone, "often-1");
  }
}

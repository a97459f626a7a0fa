package dev.evenkeel.simulation.campaign;

import static dev.evenkeel.simulation.campaign.RegionCalls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the ways out of a full archive.
@ExtendWith(Silence.class)
@Tag("extended")
class FullArchiveTest {
  private final ArchivedRegion region = new ArchivedRegion(1);
  private final RegionCalls calls = region.calls;

  private void fill() {
    region.archive.isFull = true;
    region.awaitStatus("the archive is full");
    calls.sleep(SECOND);
  }

  @Test
  void restoresNeedNoSpace() {
    String backup = region.backUp();
    fill();

    region.assertRestoresLatest("latest");
    calls.call("RestoreTableFromBackup", "{\"TargetTableName\":\"monday\"," + backup + "}");
    calls.awaitActive("monday");

    assertThat(calls.scan("monday")).isEqualTo(calls.scan("tab"));
    region.archive.isFull = false;
    region.awaitStatus("\"problem\":\"\"");
    assertThat(region.verify()).contains("\"findings\":[]");
  }

  @Test
  void deletionEndsOnceItsFinalBackupIsGivenUp() {
    fill();
    calls.call("DeleteTable", "{\"TableName\":\"tab\"}");
    calls.until("ListJobs", "{}", body -> body.contains("no space is left"));
    String backups = calls.call("ListBackups", "{\"BackupType\":\"SYSTEM\"}").body();

    calls.call("DeleteBackup", backups.replaceAll(".*(\"BackupArn\":\"[^\"]+\").*", "{$1}"));

    calls.until("ListTables", "{}", body -> !body.contains("\"tab\""));
    calls.createTable("tab");
    calls.sleep(5 * SECOND);
    assertThat(calls.call("ListBackups", "{\"BackupType\":\"ALL\"}").body())
        .doesNotContain("BackupArn");
  }
}

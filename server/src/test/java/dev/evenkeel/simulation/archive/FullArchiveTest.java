package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the ways out of a full archive.
@ExtendWith(Silence.class)
@Tag("extended")
class FullArchiveTest {
  private final ArchivedRegion region = new ArchivedRegion(1);
  private final Calls calls = region.calls;

  private void fill() {
    region.archive.isFull = true;
    region.awaitStatus("the archive is full");
    calls.sleep(SECOND);
  }

  @Test
  void restoresNeedNoSpace() {
    String backup = region.backUp();
    // The latest state includes the log entry of the backup.
    calls.sleep(5 * SECOND);
    fill();

    region.assertRestoresLatest("latest");
    calls.ok("RestoreTableFromBackup", "{\"TargetTableName\":\"monday\"," + backup + "}");
    calls.awaitActive("monday");

    assertThat(calls.items("monday")).isEqualTo(calls.items("tab"));
    region.archive.isFull = false;
    region.awaitStatus("\"problem\":\"\"");
    assertThat(region.verify()).contains("\"findings\":[]");
  }

  @Test
  void deletionEndsOnceItsFinalBackupIsGivenUp() {
    fill();
    calls.ok("DeleteTable", "{\"TableName\":\"tab\"}");
    calls.untilOk("ListJobs", "{}", "no space is left");
    String backups = calls.ok("ListBackups", "{\"BackupType\":\"SYSTEM\"}").body();

    calls.ok("DeleteBackup", backups.replaceAll(".*(\"BackupArn\":\"[^\"]+\").*", "{$1}"));

    calls.untilOk("ListTables", "{}", body -> !body.contains("\"tab\""));
    calls.create("tab");
    calls.sleep(5 * SECOND);
    assertThat(calls.ok("ListBackups", "{\"BackupType\":\"ALL\"}").body())
        .doesNotContain("BackupArn");
  }
}

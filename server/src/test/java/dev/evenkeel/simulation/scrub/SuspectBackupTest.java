package dev.evenkeel.simulation.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests what becomes of the backups of a table when scrub finds a wrong replica.
@ExtendWith(Silence.class)
@Tag("extended")
class SuspectBackupTest {
  private final ScrubbedRegion region = new ScrubbedRegion(3, Duration.ZERO);
  private final Calls calls = region.calls;
  private final long group = region.group("tab", null);

  private String backUp(String name) {
    String request = "{'TableName':'tab','BackupName':'%s'}".formatted(name);
    String arn = Calls.member(calls.ok("CreateBackup", request), "BackupArn");
    calls.untilOk("DescribeBackup", "{'BackupArn':'%s'}".formatted(arn), "AVAILABLE");
    return arn;
  }

  private List<String> statuses() {
    return Calls.members(calls.ok("ListBackups", "{}"), "BackupStatus");
  }

  @Test
  void aBackupFromTheWrongReplicaStaysMarkedAndRestoresOnlyOnRequest() throws IOException {
    backUp("verified");
    calls.sleep(2 * Calls.SECOND);
    region.scrub();
    ScrubbedRegion.set(region.leader(group), ScrubbedRegion.key(group, "item-1"), null);
    String arn = backUp("wrong");

    region.scrub();
    backUp("repaired");
    long audit = calls.ok("VerifyArchive", "{}").integer("request");
    calls.until("DescribeArchive", "{}", status -> status.integer("auditsUpTo") >= audit);

    assertThat(statuses()).containsExactly("AVAILABLE", "DAMAGED", "AVAILABLE");
    String restore = "{'BackupArn':'%s','TargetTableName':'copy'}".formatted(arn);
    assertThat(calls.once("RestoreTableFromBackup", restore).body())
        .contains("scrub found a wrong replica", "evenkeel restore from self tab=NEW --backup");
    String fromSelf = "{'Source':'self','Tables':{'tab':'copy'},'Backup':'%s'}";
    calls.sleep(5 * Calls.SECOND);
    assertThat(calls.once("RestoreFromSource", fromSelf.formatted("wrong")).body())
        .contains("scrub found a wrong replica");
    calls.ok("RestoreFromSource", fromSelf.formatted(arn));
    calls.awaitActive("copy");
    assertThat(calls.scan("copy")).hasSize(9);
  }

  @Test
  void aBackupFromARightReplicaStaysAvailable() throws IOException {
    ScrubbedRegion.set(
        region.followers(group).getFirst(), ScrubbedRegion.key(group, "item-1"), null);
    backUp("right");

    assertThat(ScrubbedRegion.findings(region.scrub())).isNotEmpty();

    assertThat(statuses()).containsExactly("AVAILABLE");
  }

  @Test
  void aRepairFromTheArchiveMarksTheBackupsOfAllReplicas() throws IOException {
    calls.sleep(5 * Calls.SECOND);
    region.scrub();
    region.setEverywhere(ScrubbedRegion.key(group, "item-1"), null);
    backUp("wrong");
    region.scrub();

    region.repair(group, "archive");

    assertThat(statuses()).containsExactly("DAMAGED");
  }
}

package dev.evenkeel.simulation.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a backup has all writes of a transaction or none.
@ExtendWith(Silence.class)
@Tag("extended")
class WholeBackupTest {
  private final RecoverableRegion region = new RecoverableRegion(1);
  private final Calls calls = region.calls;

  /// @param written the keys that were acknowledged before the request
  private record Taken(String arn, Set<String> written) {}

  private List<Taken> backUpDuringTransactions(int count) {
    region.startTransactions();
    List<Taken> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Set<String> written = Set.copyOf(region.written);
      ClientResponse created = calls.ok("CreateBackup", "{'TableName':'tab','BackupName':'busy'}");
      all.add(new Taken(Calls.member(created, "BackupArn"), written));
    }
    region.stopTransactions();
    return all;
  }

  private void assertWhole(List<Taken> backups) {
    for (Taken each : backups) {
      String copy = "copy" + backups.indexOf(each);
      calls.untilOk("DescribeBackup", "{'BackupArn':'%s'}".formatted(each.arn), "AVAILABLE");
      calls.ok(
          "RestoreTableFromBackup",
          "{'BackupArn':'%s','TargetTableName':'%s'}".formatted(each.arn, copy));
      calls.awaitActive(copy);
      Set<String> keys = calls.scan(copy);
      RecoverableRegion.assertWhole(keys);
      assertThat(keys).containsAll(each.written);
    }
  }

  @Test
  void backupsDuringTransactionsAreWhole() {
    // Each partition then applies its part of a transaction at another time.
    calls
        .region
        .nodes()
        .forEach(node -> calls.region.network().slow(node.number(), 40 * Calls.MILLI));

    assertWhole(backUpDuringTransactions(8));
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void backupsThatAreRebuiltFromTheArchiveAreWhole() {
    region.archive.rejected = "backups/";
    List<Taken> backups = backUpDuringTransactions(3);
    calls.sleep(2 * Calls.SECOND);
    calls.stopRegion();
    region.archive.rejected = null;
    calls.startRegion();

    assertWhole(backups);
  }

  @Test
  void commitTimesThatAreAheadOfTheClockDoNotStopABackup() {
    calls.region.clockError(RecoverableRegion.HOUR_MICROS);
    calls.sleep(3 * Calls.SECOND);
    region.put(4);
    calls.region.clockError(0);
    calls.sleep(3 * Calls.SECOND);

    assertWhole(backUpDuringTransactions(1));
  }
}

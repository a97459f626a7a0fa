package dev.evenkeel.simulation.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.TestSeed;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests a restore and the deletion of its backup, sent to two routers at about the same time.
@ExtendWith(Silence.class)
class BackupDeletionRaceTest {
  @Test
  void restoreEitherCompletesOrLeavesNoTable() {
    ZonedRegion region = new ZonedRegion(new Simulator(1), 3);
    ZonedNode restorer = region.addRouter();
    ZonedNode deleter = region.addRouter();
    Calls calls = new Calls(region);
    region.start();
    calls.await("all processes serve", region::serves);
    calls.create("source");

    Set<Boolean> outcomes = new HashSet<>();
    for (int delay = 0; delay < 24; delay++) {
      String arn =
          Calls.member(
              calls.ok("CreateBackup", "{'TableName':'source','BackupName':'raced'}"), "BackupArn");
      String backup = "{'BackupArn':'%s'}".formatted(arn);
      calls.until("DescribeBackup", backup, response -> response.body().contains("\"AVAILABLE\""));
      String copy = "copy-" + delay;
      ClientResponse[] restored = new ClientResponse[1];
      String restore = "{'BackupArn':'%s','TargetTableName':'%s'}".formatted(arn, copy);
      calls.simulator.after(
          10 * Calls.MILLI,
          "restore",
          () ->
              calls.send(
                  restorer, "RestoreTableFromBackup", restore, response -> restored[0] = response));
      calls.sleep(delay * Calls.MILLI);
      calls.once(deleter, "DeleteBackup", backup);
      calls.await("the restore responds", () -> restored[0] != null);

      outcomes.add(restored[0].isOk());
      if (restored[0].isOk()) {
        calls.awaitActive(copy);
      } else {
        assertThat(restored[0].error()).isEqualTo("BackupNotFoundException");
        calls.until(
            "DescribeTable",
            Calls.named(copy),
            response -> response.error().equals("ResourceNotFoundException"));
      }
    }
    // With other seeds, the restore may win every time.
    if (TestSeed.VALUE == 0) {
      assertThat(outcomes).as("each request wins at least once").containsOnly(true, false);
    }
  }
}

package dev.evenkeel.simulation.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that the store has everything that a checkpoint releases from the log.
@ExtendWith(Silence.class)
class ReleasedLogTest {
  @Test
  void itemsSurviveAPowerLossAfterTheirLogIsReleased() {
    Calls calls = Calls.start(1, 1, 1);
    calls.create("tab");
    // A new replica retains its log until the archiver has found that it is not needed.
    calls.sleep(2 * Calls.SECOND);
    for (int round = 0; round < 3; round++) {
      for (int i = 0; i < 100; i++) {
        calls.ok(
            "PutItem",
            "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%d\"},\"v\":{\"S\":\"%s\"}}}"
                .formatted(i % 4, (round + ":" + i).repeat(15_000)));
      }
      String items = calls.items("tab");

      calls.region.nodes().forEach(node -> node.losePower(CrashLoss.EVERYTHING, 0));
      calls.sleep(2 * Calls.SECOND);

      assertThat(calls.items("tab")).isEqualTo(items);
    }
  }
}

package dev.evenkeel.simulation.replication;

import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.workload.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Silence.class)
@Tag("extended")
class FailedOpeningTest {
  @Test
  void aReplicaThatCouldNotBeOpenedAtFirstIsOpenedLater() {
    OneGroup group = new OneGroup(30 * OneGroup.SECOND);
    group.start();
    group
        .region
        .nodes()
        .forEach(node -> node.machine().store().readFailures(node.number() == 3 ? 0.3 : 0));
    for (int i = 0; i < 10; i++) {
      group.calls.once("CreateTable", Session.creation("table" + i));
    }

    group.region.heal();

    group.calls.await(group.agreement::isQuiescent);
    group.agreement.check();
  }
}

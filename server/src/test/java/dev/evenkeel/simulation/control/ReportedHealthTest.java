package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a region is reported healthy only if it can lose any zone.
@ExtendWith(Silence.class)
@Tag("extended")
class ReportedHealthTest {
  private static Calls start(int nodes) {
    Calls calls = new Calls(ZonedRegion.growing(new Simulator(1), nodes, ZonedRegion.LOG));
    calls.region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    calls.startRegion();
    return calls;
  }

  @Test
  void routerReportsAStoppedNode() {
    Calls calls = start(3);
    Administration admin = new Administration(calls, calls.simulator.stream("admin"));
    ZonedNode router = calls.region.join("");
    calls.await("the router serves", calls.region::serves);
    admin.awaitHealthy();
    admin.anyNode().stop();
    calls.sleep(3 * Calls.SECOND);
    List<HealthVerdict> verdicts = new ArrayList<>();
    router.verdict(verdicts::add);
    calls.await("a verdict arrives", () -> !verdicts.isEmpty());
    assertThat(verdicts.getFirst().state())
        .as("the router's verdict")
        .isNotEqualTo(HealthVerdict.State.HEALTHY);
  }

  @Test
  void streamsOfSplitParentsOutliveTheFounder() {
    Calls calls = start(1);
    Witness witness = new Witness(calls);
    witness.create();
    new Operator(calls, witness).outgrowFounder();
    witness.check();
  }
}

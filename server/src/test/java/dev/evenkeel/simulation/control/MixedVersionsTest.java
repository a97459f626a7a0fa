package dev.evenkeel.simulation.control;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.FormatsAreGated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Upgrades the nodes one at a time, and rolls them back.
@ExtendWith(Silence.class)
@Tag("extended")
class MixedVersionsTest {
  private final ZonedRegion region = ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG);
  private final Calls calls = new Calls(region);
  private final Administration admin = new Administration(calls, calls.simulator.stream("admin"));

  @Test
  void usesOnlyTheFormatsOfTheOldestVersion() {
    region.nodes().forEach(node -> node.runVersion(Feature.OLDEST));
    new FormatsAreGated(region, Feature.OLDEST);
    calls.startRegion();
    Witness witness = new Witness(calls);
    witness.create();
    for (int version : new int[] {Feature.NEWEST, Feature.OLDEST}) {
      for (ZonedNode node : region.nodes()) {
        node.stop();
        calls.sleep(Calls.SECOND);
        node.runVersion(version);
        node.resume(false);
        calls.await("the node serves", node::serves);
        admin.awaitHealthy();
        witness.check();
      }
      witness.checkBackup();
    }
  }
}

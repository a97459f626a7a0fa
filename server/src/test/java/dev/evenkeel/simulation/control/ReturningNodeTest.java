package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests what an operator sees while a stopped node returns.
@ExtendWith(Silence.class)
class ReturningNodeTest {
  private final ZonedRegion region = ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG);
  private final Calls calls = new Calls(region);
  private final Administration admin = new Administration(calls, calls.simulator.stream("admin"));
  private final List<ZonedNode> nodes = List.copyOf(region.nodes());
  private final ZonedNode node = nodes.getLast();

  @BeforeEach
  void stopANode() {
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.start();
    calls.await("all processes serve", region::serves);
    admin.awaitHealthy();
    node.stop();
    calls.until("ListJobs", "{}", jobs -> jobs.body().contains("add a node"));
  }

  @Test
  void theClusterIsHealthyOnlyOnceTheNodeServes() throws InterruptedException {
    ClusterClient cluster =
        new ClusterClient(
            (_, _, _) -> calls.once(nodes.getFirst(), "DescribeHealth", "{}").json(), List.of(""));
    assertThat(cluster.reasonNotCaughtUp()).isEmpty();
    node.whenStarted(_ -> {});
    node.resume(false);
    calls.await("the database is open", node::serves);
    calls.sleep(3 * Calls.SECOND);

    assertThat(cluster.health().state()).isEqualTo("at risk");
    assertThat(cluster.reasonNotCaughtUp().orElseThrow()).startsWith("node 3");
    Objects.requireNonNull(node.machine().service()).announceServing();
    assertThat(cluster.reasonNotHealthy()).isEmpty();
  }

  @Test
  void itsJobDropsTheReasonForWaiting() {
    node.resume(false);

    assertThat(
            calls
                .until(
                    "ListJobs", "{}", jobs -> Calls.members(jobs, "state").equals(List.of("done")))
                .body())
        .doesNotContain("add a node");
  }
}

package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the permission to stop, and the readiness that paces rolling updates.
@ExtendWith(Silence.class)
class StopPermitsTest {
  private final ZonedRegion region = ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG);
  private final Calls calls = new Calls(region);
  private final Administration admin = new Administration(calls, calls.simulator.stream("admin"));
  private final List<ZonedNode> nodes = List.copyOf(region.nodes());

  @BeforeEach
  void start() {
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.start();
    awaitHealthy();
  }

  private void awaitHealthy() {
    calls.await("all processes serve", region::serves);
    admin.awaitHealthy();
  }

  private String reserve(int node, int seconds) {
    return Calls.member(
        calls.ok("ReserveStop", "{'Node':%d,'Seconds':%d}".formatted(node, seconds)), "message");
  }

  private boolean isReady(ZonedNode node) {
    Database database = Objects.requireNonNull(node.machine().service());
    List<Boolean> result = new ArrayList<>();
    node.machine().fork("probe", () -> result.add(database.updateReadiness().obstacle().isEmpty()));
    calls.await("the probe responds", () -> !result.isEmpty());
    return result.getFirst();
  }

  @Test
  void competingNodesStopOneAtATime() {
    List<ZonedNode> waiting = new ArrayList<>(nodes);
    while (!waiting.isEmpty()) {
      List<ZonedNode> granted = admin.competeToStop(waiting);
      assertThat(granted).hasSize(1);
      waiting.removeAll(granted);

      granted.getFirst().stop();
      assertThat(admin.competeToStop(waiting)).isEmpty();
      granted.getFirst().resume(waiting.size() == 1);
      awaitHealthy();
    }
  }

  @Test
  void aPermitOutlastsRestartsOfOtherNodesUntilItIsCancelled() {
    assertThat(reserve(3, 600)).isEqualTo("node 3 is safe to stop");
    for (ZonedNode node : nodes.subList(0, 2)) {
      node.stop();
      node.resume(false);
      awaitHealthy();
    }
    reserve(1, 0);

    assertThat(reserve(1, 600)).contains("node 3 has permission to stop");
    assertThat(calls.ok("DescribeSafeToStop", "{'Node':2}").body())
        .contains("node 3 has permission");
    reserve(3, 0);
    assertThat(reserve(1, 600)).isEqualTo("node 1 is safe to stop");
  }

  @Test
  void aPermitExpiresButNotByOneWrongClock() {
    reserve(1, 4);
    nodes.get(1).machine().jumpClock(1_200_000_000);
    assertThat(admin.competeToStop(nodes.subList(1, 3))).isEmpty();

    calls.sleep(5 * Calls.SECOND);
    assertThat(admin.competeToStop(nodes.subList(1, 3))).hasSize(1);
  }

  @Test
  void onlyTheNodeThatCatchesUpIsUnready() {
    assertThat(nodes).allMatch(this::isReady);
    ZonedNode replaced = nodes.getLast();
    replaced.stop();
    calls.sleep(2 * Calls.SECOND);
    assertThat(nodes.subList(0, 2)).allMatch(this::isReady);

    replaced.resume(true);
    calls.await("the node serves", replaced::serves);
    assertThat(nodes).map(this::isReady).containsExactly(true, true, false);

    awaitHealthy();
    assertThat(nodes).allMatch(this::isReady);
  }
}

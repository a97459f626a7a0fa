package dev.evenkeel.simulation.monitoring;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.http.Health;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a process reports ready exactly when writes through it succeed. Uses three nodes and
/// a router.
@ExtendWith(Silence.class)
class ReadinessTest {
  private final Calls calls = Calls.start(1, 3, 3, ZonedRegion::addRouter);
  private final ZonedRegion region = calls.region;
  private final List<ZonedNode> nodes = List.copyOf(region.nodes());

  ReadinessTest() {
    calls.create("tab");
  }

  private Health check(ZonedNode node) {
    Health[] result = new Health[1];
    node.machine()
        .fork(
            "readiness",
            () ->
                Objects.requireNonNull(node.machine().service())
                    .readiness()
                    .check(health -> result[0] = health));
    calls.await(() -> result[0] != null);
    return result[0];
  }

  private void assertReady(Boolean... expected) {
    // A process may first try a relay that is itself cut off, which costs a handshake timeout.
    calls.sleep(10 * SECOND);
    assertThat(nodes.stream().map(node -> check(node).ready())).containsExactly(expected);
    String put = "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"a\"}}}";
    assertThat(nodes.stream().map(node -> calls.once(node, "PutItem", put).isOk()))
        .as("writes")
        .containsExactly(expected);
  }

  @Test
  void anIsolatedNodeIsNotReadyUntilItIsBack() {
    assertReady(true, true, true, true);
    region.network().isolate(1);
    assertReady(false, true, true, true);
    region.network().heal();
    assertReady(true, true, true, true);
  }

  @Test
  void aProcessStaysReadyWhileItsLatencyVaries() {
    ZonedNode router = nodes.getLast();
    delayLinksOfRouter(450 * MILLI);
    calls.sleep(10 * SECOND);
    check(router);
    for (int round = 0; round < 3; round++) {
      for (long delay : List.of(300 * MILLI, 450 * MILLI)) {
        delayLinksOfRouter(delay);
        calls.sleep(2 * SECOND);
        assertThat(check(router)).as("round %d with %d ns", round, delay).isEqualTo(Health.READY);
      }
    }

    region.network().isolate(router.number());
    calls.sleep(2 * SECOND);
    check(router);
    calls.sleep(6 * SECOND);
    assertThat(check(router).ready()).as("ready after a failed check").isFalse();
  }

  private void delayLinksOfRouter(long nanos) {
    for (int node = 1; node <= 3; node++) {
      region.network().wire(4, node).delay(nanos, nanos);
      region.network().wire(node, 4).delay(nanos, nanos);
    }
  }

  @Test
  void noProcessIsReadyWithoutAQuorum() {
    region.network().isolate(1);
    region.network().isolate(2);
    assertReady(false, false, false, false);
  }

  @Test
  void requestsForUnknownTablesDoNotQueueBehindEachOtherWithoutAQuorum() {
    region.network().isolate(1);
    region.network().isolate(2);
    calls.sleep(SECOND);
    int[] responses = new int[1];
    for (int i = 0; i < 20; i++) {
      region.call(nodes.get(2), "Scan", "{\"TableName\":\"unknown\"}", _ -> responses[0]++);
    }

    calls.sleep(25 * SECOND);

    assertThat(responses[0]).isEqualTo(20);
  }

  @Test
  void aRouterThatReachesOneNodeIsReady() {
    for (int node = 1; node <= 2; node++) {
      region.network().wire(4, node).cut(true);
      region.network().wire(node, 4).cut(true);
    }
    assertReady(true, true, true, true);
  }

  @Test
  void noProcessIsReadyWhenMostDisksAreFull() {
    nodes.get(0).machine().disk().fillUpTo(0);
    nodes.get(1).machine().disk().fillUpTo(0);
    assertReady(false, false, false, false);
    assertThat(check(nodes.getLast()).details().get("reason")).contains("full");
  }
}

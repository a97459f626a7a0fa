package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that no write fails while a node shuts down, even if its router hears of it late.
@ExtendWith(Silence.class)
class GracefulStopTest {
  private static final int WRITES = 600;

  /// Open client connections keep a node running after it has transferred its leadership.
  @Test
  void writesDoNotStallWhileAStoppingNodeDrainsItsClients() {
    ZonedRegion region = new ZonedRegion(new Simulator(1), 3);
    List<ZonedNode> nodes = List.copyOf(region.nodes());
    Calls calls = new Calls(region);
    region.partitions(6);
    region.storage(StorageOptions.DEFAULT);
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.start();
    calls.await("all processes serve", region::serves);
    calls.create("table");
    calls.sleep(25 * SECOND);

    Database stopping = Objects.requireNonNull(nodes.getLast().machine().service());
    nodes.getLast().machine().fork("drain", () -> assertDoesNotThrow(stopping::drainLeadership));
    for (int i = 0; i < 150; i++) {
      long sent = calls.simulator.nowNanos();
      String put = "{'TableName':'table','Item':{'p':{'S':'%d'}}}".formatted(i);
      assertThat(calls.once(nodes.getFirst(), "PutItem", put).isOk()).isTrue();
      assertThat((calls.simulator.nowNanos() - sent) / MILLI).isLessThan(150);
      calls.sleep(20 * MILLI);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void writesFromALaggingRouterSucceed(int number) {
    Simulator simulator = new Simulator(number);
    ZonedRegion region = new ZonedRegion(simulator, 3);
    ZonedNode node = List.copyOf(region.nodes()).get(number - 1);
    ZonedNode router = region.addRouter();
    Calls calls = new Calls(region);
    region.partitions(24);
    region.start();
    calls.await("all processes serve", region::serves);
    calls.create("table");
    region.network().wire(router.number(), node.number()).delay(20 * MILLI, 20 * MILLI);
    region.network().wire(node.number(), router.number()).delay(20 * MILLI, 20 * MILLI);
    calls.sleep(5 * SECOND);

    List<ClientResponse> responses = new ArrayList<>();
    for (int i = 0; i < WRITES; i++) {
      if (i == WRITES / 3) {
        node.restartGracefully(10 * SECOND);
      }
      String put = "{'TableName':'table','Item':{'p':{'S':'%d'}}}".formatted(i);
      calls.send(router, "PutItem", put, responses::add);
      calls.sleep(MILLI);
    }
    calls.await("all writes end", () -> responses.size() == WRITES);

    assertThat(node.serves()).isFalse();
    assertThat(responses.stream().filter(each -> !each.isOk()).map(ClientResponse::body)).isEmpty();
  }
}

package dev.evenkeel.simulation.campaign;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that no write fails while a node shuts down, even if its router hears of it late.
@ExtendWith(Silence.class)
class GracefulStopTest {
  private static final int WRITES = 600;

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
    calls.create("table", "");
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

package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Silence.class)
class BatchOutcomeTest {
  /// Pauses the leader of some partitions at each stage of a batch.
  @Test
  void anUnprocessedItemIsNeverWritten() {
    ZonedRegion region = ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG);
    region.partitions(6);
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    Calls calls = new Calls(region);
    calls.startRegion();
    List<ZonedNode> nodes = List.copyOf(region.nodes());
    List<ClientResponse> responses = new ArrayList<>();
    List<String> puts =
        IntStream.range(0, 25)
            .mapToObj("{'PutRequest':{'Item':{'p':{'S':'%d'}}}}"::formatted)
            .toList();
    for (int micros = 200; micros < 3_000; micros += micros / 2) {
      calls.create("tab");
      calls.until(
          nodes::getFirst,
          "Scan",
          "{'TableName':'tab','ConsistentRead':true}",
          ClientResponse::isOk);
      calls.send(
          nodes.getFirst(),
          "BatchWriteItem",
          "{'RequestItems':{'tab':%s}}".formatted(puts),
          responses::add);
      calls.sleep(micros * 1_000L);
      nodes.getLast().machine().pause(12 * SECOND);
      calls.sleep(16 * SECOND);

      Set<String> written = calls.scan("tab");
      assertThat(responses.getLast().strings("p"))
          .as("unprocessed items")
          .noneMatch(written::contains);
      calls.delete("tab");
    }
    assertThat(responses).anyMatch(ClientResponse::isUnknown);
  }
}

package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node that has missed many large writes takes part in elections over narrow links. The protocol
/// runs with its production timeouts.
@ExtendWith(Silence.class)
@Tag("extended")
class LaggingCandidateTest {
  private static final int PARTITIONS = 4;
  private static final int ITEMS = 100;
  private static final String PUT =
      """
      {"TableName":"large","Item":{"p":{"S":"%d"},"text":{"S":"%s"}}}\
      """;

  private final Calls calls =
      Calls.start(
          1,
          3,
          PARTITIONS,
          region -> region.storage(new StorageOptions(Duration.ofMinutes(1), 100)));
  private final ZonedRegion region = calls.region;
  private final List<ZonedNode> nodes = List.copyOf(region.nodes());

  /// Without node 1, node 3 must receive 20 MB before it can vote.
  @ParameterizedTest
  @CsvSource({"300000, true", "1000000, false"})
  void writesResume(long bytesPerSecond, boolean isFirstNodeBack) {
    calls.create("large");
    nodes.get(2).stop();
    for (int i = 0; i < ITEMS; i++) {
      calls.ok("PutItem", PUT.formatted(i, "x".repeat(200_000)));
    }
    nodes.get(0).stop();
    nodes.get(1).stop();
    for (int from = 1; from <= nodes.size(); from++) {
      for (int to = 1; to <= nodes.size(); to++) {
        region.network().wire(from, to).bandwidth(bytesPerSecond);
      }
    }
    nodes.subList(isFirstNodeBack ? 0 : 1, nodes.size()).forEach(node -> node.resume(false));

    calls.sleep(100 * SECOND);

    for (int i = 0; i < 5 * PARTITIONS; i++) {
      assertThat(calls.once(nodes.get(1), "PutItem", PUT.formatted(i, "y")))
          .matches(ClientResponse::isOk);
    }
  }
}

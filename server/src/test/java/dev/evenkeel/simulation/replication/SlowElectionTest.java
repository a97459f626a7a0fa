package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.Wire;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.World;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A group elects a leader even if its open entries take longer to transfer than a campaign
/// normally lasts. The protocol runs with its production timeouts.
@ExtendWith(Silence.class)
@Tag("extended")
class SlowElectionTest {
  private static final long BYTES_PER_SECOND = 100_000;
  private static final int ITEMS = 5;

  /// Each large message takes longer than a connection may be silent.
  @Test
  void lastWriteIsReadableAfterAPowerFailure() {
    Calls calls = restartOnNarrowLinks(1);
    calls.sleep(60 * SECOND);
    requireItems(calls);
  }

  /// Only with some seeds does the election depend on the lost chunk.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aLostChunkOfAPromiseIsSoonReplaced(int seed) {
    Calls calls = restartOnNarrowLinks(seed);
    calls.sleep(6 * SECOND);
    calls.region.network().everyWire(wire -> wire.breaks(1));
    calls.sleep(SECOND / 2);
    calls.region.network().everyWire(Wire::heal);
    calls.sleep(5 * SECOND);
    requireItems(calls);
  }

  private static Calls restartOnNarrowLinks(int seed) {
    ZonedRegion region = new ZonedRegion(new Simulator(seed), 3, World.LOG, new Telemetry());
    Calls calls =
        Calls.start(region, 1, _ -> region.storage(new StorageOptions(Duration.ofMinutes(1), 100)));
    List<ZonedNode> nodes = List.copyOf(region.nodes());
    calls.create("large");
    String puts = IntStream.range(0, ITEMS).mapToObj(SlowElectionTest::put).collect(joining(","));
    calls.ok("BatchWriteItem", "{\"RequestItems\":{\"large\":[" + puts + "]}}");
    nodes.forEach(ZonedNode::stop);
    region.network().everyWire(wire -> wire.fairBandwidth(BYTES_PER_SECOND));
    nodes.forEach(node -> node.resume(false));
    return calls;
  }

  private static void requireItems(Calls calls) {
    for (int i = 0; i < ITEMS; i++) {
      assertThat(calls.once("GetItem", get(i)).string("p")).isEqualTo("" + i);
    }
  }

  private static String put(int key) {
    return """
    {"PutRequest":{"Item":{"p":{"S":"%d"},"text":{"S":"%s"}}}}
    """
        .formatted(key, "x".repeat(390_000));
  }

  private static String get(int key) {
    return """
    {"TableName":"large","Key":{"p":{"S":"%d"}},"ConsistentRead":true,"ProjectionExpression":"p"}
    """
        .formatted(key);
  }
}

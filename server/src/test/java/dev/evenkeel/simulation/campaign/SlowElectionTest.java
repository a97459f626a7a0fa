package dev.evenkeel.simulation.campaign;

import static dev.evenkeel.simulation.campaign.RegionCalls.SECOND;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.Wire;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.global.World;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A group elects a leader even if its open entries take longer to transfer than a campaign
/// normally lasts. The protocol runs with its production timeouts.
@ExtendWith(Silence.class)
@Tag("extended")
class SlowElectionTest {
  private static final long BYTES_PER_SECOND = 100_000;
  private static final int ITEMS = 5;

  private final RegionCalls calls =
      RegionCalls.start(
          new ZonedRegion(new Simulator(1), 3, World.LOG, new Telemetry()),
          1,
          region -> region.storage(new StorageOptions(Duration.ofMinutes(1), 100)));
  private final ZonedRegion region = calls.region();
  private final List<ZonedNode> nodes = List.copyOf(region.nodes());

  /// Each large message takes longer than a connection may be silent.
  @Test
  void lastWriteIsReadableAfterAPowerFailure() {
    restartOnNarrowLinks();
    calls.sleep(60 * SECOND);
    requireItems();
  }

  @Test
  void aLostChunkOfAPromiseIsSoonReplaced() {
    restartOnNarrowLinks();
    calls.sleep(6 * SECOND);
    region.network().everyWire(wire -> wire.breaks(1));
    calls.sleep(SECOND / 2);
    region.network().everyWire(Wire::heal);
    calls.sleep(5 * SECOND);
    requireItems();
  }

  private void restartOnNarrowLinks() {
    calls.createTable("large");
    String puts = IntStream.range(0, ITEMS).mapToObj(SlowElectionTest::put).collect(joining(","));
    calls.call("BatchWriteItem", "{\"RequestItems\":{\"large\":[" + puts + "]}}");
    nodes.forEach(ZonedNode::stop);
    region.network().everyWire(wire -> wire.fairBandwidth(BYTES_PER_SECOND));
    nodes.forEach(node -> node.resume(false));
  }

  private void requireItems() {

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

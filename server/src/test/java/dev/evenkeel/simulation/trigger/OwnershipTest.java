package dev.evenkeel.simulation.trigger;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;
import static dev.evenkeel.simulation.trigger.TriggeredTable.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.simulation.RegionCopy;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedFunctions;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the order of records while shards change hands, and that copies of a cluster are silent.
@ExtendWith(Silence.class)
class OwnershipTest {
  private static final int KEYS = 12;

  private final TriggeredTable table = new TriggeredTable(2, 3);
  private final List<ZonedNode> nodes = List.copyOf(table.region.nodes());
  private final Map<String, List<Integer>> written = new TreeMap<>();
  private final Map<String, List<Integer>> finished = new TreeMap<>();
  private int writes;

  /// Records are noted when the call ends, so calls that overlap show as a wrong order.
  private void handleSlowly(long millis) {
    RandomGenerator random = table.calls.simulator.stream("durations");
    table.handler =
        call -> {
          call.tasks().pause(Duration.ofMillis(random.nextLong(millis)));
          call.records()
              .forEach(it -> add(finished, it.attribute("p"), Integer.parseInt(it.attribute("v"))));
          return OK;
        };
  }

  private static void add(Map<String, List<Integer>> values, String key, int value) {
    values.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      String key = "key" + writes % KEYS;
      table.put(key, Integer.toString(writes));
      add(written, key, writes++);
      table.calls.sleep(20 * MILLI);
    }
  }

  private Map<String, List<Integer>> withoutRepeats() {
    Map<String, List<Integer>> first = new TreeMap<>();
    finished.forEach((key, values) -> first.put(key, values.stream().distinct().toList()));
    return first;
  }

  private void awaitAll() {
    table.calls.await(
        "every record arrives",
        () -> finished.values().stream().flatMap(List::stream).distinct().count() == writes);
  }

  private void split(String at) {
    table.calls.ok("SplitPartition", "{'TableName':'orders','At':'%s'}".formatted(at));
  }

  /// A checkpoint is one position, so only parallel lanes can be ahead of it when a worker stops.
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void splitsAndTransfersKeepTheOrder(int lanes) {
    handleSlowly(2_000);
    table.map("audit", "LATEST", ",'BatchSize':4,'ParallelizationFactor':" + lanes);
    for (String at : List.of("2000", "c000", "1000", "7000")) {
      write(30);
      split(at);
      for (ZonedNode node : nodes) {
        Objects.requireNonNull(node.storage()).peers().avoidLeadership(Duration.ofMillis(500));
        write(15);
      }
    }
    awaitAll();

    assertThat(lanes == 1 ? finished : withoutRepeats()).isEqualTo(written);
    assertThat(table.received.stream().map(SimulatedFunctions.Call::node)).contains(1, 2, 3);
    assertThat(table.region.telemetry().probes().counts()).containsKey("trigger.claim-awaited");
    assertThat(table.awaitStatus("\"lagMillis\":0").body()).doesNotContain("lastError");
  }

  @Test
  void crashesLoseNothingAndKeepTheOrderOfFirstDeliveries() {
    handleSlowly(300);
    table.map("audit", "LATEST", ",'BatchSize':5");
    for (ZonedNode node : nodes) {
      write(30);
      split(node.number() + "000");
      node.stop();
      write(30);
      node.resume(false);
      table.calls.await("the node is back", table.region::serves);
    }
    nodes.forEach(node -> node.machine().crash());
    awaitAll();

    assertThat(withoutRepeats()).isEqualTo(written);
  }

  @Test
  void aCloneHasItsTriggersDisabledUntilTheOperatorEnablesThem() {
    String uuid = table.map("audit", "LATEST", "");
    table.calls.sleep(15 * SECOND);
    table.calls.stopRegion();
    ZonedRegion clone = table.region.namesake();
    List<String> received = new ArrayList<>();
    clone
        .functions()
        .define(
            "audit",
            call -> {
              received.add(TriggeredTable.letters(call));
              return OK;
            });
    Calls calls = new Calls(clone);
    new RegionCopy(table.region).forkIn(calls, ForkNotice.Way.CLONE);
    calls.ok("PutItem", "{'TableName':'orders','Item':{'p':{'S':'a'},'v':{'S':'a'}}}");
    calls.until("ListAlarms", "{}", alarms -> alarms.body().contains("disabled automatically"));
    assertThat(received).isEmpty();

    calls.ok("Lambda.UpdateEventSourceMapping", "{'UUID':'%s','Enabled':true}".formatted(uuid));
    calls.sleep(15 * SECOND);
    assertThat(received).containsExactly("a");

    table.calls.startRegion();
    table.putAll("b");
    table.expectBatches("b");
  }

  @Test
  void movingOneDirectoryAtATimeDisablesNothing() {
    table.map("audit", "LATEST", "");
    table.calls.sleep(15 * SECOND);
    for (ZonedNode node : nodes) {
      node.stop();
      node.moveDirectory();
      node.resume(false);
      table.calls.await("the node is back", table.region::serves);
      table.calls.sleep(3 * SECOND);
    }
    table.putAll("a");

    table.expectBatches("a");
  }
}

package dev.evenkeel.simulation.trigger;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedFunctions;
import dev.evenkeel.simulation.SimulatedKinesis;
import dev.evenkeel.simulation.control.Calls;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that the failing deliveries of other tables, whose backlog exceeds the memory of all
/// triggers, do not delay a healthy trigger.
@ExtendWith(Silence.class)
@Tag("extended")
class FailingNeighboursTest {
  private static final int TABLES = 6;
  private static final int ITEMS = 8;
  private static final String LARGE = "x".repeat(30_000);

  private final TriggeredTable healthy =
      new TriggeredTable(1, 1, region -> region.simulator().heapBytes(64L << 20));
  private final Calls calls = healthy.calls;
  private final Set<String> delivered = new TreeSet<>();
  private boolean isFailing = true;

  enum Failure {
    KINESIS_REJECTS,
    FUNCTION_FAILS,
    FUNCTION_HANGS
  }

  private FunctionTransport.Result handle(SimulatedFunctions.Call call, Failure failure)
      throws InterruptedException {
    if (!isFailing) {
      call.records().forEach(record -> delivered.add(record.text("eventID")));
      return TriggeredTable.OK;
    }
    if (failure == Failure.FUNCTION_HANGS) {
      call.tasks().pause(SimulatedFunctions.TIMEOUT);
    }
    return TriggeredTable.ERROR;
  }

  private void addNeighbour(String name, Failure failure) {
    calls.create(
        name, ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}");
    if (failure == Failure.KINESIS_REJECTS) {
      calls.ok(
          "EnableKinesisStreamingDestination",
          "{'TableName':'%s','StreamArn':'%s'}".formatted(name, SimulatedKinesis.ARN));
      calls.untilOk("DescribeKinesisStreamingDestination", Calls.named(name), "\"ACTIVE\"");
    } else {
      calls.ok(
          "Lambda.CreateEventSourceMapping",
          "{'FunctionName':'other','EventSourceArn':'%s','StartingPosition':'TRIM_HORIZON'}"
              .formatted(
                  Calls.member(calls.ok("DescribeTable", Calls.named(name)), "LatestStreamArn")));
    }
    for (int i = 0; i < ITEMS; i++) {
      calls.ok(
          "PutItem",
          "{'TableName':'%s','Item':{'p':{'S':'%d'},'v':{'S':'%s'}}}".formatted(name, i, LARGE));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aHealthyTriggerGetsItsRecordsAtOnce(Failure failure) {
    SimulatedKinesis kinesis = healthy.region.functions().kinesis;
    kinesis.throttles = () -> isFailing;
    kinesis.consumer = record -> delivered.add(String.valueOf(record.get("eventID")));
    healthy.region.functions().define("other", call -> handle(call, failure));
    healthy.map("audit", "TRIM_HORIZON", "");
    for (int i = 0; i < TABLES; i++) {
      addNeighbour("neighbour" + i, failure);
    }
    calls.sleep(failure == Failure.FUNCTION_HANGS ? 100 * SECOND : SECOND);
    // After a restart, every neighbour reads its whole backlog at once.
    calls.stopRegion();
    calls.startRegion();
    calls.sleep(15 * SECOND);

    for (String value : new String[] {"a", LARGE, LARGE.repeat(4)}) {
      healthy.put("key", value);
      calls.sleep(2 * SECOND);
      assertThat(healthy.batches()).map(String::length).containsExactly(value.length());
      healthy.received.clear();
    }

    isFailing = false;
    calls.await("the neighbours catch up", () -> delivered.size() == TABLES * ITEMS);
    calls.sleep(SECOND);
    assertThat(healthy.region.machines())
        .allMatch(machine -> machine.memory().heap().triggers().reservedBytes() == 0);
  }
}

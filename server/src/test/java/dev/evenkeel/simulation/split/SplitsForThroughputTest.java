package dev.evenkeel.simulation.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests splits that are not caused by direct client load: those for raised warm throughput and for
/// index propagation.
@ExtendWith(Silence.class)
@Tag("extended")
class SplitsForThroughputTest {
  private final Calls calls = Calls.start(1, 3, 1, region -> region.capacity(CapacityMode.ENFORCE));

  private int partitions(String more) {
    return calls
            .ok("ListPartitions", "{\"TableName\":\"tab\"" + more + "}")
            .body()
            .split("\"from\"", -1)
            .length
        - 1;
  }

  @Test
  void raisingWarmThroughputSplitsInAdvance() {
    calls.create("tab");
    calls.sleep(5 * Calls.SECOND);
    assertThat(partitions("")).isEqualTo(1);

    calls.ok(
        "UpdateTable", "{\"TableName\":\"tab\",\"WarmThroughput\":{\"WriteUnitsPerSecond\":8000}}");
    calls.sleep(20 * Calls.SECOND);

    assertThat(partitions("")).isEqualTo(8);
  }

  @Test
  void anIndexIsSplitForTheWritesOfItsTable() {
    calls.ok(
        "CreateTable",
        """
        {"TableName":"tab","BillingMode":"PAY_PER_REQUEST",
         "AttributeDefinitions":[{"AttributeName":"p","AttributeType":"N"}],
         "KeySchema":[{"AttributeName":"p","KeyType":"HASH"}],
         "GlobalSecondaryIndexes":[{"IndexName":"again","Projection":{"ProjectionType":"ALL"},
           "KeySchema":[{"AttributeName":"p","KeyType":"HASH"}]}]}
        """);
    calls.awaitActive("tab");

    for (int i = 0; i < 1_500; i++) {
      calls.region.call(
          "PutItem",
          "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"N\":\"%d\"},\"v\":{\"S\":\"%s\"}}}"
              .formatted(i, "x".repeat(9_000)),
          _ -> {});
      calls.sleep(Calls.SECOND / 100);
    }

    assertThat(partitions(",\"IndexName\":\"again\"")).isEqualTo(2);
  }
}

package dev.evenkeel.simulation.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.workload.Session;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that an overloaded partition is split automatically, in a three-node cluster that divides
/// the table's throughput among its routers.
@ExtendWith(Silence.class)
@Tag("extended")
class BusyPartitionTest {
  private static final int WRITES_PER_SECOND = 1_500;
  private static final int CUSTOMERS = 997;

  private final OneGroup group = new OneGroup(60 * OneGroup.SECOND);
  private int written;
  private int accepted;
  private int throttled;

  /// Writes for the given time and returns the fraction of writes that were throttled.
  private double write(int seconds) {
    accepted = 0;
    throttled = 0;
    for (int i = 0; i < seconds * WRITES_PER_SECOND; i++) {
      String item =
          "{\"TableName\":\"%s\",\"Item\":{\"pk\":{\"S\":\"%d\"},\"sk\":{\"S\":\"s\"}}}"
              .formatted(Session.TABLE, written++ % CUSTOMERS);
      group.region.call(
          "PutItem",
          item,
          response -> {
            accepted += response.isOk() ? 1 : 0;
            throttled += response.error().equals("ThrottlingException") ? 1 : 0;
          });
      group.calls.sleep(OneGroup.SECOND / WRITES_PER_SECOND);
    }
    return (double) throttled / (accepted + throttled);
  }

  /// Returns the partitions' lower bounds, as hexadecimal stored keys.
  private List<String> bounds() {
    String listed =
        group
            .calls
            .once("ListPartitions", "{\"TableName\":\"%s\"}".formatted(Session.TABLE))
            .body();
    return Pattern.compile("\"from\":\"([0-9a-f]+)\"")
        .matcher(listed)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  @Test
  void partitionBeyondItsLimitIsRelievedWithinHalfMinute() {
    group.region.capacity(CapacityMode.ENFORCE);
    group.start();

    double first = write(4);
    write(14);
    double then = write(2);

    assertThat(first).as("throttled at first").isBetween(0.01, 0.35);
    assertThat(then).as("throttled in the end").isZero();
    assertThat(accepted).as("accepted writes").isGreaterThan(WRITES_PER_SECOND);
    assertThat(bounds())
        .as("a table with local indexes is split by hash")
        .isNotEmpty()
        .allMatch(from -> from.length() == 2 * StoredKeys.HASH_BYTES);
  }
}

package dev.evenkeel.cluster.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/// Tests partition throughput limits and splitting for load, in virtual time.
final class PartitionLimiterTest {
  private static final int STEPS_PER_SECOND = 100;
  private static final int CUSTOMERS = 10_000;
  private static final long SEED = 7;

  private final PartitionedTable table = new PartitionedTable(7, 1);
  private final Random random = new Random(SEED);
  private long now;

  /// @param perSecond write units per second
  /// @return the fraction of writes that was admitted
  private double write(int perSecond, int seconds, IntSupplier customers) {
    int admitted = 0;
    for (int step = 0; step < seconds * STEPS_PER_SECOND; step++) {
      now += RouterFleet.STEP;
      table.poll(now);
      for (int i = 0; i < perSecond / STEPS_PER_SECOND; i++) {
        admitted += table.write(table.key(customers.getAsInt())) ? 1 : 0;
      }
    }
    return (double) admitted / perSecond / seconds;
  }

  @Test
  void partitionAtTwiceItsLimitIsRelievedWithinHalfMinute() {
    double first = write(2_000, 5, () -> random.nextInt(CUSTOMERS));
    write(2_000, 25, () -> random.nextInt(CUSTOMERS));
    double then = write(2_000, 10, () -> random.nextInt(CUSTOMERS));

    assertThat(first).isBetween(0.5, 0.65);
    assertThat(then).isGreaterThan(0.999);
    assertThat(table.partitions()).isBetween(3, 6);
  }

  @Test
  void oneHotItemStaysAtTheLimitWithoutFurtherSplits() {
    double admitted = write(2_000, 60, () -> 1);

    assertThat(admitted).isBetween(0.49, 0.52);
    assertThat(table.partitions())
        .as("one split makes the hot item the first key of a partition")
        .isEqualTo(2);
  }

  @Test
  void hotItemIsIsolatedInItsOwnPartition() {
    write(2_000, 60, () -> random.nextBoolean() ? 1 : random.nextInt(CUSTOMERS));

    double others = write(1_000, 10, () -> 2 + random.nextInt(CUSTOMERS));

    assertThat(others).isGreaterThan(0.999);
  }
}

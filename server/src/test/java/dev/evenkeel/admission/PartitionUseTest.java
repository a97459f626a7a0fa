package dev.evenkeel.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/// Tests partition throughput limits and splitting for load, in virtual time.
final class PartitionUseTest {
  private static final int STEPS_A_SECOND = 100;
  private static final int CUSTOMERS = 10_000;
  private static final long SEED = 7;

  private final DividedTable table = new DividedTable(7, 1);
  private final Random random = new Random(SEED);
  private long now;

  /// @param perSecond write units per second
  /// @return the fraction of writes that was admitted
  private double write(int perSecond, int seconds, IntSupplier customers) {
    int taken = 0;
    for (int step = 0; step < seconds * STEPS_A_SECOND; step++) {
      now += RouterFleet.STEP;
      table.look(now);
      for (int i = 0; i < perSecond / STEPS_A_SECOND; i++) {
        taken += table.write(table.key(customers.getAsInt())) ? 1 : 0;
      }
    }
    return (double) taken / perSecond / seconds;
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
    double taken = write(2_000, 60, () -> 1);

    assertThat(taken).isBetween(0.49, 0.52);
    assertThat(table.partitions()).as("it becomes the first of its own").isEqualTo(2);
  }

  @Test
  void hotItemComesToBeAlone() {
    write(2_000, 60, () -> random.nextBoolean() ? 1 : random.nextInt(CUSTOMERS));

    double others = write(1_000, 10, () -> 2 + random.nextInt(CUSTOMERS));

    assertThat(others).isGreaterThan(0.999);
  }
}

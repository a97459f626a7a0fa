package dev.evenkeel.cluster.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/// Simulates a node that serves ten tables and can process 10,000 half units per second, in virtual
/// time.
final class LoadShedderTest {
  private static final int TABLES = 10;
  private static final int CAPACITY_PER_SECOND = 10_000;
  private static final int STEPS_PER_SECOND = 100;

  /// The queue length in half units at which the node is overloaded: 20 ms of work.
  private static final double WAITING_MAX = CAPACITY_PER_SECOND / 50.0;

  /// A monotonic clock may start at any value.
  private long now = Long.MIN_VALUE / 2;

  private double waiting;
  private double peakWaiting;

  private long deleted = -1;
  private long internal = -1;

  private final LoadShedder shedder =
      new LoadShedder(
          () -> now,
          () -> waiting / WAITING_MAX,
          table -> table == deleted,
          table -> table == internal);
  private final long[] requested = new long[TABLES];
  private final long[] served = new long[TABLES];

  /// @param perSecond the request rate of each table
  private void run(int seconds, int[] perSecond) {
    for (int step = 0; step < seconds * STEPS_PER_SECOND; step++) {
      now += RouterFleet.STEP;
      for (int table = 0; table < TABLES; table++) {
        for (int i = 0; i < perSecond[table] / STEPS_PER_SECOND; i++) {
          LoadShedder.Tenant tenant = shedder.tenant(table + 1);
          requested[table]++;
          if (shedder.serves(tenant)) {
            tenant.consumed.increment();
            served[table]++;
            waiting++;
          }
        }
      }
      waiting = Math.max(0, waiting - (double) CAPACITY_PER_SECOND / STEPS_PER_SECOND);
      peakWaiting = Math.max(peakWaiting, waiting);
    }
  }

  private double share(int table) {
    return (double) served[table] / requested[table];
  }

  @Test
  void neighboursOfNoisyTableAreNotThrottled() {
    int[] perSecond = new int[TABLES];
    Arrays.fill(perSecond, 800);
    perSecond[3] = 10 * CAPACITY_PER_SECOND / TABLES;

    run(60, perSecond);

    for (int table = 0; table < TABLES; table++) {
      if (table != 3) {
        assertThat(share(table)).as("table " + table).isGreaterThan(0.95);
      }
    }
    assertThat(share(3)).isBetween(0.2, 0.3);
    assertThat(peakWaiting / CAPACITY_PER_SECOND).as("seconds waited").isLessThan(1);
  }

  @Test
  void rejectsNothingBelowCapacity() {
    int[] perSecond = new int[TABLES];
    perSecond[0] = 5_000;
    perSecond[1] = 4_000;

    run(10, perSecond);

    assertThat(share(0)).isEqualTo(1);
    assertThat(share(1)).isEqualTo(1);
  }

  @Test
  void soleTableIsNeverThrottledEvenBesideACanary() {
    int[] perSecond = new int[TABLES];
    internal = 2;
    perSecond[1] = 100;
    perSecond[0] = 2 * CAPACITY_PER_SECOND;

    run(10, perSecond);

    assertThat(share(0)).isEqualTo(1);
  }

  @Test
  void aNeighbourIsProtectedHoweverLittleItUses() {
    int[] perSecond = new int[TABLES];
    perSecond[0] = 2 * CAPACITY_PER_SECOND;

    for (int second = 0; second < 20; second++) {
      shedder.tenant(2).consumed.increment();
      run(1, perSecond);
    }

    assertThat(share(0)).isLessThan(0.6);
    assertThat(peakWaiting / CAPACITY_PER_SECOND).as("seconds waited").isLessThan(1);
  }

  @Test
  void writesThatNeverCompleteAreShedWhereTheyEnter() {
    NodeLimits limits = new NodeLimits(() -> now, () -> 2);
    int forwarded = 0;
    for (int step = 0; step < 10 * STEPS_PER_SECOND; step++) {
      now += RouterFleet.STEP;
      limits.poll();
      assertThat(limits.forwards(2)).isTrue();
      limits.forwarded(2, 1);
      if (limits.forwards(1)) {
        limits.forwarded(1, 50);
        forwarded++;
      }
    }

    assertThat(forwarded).isLessThan(2 * STEPS_PER_SECOND);
  }

  @Test
  void aShortStallThrottlesNothing() {
    int[] perSecond = new int[TABLES];
    perSecond[0] = 1_000;
    perSecond[1] = 500;
    run(1, perSecond);

    waiting = 0.3 * CAPACITY_PER_SECOND;
    run(2, perSecond);

    assertThat(share(0)).isEqualTo(1);
  }

  @Test
  void throttlingEndsWhenTheNeighbourStops() {
    int[] perSecond = new int[TABLES];
    perSecond[0] = 2 * CAPACITY_PER_SECOND;
    perSecond[1] = 1_000;
    run(10, perSecond);
    perSecond[1] = 0;

    run(15, perSecond);

    assertThat(shedder.tenant(1).share()).isEqualTo(1);
  }

  @Test
  void throttlingEndsWhenLoadDrops() {
    int[] perSecond = new int[TABLES];
    perSecond[0] = 2 * CAPACITY_PER_SECOND;
    perSecond[1] = 1_000;
    run(10, perSecond);
    perSecond[0] = 5_000;
    run(10, perSecond);
    requested[0] = 0;
    served[0] = 0;

    run(10, perSecond);

    assertThat(share(0)).isEqualTo(1);
  }

  @Test
  void tableIsServedImmediatelyAfterAnIdlePeriod() {
    int[] perSecond = new int[TABLES];
    perSecond[0] = 20 * CAPACITY_PER_SECOND;
    perSecond[1] = 1_000;
    run(5, perSecond);
    run(60, new int[TABLES]);

    for (int i = 0; i < 10; i++) {
      assertThat(shedder.serves(shedder.tenant(1))).isTrue();
    }
  }

  @Test
  void discardsStateOfDeletedTable() {
    LoadShedder.Tenant gone = shedder.tenant(TABLES + 1);
    LoadShedder.Tenant idle = shedder.tenant(TABLES + 2);
    deleted = TABLES + 1;
    int[] perSecond = new int[TABLES];
    Arrays.fill(perSecond, 800);

    run(1, perSecond);

    assertThat(shedder.tenant(TABLES + 1)).isNotSameAs(gone);
    assertThat(shedder.tenant(TABLES + 2)).isSameAs(idle);
  }
}

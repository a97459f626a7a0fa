package dev.evenkeel.cluster.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the throughput that a table achieves through twenty routers over ten minutes of virtual
/// time.
final class GlobalAdmissionTest {
  private static final int ROUTERS = 20;
  private static final int STEPS_PER_SECOND = 100;
  private static final int STEPS_PER_MINUTE = 60 * STEPS_PER_SECOND;
  private static final int MINUTES = 10;
  private static final long TABLE = 7;
  private static final long PROVISIONED = 0;

  private final RouterFleet fleet = new RouterFleet(ROUTERS, 20);

  private Traffic table(long units) {
    return new Traffic(fleet, TABLE, 2 * units, PROVISIONED, units > 1_000 ? 20 : 2);
  }

  /// @param load the offered load as a multiple of the table's rate
  private void run(Traffic table, long units, double load, int steps) {
    for (int i = 0; i < steps; i++) {
      fleet.step();
      table.send(load * 2 * units, fleet::randomRouter);
    }
  }

  /// Returns a table that has used up its initial burst capacity.
  private Traffic drained(long units) {
    Traffic table = table(units);
    run(table, units, 4, 4 * STEPS_PER_MINUTE);
    run(table, units, 1.1, STEPS_PER_MINUTE);
    table.reset();
    return table;
  }

  /// Returns the admitted traffic as a fraction of the table's rate over ten minutes.
  private static double share(Traffic table, long units) {
    return table.admitted / (2.0 * units * 60 * MINUTES);
  }

  @ParameterizedTest
  @CsvSource({"5, 1.1", "5, 3", "100, 1.05", "1000, 2", "40000, 1.3"})
  void overloadedTableGetsExactlyItsRate(long units, double load) {
    Traffic table = drained(units);

    run(table, units, load, MINUTES * STEPS_PER_MINUTE);

    assertThat(share(table, units)).isBetween(0.99, 1.01);
  }

  @ParameterizedTest
  @ValueSource(longs = {5, 100, 40_000})
  void tableWithinItsRateIsNeverThrottled(long units) {
    Traffic table = table(units);

    run(table, units, 1, MINUTES * STEPS_PER_MINUTE);

    assertThat(table.rejected()).isZero();
    assertThat(share(table, units)).isBetween(0.999, 1.0);
  }

  @Test
  void smallTableIsNotThrottledWhenTrafficMovesBetweenRouters() {
    Traffic table = table(5);

    for (int i = 0; i < MINUTES * STEPS_PER_MINUTE; i++) {
      int router = i / (10 * STEPS_PER_SECOND) % ROUTERS;
      fleet.step();
      table.send(2 * 5, () -> router);
    }

    assertThat(table.rejected()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"5, 1.1", "5, 3", "100, 1.1", "100, 2", "1000, 1.1", "40000, 3"})
  void rateHoldsWhileServersAreUnreachable(long units, double load) {
    Traffic table = drained(units);
    run(table, units, load, STEPS_PER_MINUTE);
    table.reset();

    fleet.setUnreachable(true);
    run(table, units, load, STEPS_PER_MINUTE);

    assertThat(table.admitted / (2.0 * units * 60)).isBetween(0.9, 1.1);
  }

  @Test
  void rateHoldsWhenServersLoseTheirState() {
    Traffic table = drained(1_000);

    for (int minute = 0; minute < MINUTES; minute++) {
      run(table, 1_000, 2, STEPS_PER_MINUTE);
      fleet.restartServers();
    }

    assertThat(share(table, 1_000)).isBetween(0.95, 1.05);
  }

  @Test
  void shareOfLostRouterIsRedistributed() {
    Traffic table = drained(1_000);
    run(table, 1_000, 2, STEPS_PER_MINUTE);
    table.reset();

    for (int i = 0; i < STEPS_PER_MINUTE; i++) {
      fleet.step();
      table.send(2 * 2 * 1_000, () -> fleet.randomRouter() / 2);
    }

    assertThat(table.admitted / (2.0 * 1_000 * 60)).isBetween(0.95, 1.05);
  }

  @Test
  void unusedRateIsSavedForBurst() {
    Traffic table = drained(150);
    run(table, 150, 0.01, 5 * STEPS_PER_MINUTE);
    table.reset();

    run(table, 150, 4, STEPS_PER_MINUTE);

    assertThat(table.rejected()).isZero();

    run(table, 150, 4, 9 * STEPS_PER_MINUTE);

    assertThat(table.admitted / (2.0 * 150 * 60)).isBetween(14.0, 15.5);
  }

  @Test
  void requestLargerThanTheRatePassesAndIsPaidBack() {
    run(drained(5), 5, 0, 2 * STEPS_PER_SECOND);
    Traffic large = new Traffic(fleet, TABLE, 2 * 5, PROVISIONED, 2 * 400);
    Traffic small = new Traffic(fleet, TABLE, 2 * 5, PROVISIONED, 2);
    while (large.requested == 0) {
      fleet.step();
      large.send(2 * 400 * STEPS_PER_SECOND, fleet::randomRouter);
    }
    assertThat(large.admitted).isPositive();
    large.reset();

    run(small, 5, 2, 5 * STEPS_PER_MINUTE);

    assertThat(small.admitted)
        .as("admitted capacity in half units")
        .isBetween(2 * 5 * 300L - 2 * 450, 2 * 5 * 300L);
    small.reset();
    run(small, 5, 2, STEPS_PER_MINUTE);
    assertThat(small.admitted / (2.0 * 5 * 60)).as("afterwards").isBetween(0.9, 1.1);
  }

  @Test
  void onDemandTableGrowsToTwiceItsPeakInHalfAnHour() {
    long start = 2 * 4_000;
    Traffic table = new Traffic(fleet, TABLE, start, Long.MAX_VALUE, 200);
    for (int i = 0; i < 30 * STEPS_PER_MINUTE; i++) {
      fleet.step();
      table.send(start * 0.9, fleet::randomRouter);
    }
    assertThat(table.rejected()).isZero();

    for (int i = 0; i < STEPS_PER_MINUTE; i++) {
      fleet.step();
      table.send(start * 1.7, fleet::randomRouter);
    }

    assertThat(table.rejected()).isZero();
  }

  @Test
  void rateChangeTakesEffectImmediately() {
    run(drained(100), 100, 1, STEPS_PER_MINUTE);
    Traffic raised = table(1_000);

    run(raised, 1_000, 1, STEPS_PER_MINUTE);
    Traffic lowered = table(100);
    run(lowered, 100, 3, STEPS_PER_MINUTE);

    assertThat((double) raised.rejected() / raised.requested).isLessThan(0.01);
    assertThat(lowered.admitted / (2.0 * 100 * 60)).isBetween(0.9, 1.15);
  }

  @Test
  void onDemandTableStaysBelowItsMaximum() {
    Traffic table = new Traffic(fleet, TABLE, 2 * 100, 2 * 100, 2);

    run(table, 100, 3, MINUTES * STEPS_PER_MINUTE);

    assertThat(share(table, 100)).isBetween(0.95, 1.05);
  }

  /// The write traffic moves to a different partition every ten seconds.
  @Test
  void fullRateIsAvailableToAnyPartition() {
    int partitions = 10;
    long units = 900;
    Traffic table = table(units);
    List<TokenBucket> limits = new ArrayList<>();
    List<TokenBucket> shares = new ArrayList<>();
    for (int i = 0; i < partitions; i++) {
      limits.add(new TokenBucket(2 * 1_000, 2 * 1_000, 0));
      shares.add(new TokenBucket(2.0 * units / partitions, 2.0 * units / partitions, 0));
    }
    long served = 0;
    long servedByShares = 0;

    for (int i = 0; i < MINUTES * STEPS_PER_MINUTE; i++) {
      int partition = i / (10 * STEPS_PER_SECOND) % partitions;
      fleet.step();
      long requested = table.requested;
      long admitted = table.admitted;
      table.send(2.0 * units, fleet::randomRouter);
      for (long request = admitted; request < table.admitted; request += 2) {
        served += limits.get(partition).take(2, fleet.now()) ? 2 : 0;
      }
      for (long request = requested; request < table.requested; request += 2) {
        servedByShares += shares.get(partition).take(2, fleet.now()) ? 2 : 0;
      }
    }

    assertThat((double) served / table.requested).isGreaterThan(0.98);
    assertThat((double) servedByShares / table.requested)
        .as("fraction served with a fixed share per partition")
        .isLessThan(0.25);
  }

  @Test
  void shortPausesEarnNoExtraBurstCapacity() {
    Traffic table = drained(5);
    for (int i = 0; i < 30; i++) {
      run(table, 5, 0, 19 * STEPS_PER_SECOND);
      for (int step = 0; step < STEPS_PER_SECOND; step++) {
        fleet.step();
        table.send(2 * 1_000, () -> 0);
      }
    }
    assertThat(share(table, 5)).isLessThan(1.0);
  }

  @Test
  void newTableStartsWithItsBurstCapacity() {
    Traffic table = table(150);

    run(table, 150, 4, 10 * STEPS_PER_MINUTE);

    assertThat(table.admitted / (2.0 * 150 * 60))
        .as("admitted capacity in minutes at the provisioned rate")
        .isBetween(14.5, 15.5);
  }
}

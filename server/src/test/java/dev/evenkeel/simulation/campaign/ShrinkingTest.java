package dev.evenkeel.simulation.campaign;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.Region;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Silence.class)
@Tag("extended")
class ShrinkingTest {
  private static final Shrinking.FaultSchedule FAILING =
      new Shrinking.FaultSchedule(Set.of("A", "B", "C", "D"), 8_000);

  /// How long a region is observed. Every selected fault occurs within this time, regardless of the
  /// others.
  private static final long WATCHED_MILLIS = 20_000;

  /// How long the region is observed after fault injection ends.
  private static final long QUIET_MILLIS = 2_000;

  private static final int MANY = 3;

  private int repeats;

  @Test
  void findsTheFaultsAndTheTimeThatAreNeeded() {
    Shrinking.FaultSchedule minimal =
        Shrinking.minimize(
            FAILING,
            schedule -> {
              repeats++;
              return schedule.faults().containsAll(Set.of("B", "D"))
                  && schedule.untilMillis() >= 1_234;
            });
    assertThat(minimal).isEqualTo(new Shrinking.FaultSchedule(Set.of("B", "D"), 1_234));
    assertThat(minimal.arguments()).isEqualTo("FAULTS=B,D UNTIL=1234");
    assertThat(repeats).isLessThanOrEqualTo(4 + 13);
  }

  @Test
  void failureWithoutFaultsShrinksToNone() {
    assertThat(Shrinking.minimize(FAILING, _ -> true).arguments()).isEqualTo("FAULTS=none UNTIL=1");
  }

  @Test
  void stopsAtTheRepeatLimit() {
    Shrinking.FaultSchedule endless = new Shrinking.FaultSchedule(Set.of("A"), Long.MAX_VALUE);
    Shrinking.minimize(
        endless,
        _ -> {
          repeats++;
          return false;
        });
    assertThat(repeats).isEqualTo(Shrinking.REPEATS_MAX);
  }

  /// Uses a cluster whose check fails once a process has been killed and a disk has been slow.
  @Test
  void reportsMinimalFaultsForACluster() {
    assertReportsMinimalFaults("SCENARIO=region SEED", ShrinkingTest::watch);
  }

  /// Uses a single node whose check fails once it has been killed and its disk has been slow.
  @Test
  void reportsMinimalFaultsForASingleNode() {
    assertReportsMinimalFaults("SCENARIO=node SEED", ShrinkingTest::watchNode);
  }

  private static void assertReportsMinimalFaults(String name, Watch watch) {
    long found = seedThatNeedsShrinking(watch);
    String seed = name + "=" + found;
    assertThatThrownBy(
            () -> RegionCampaign.run(seed, RegionFaults.DRAWN, f -> watch.watch(found, f)))
        .isInstanceOf(AssertionError.class)
        .hasCauseInstanceOf(FailedRun.class)
        .satisfies(failure -> {
          Matcher reported =
              Pattern.compile("make simulate " + seed + " FAULTS=(\\S+) UNTIL=(\\d+)")
                  .matcher(String.valueOf(failure.getMessage()));
          assertThat(reported.find()).as(failure.getMessage()).isTrue();
          FailedRun first = (FailedRun) Objects.requireNonNull(failure.getCause());
          // Removing a fault can change how the others occur, so some extra faults may remain
          // necessary.
          assertThat(reported.group(1).split(","))
              .contains("Kills", "SlowDisk")
              .hasSizeLessThan(first.faults().faults().size());
          long until = Long.parseLong(reported.group(2));
          assertThatThrownBy(() -> watch.watch(found, RegionFaults.of(reported.group(1), until)))
              .isInstanceOfSatisfying(
                  FailedRun.class,
                  // The schedule ends right after the last fault that the failure needs.
                  last -> assertThat(last.faults().untilMillis()).isEqualTo(until));
          watch.watch(found, RegionFaults.of(reported.group(1), until - 1));
        });
  }

  /// Runs one seed under the given faults.
  private interface Watch {
    /// @return true if the check passed
    boolean watch(long seed, RegionFaults faults);
  }

  /// Returns the first seed that fails with enough faults that some must be unnecessary.
  private static long seedThatNeedsShrinking(Watch watch) {
    for (long seed = 1; ; seed++) {
      try {
        watch.watch(seed, RegionFaults.DRAWN);
      } catch (FailedRun failed) {
        if (failed.faults().faults().size() > MANY) {
          return seed;
        }
      }
    }
  }

  private static boolean watch(long seed, RegionFaults faults) {
    Simulator simulator = new Simulator(seed);
    Telemetry telemetry = new Telemetry();
    Probes probes = telemetry.probes();
    ZonedRegion region = new ZonedRegion(simulator, 3, ZonedRegion.LOG, telemetry);
    region.start();
    Set<String> activeFaults = faults.begin(region, simulator.stream("scenario"));
    return watch(simulator, probes, faults, activeFaults);
  }

  private static boolean watchNode(long seed, RegionFaults faults) {
    Simulator simulator = new Simulator(seed);
    Telemetry telemetry = new Telemetry();
    Region region = new Region(simulator, ZonedRegion.LOG, telemetry, 1);
    region.start();
    Set<String> activeFaults = faults.begin(region, simulator.stream("scenario"));
    return watch(simulator, telemetry.probes(), faults, activeFaults);
  }

  private static boolean watch(
      Simulator simulator, Probes probes, RegionFaults faults, Set<String> activeFaults) {
    long until = Math.min(faults.untilMillis(), WATCHED_MILLIS);
    long end = Math.min(until + QUIET_MILLIS, WATCHED_MILLIS) * MILLI;
    while (simulator.nowNanos() <= end && simulator.step()) {
      if (probes.count("simulation.killed") > 0 && probes.count("simulation.slow-disk") > 0) {
        long at = simulator.nowNanos() / MILLI + 1;
        throw new FailedRun(
            "injected", new Shrinking.FaultSchedule(activeFaults, at), new AssertionError());
      }
    }
    return true;
  }
}

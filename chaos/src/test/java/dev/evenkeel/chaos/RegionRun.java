package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.opentest4j.TestAbortedException;

/// Starts a cluster, runs a workload and a fault scenario against it, and verifies the result.
final class RegionRun {
  private RegionRun() {}

  /// The faults to inject while the workload runs.
  @FunctionalInterface
  interface Scenario {
    void run(RegionFaults faults) throws Exception;
  }

  /// @param test the test class, used in the command that reproduces a failure. Outages are limited
  ///   only if it has the tag `timed`, because other classes share the machine.
  /// @param workload creates the workload from a seed
  static void of(
      Class<?> test,
      RegionProcesses region,
      LongFunction<? extends RegionLoad> workload,
      Scenario scenario)
      throws Exception {
    long seed = Seed.choose();
    RegionLoad load = workload.apply(seed);
    Phases phases = new Phases(test.getSimpleName() + " with seed " + seed);
    try (region) {
      region.start();
      load.prepare(region);
      load.start(region);
      RegionFaults faults = new RegionFaults(region, load.counts(), new Random(seed));
      try {
        faults.awaitWrites();
        phases.end("start");
        scenario.run(faults);
        phases.end("faults");
      } catch (Exception | AssertionError e) {
        stopAfter(e, load);
        throw e;
      }
      load.stop();
      load.counts()
          .report(
              "%s; %d kills; %d cuts of the power: %s",
              load.counts(), faults.kills(), faults.cuts(), faults.undone());
      load.verify(region);
      phases.end("recovery and verification");
      if (Stream.of(test.getAnnotationsByType(Tag.class))
          .anyMatch(tag -> tag.value().equals("timed"))) {
        faults.verifyGaps();
      }
      assertThat(Scrubs.awaitClean(() -> region.connect(0)))
          .as("the findings of the final scrub")
          .allMatch(region::isExpected);
      phases.end("final scrub");
    } catch (TestAbortedException skipped) {
      throw skipped;
    } catch (Exception | AssertionError e) {
      throw new AssertionError(Seed.repeat(test, seed) + "; " + e.getMessage(), e);
    }
  }

  /// Stops the workload and attaches any client failure to `failure`, which it may have caused.
  private static void stopAfter(Throwable failure, RegionLoad load) {
    try {
      load.stop();
    } catch (Exception | AssertionError e) {
      failure.addSuppressed(e);
    }
  }
}

package dev.evenkeel.simulation;

import dev.evenkeel.data.model.RetentionLimits;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// Draws the retention limits of a seed, so that a short run overflows the server's lists. Each
/// limit is small in half of the seeds.
public final class SmallLimits {
  private final RandomGenerator random;

  private SmallLimits(long seed) {
    this.random = new Simulator(seed).stream("retention limits");
  }

  /// The checkers read the streams, recovery history and transfers of a whole run, so those periods
  /// keep their defaults.
  public static RetentionLimits draw(long seed) {
    SmallLimits small = new SmallLimits(seed);
    RetentionLimits usual = RetentionLimits.DEFAULT;
    return new RetentionLimits(
        usual.streams(),
        usual.recovery(),
        usual.transfers(),
        usual.tokens(),
        // The checkers read the current five-minute window of availability.
        small.random.nextBoolean() ? usual.periodMax() : Duration.ofMinutes(6),
        small.counts(usual.counts()));
  }

  private RetentionLimits.Counts counts(RetentionLimits.Counts usual) {
    return new RetentionLimits.Counts(
        // The operator must find a job that has just ended.
        count(usual.endedJobs(), 3),
        // A peer must recognize a region whose processes have all restarted.
        count(usual.runs(), 12),
        count(usual.catalogueChanges(), 1),
        count(usual.slowRequests(), 1),
        count(usual.resolvedAlarms(), 1),
        count(usual.logObjects(), 2),
        // Concurrent deletions must not keep restarting each other's waits.
        count(usual.deletions(), 8));
  }

  private int count(int usual, int min) {
    return random.nextBoolean() ? usual : min + random.nextInt(4);
  }
}

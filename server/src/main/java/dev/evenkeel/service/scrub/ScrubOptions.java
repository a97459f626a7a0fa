package dev.evenkeel.service.scrub;

import dev.evenkeel.platform.task.Pace;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// Settings for scrub.
///
/// @param interval the length of a cycle; zero disables scheduled cycles
/// @param bytesPerSecond the most that a process reads for scrub
/// @param isLimitedWhenIdle whether that limit also applies while the machine has spare capacity
/// @param pollInterval how often the background tasks look for work; also the unit of their
///   timeouts
public record ScrubOptions(
    Duration interval, long bytesPerSecond, boolean isLimitedWhenIdle, Duration pollInterval) {
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final int POLLS_PER_WAIT = 10;
  private static final int STEPS_PER_CYCLE = 100;

  public ScrubOptions(Duration interval, long bytesPerSecond, Duration pollInterval) {
    this(interval, bytesPerSecond, true, pollInterval);
  }

  public ScrubOptions withInterval(Duration next) {
    return new ScrubOptions(next, bytesPerSecond, isLimitedWhenIdle, pollInterval);
  }

  Pace.Limit limit() {
    return isLimitedWhenIdle
        ? Pace.Limit.always((double) bytesPerSecond)
        : Pace.Limit.underLoad((double) bytesPerSecond);
  }

  /// Returns how long a check waits for another replica or an index to catch up.
  Duration catchUpTimeout() {
    return pollInterval.multipliedBy(POLLS_PER_WAIT);
  }

  /// Returns the interval at which a cycle repeats inconclusive checks and saves a node's progress.
  Duration step() {
    return Collections.max(List.of(interval.dividedBy(STEPS_PER_CYCLE), pollInterval));
  }

  /// Returns the share of a cycle's work that is due, from 0 to 1. The end of the cycle is left for
  /// repeating inconclusive checks.
  double dueShare(long startedMillis, long nowMillis) {
    return Math.clamp((nowMillis - startedMillis) / (0.9 * interval.toMillis()), 0, 1);
  }
}

package dev.evenkeel.platform.telemetry;

import java.time.Duration;

/// Counts the occurrences of an event, and schedules its summaries: after a minute, and then at
/// doubling intervals of up to an hour. Not thread-safe.
public final class Repeats {
  /// A series has ended once its event has not occurred for this long.
  public static final Duration QUIET = Duration.ofMinutes(1);

  private static final long INTERVAL_MAX_MILLIS = Duration.ofHours(1).toMillis();

  private final long firstMillis;
  private long lastMillis;
  private long summarizedMillis;
  private long intervalMillis = QUIET.toMillis();
  private long count = 1;

  /// Records the first occurrence.
  public Repeats(long nowMillis) {
    firstMillis = nowMillis;
    lastMillis = nowMillis;
    summarizedMillis = nowMillis;
  }

  /// Records another occurrence, and returns whether to log a summary now.
  public boolean add(long nowMillis) {
    count++;
    lastMillis = nowMillis;
    if (nowMillis - summarizedMillis < intervalMillis) {
      return false;
    }
    summarizedMillis = nowMillis;
    intervalMillis = Math.min(2 * intervalMillis, INTERVAL_MAX_MILLIS);
    return true;
  }

  /// A clock that has been set far back also ends the series.
  public boolean hasEnded(long nowMillis) {
    return Math.abs(nowMillis - lastMillis) >= QUIET.toMillis();
  }

  /// Returns how long it takes until the series has ended, if its event does not occur again.
  public Duration untilEnd(long nowMillis) {
    return QUIET.minusMillis(Math.clamp(nowMillis - lastMillis, 0, QUIET.toMillis()));
  }

  /// Returns a text such as `360 times in 359 s`.
  public String text() {
    return count == 1
        ? "once"
        : count + " times in " + Math.max(1, (lastMillis - firstMillis) / 1_000) + " s";
  }
}

package dev.evenkeel.data.model;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// Changes the bounds of a [ScalableTarget] on a schedule. Times are in epoch milliseconds.
///
/// @param schedule see [Schedule]
/// @param zone the schedule's time zone; null for UTC
/// @param startMillis the time before which the action does not run, or null
/// @param endMillis the time after which the action does not run, or null
/// @param min the new minimum capacity; null leaves it unchanged
/// @param max the new maximum capacity; null leaves it unchanged
/// @param doneMillis the time up to which the schedule has been processed
public record ScheduledAction(
    String name,
    long createdMillis,
    String schedule,
    @Nullable String zone,
    @Nullable Long startMillis,
    @Nullable Long endMillis,
    @Nullable Long min,
    @Nullable Long max,
    long doneMillis) {
  /// Runs that were missed while the cluster was down are caught up only within this window.
  private static final Duration CATCH_UP_WINDOW = Duration.ofHours(1);

  /// Returns the start of the latest minute in which the action was due and has not yet run, or −1.
  public long dueMillis(long nowMillis) {
    Schedule times = times();
    Instant start = Instant.ofEpochMilli(startMillis == null ? createdMillis : startMillis);
    long first = Math.max(doneMillis, nowMillis - CATCH_UP_WINDOW.toMillis());
    Instant minute = Instant.ofEpochMilli(nowMillis).truncatedTo(ChronoUnit.MINUTES);
    for (; minute.toEpochMilli() > first; minute = minute.minus(1, ChronoUnit.MINUTES)) {
      if (isWithin(minute.toEpochMilli()) && times.includes(minute, start)) {
        return minute.toEpochMilli();
      }
    }
    return -1;
  }

  private boolean isWithin(long millis) {
    return (startMillis == null || millis >= startMillis)
        && (endMillis == null || millis <= endMillis);
  }

  /// @throws IllegalArgumentException if the schedule is invalid
  /// @throws java.time.DateTimeException if a time or the time zone is invalid
  public Schedule times() {
    return Schedule.parse(schedule, zone == null ? ZoneOffset.UTC : ZoneId.of(zone));
  }

  public ScheduledAction done(long millis) {
    return new ScheduledAction(
        name, createdMillis, schedule, zone, startMillis, endMillis, min, max, millis);
  }
}

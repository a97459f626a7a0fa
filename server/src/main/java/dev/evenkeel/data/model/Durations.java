package dev.evenkeel.data.model;

import java.time.Duration;

/// Writes durations for people.
public final class Durations {
  private Durations() {}

  /// Returns a text such as "186 days" or "1 hour 30 minutes".
  public static String inWords(long seconds) {
    Duration time = Duration.ofSeconds(seconds);
    String text =
        part(time.toDays(), "day")
            + part(time.toHoursPart(), "hour")
            + part(time.toMinutesPart(), "minute")
            + part(time.toSecondsPart(), "second");
    return text.isEmpty() ? "0 seconds" : text.strip();
  }

  private static String part(long count, String unit) {
    return count == 0 ? "" : " " + count + " " + unit + (count == 1 ? "" : "s");
  }
}

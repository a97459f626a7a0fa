package dev.evenkeel.data.model;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A schedule in AWS's syntax: `at(2026-12-24T18:00:00)`, `rate(5 minutes)` or `cron(0 8 ? *
/// MON-FRI *)`. Times are rounded up to a whole minute.
@FunctionalInterface
public interface Schedule {
  Pattern AT = Pattern.compile("at\\((.*)\\)");
  Pattern CRON = Pattern.compile("cron\\((.*)\\)");
  Pattern RATE = Pattern.compile("rate\\(([1-9][0-9]{0,8}) (minute|hour|day)s?\\)");

  /// Whether the schedule fires in the given minute.
  ///
  /// @param start the time from which a rate is counted
  boolean includes(Instant minute, Instant start);

  /// @param zone the time zone for times in the schedule
  /// @throws IllegalArgumentException if the text is not a valid schedule
  /// @throws java.time.DateTimeException if the text contains an invalid time
  static Schedule parse(String text, ZoneId zone) {
    Matcher at = AT.matcher(text);
    if (at.matches()) {
      Instant named = LocalDateTime.parse(at.group(1)).atZone(zone).toInstant();
      Instant begun = named.truncatedTo(ChronoUnit.MINUTES);
      Instant once = begun.equals(named) ? named : begun.plus(1, ChronoUnit.MINUTES);
      return (minute, _) -> minute.equals(once);
    }
    Matcher cron = CRON.matcher(text);
    if (cron.matches()) {
      CronExpression times = CronExpression.parse(cron.group(1));
      return (minute, _) -> times.includes(LocalDateTime.ofInstant(minute, zone));
    }
    Matcher rate = RATE.matcher(text);
    if (!rate.matches()) {
      throw new IllegalArgumentException(text + " is not a valid schedule");
    }
    long minutes =
        Long.parseLong(rate.group(1))
            * switch (rate.group(2)) {
              case "minute" -> 1;
              case "hour" -> 60;
              default -> 24 * 60;
            };
    return (minute, begun) -> {
      long passed = ChronoUnit.MINUTES.between(begun.truncatedTo(ChronoUnit.MINUTES), minute);
      return passed > 0 && passed % minutes == 0;
    };
  }
}

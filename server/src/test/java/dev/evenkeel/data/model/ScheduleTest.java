package dev.evenkeel.data.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  /// Returns up to five times at which a schedule fires within 400 days, as `MM-dd HH:mm` in Berlin
  /// time.
  private static List<String> times(String schedule, String from) {
    Schedule times = Schedule.parse(schedule, BERLIN);
    Instant start = LocalDateTime.parse(from).atZone(BERLIN).toInstant();
    List<String> fired = new ArrayList<>();
    Instant minute = start;
    for (int i = 0; i < 400 * 24 * 60 && fired.size() < 5; i++) {
      if (times.includes(minute, start)) {
        fired.add(
            LocalDateTime.ofInstant(minute, BERLIN).toString().substring(5).replace('T', ' '));
      }
      minute = minute.plus(1, ChronoUnit.MINUTES);
    }
    return fired;
  }

  /// November 2026 starts on a Sunday.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cron(0 8 ? * MON-FRI *)|11-02 08:00, 11-03 08:00, 11-04 08:00, 11-05 08:00, 11-06 08:00",
        "cron(0 8 ? * SAT-SUN *)|11-01 08:00, 11-07 08:00, 11-08 08:00, 11-14 08:00, 11-15 08:00",
        "cron(0 20-2/3 * * ? *)|11-01 02:00, 11-01 20:00, 11-01 23:00, 11-02 02:00, 11-02 20:00",
        "cron(0 0 30-1 DEC-JAN ? *)|12-01 00:00, 12-30 00:00, 12-31 00:00, 01-01 00:00, 01-30 00:00",
        "cron(0 8 ? * 1,7 *)|11-01 08:00, 11-07 08:00, 11-08 08:00, 11-14 08:00, 11-15 08:00",
        "cron(*/30 8-9 2 11 ? 2026)|11-02 08:00, 11-02 08:30, 11-02 09:00, 11-02 09:30",
        "cron(5/20 0 1 * ? *)|11-01 00:05, 11-01 00:25, 11-01 00:45, 12-01 00:05, 12-01 00:25",
        "cron(0 0 L * ? *)|11-30 00:00, 12-31 00:00, 01-31 00:00, 02-28 00:00, 03-31 00:00",
        "cron(0 0 LW * ? *)|11-30 00:00, 12-31 00:00, 01-29 00:00, 02-26 00:00, 03-31 00:00",
        "cron(0 0 1W * ? *)|11-02 00:00, 12-01 00:00, 01-01 00:00, 02-01 00:00, 03-01 00:00",
        "cron(0 0 ? * 6L *)|11-27 00:00, 12-25 00:00, 01-29 00:00, 02-26 00:00, 03-26 00:00",
        "cron(0 0 ? * TUE#2 *)|11-10 00:00, 12-08 00:00, 01-12 00:00, 02-09 00:00, 03-09 00:00",
        "at(2026-11-03T10:00:00)|11-03 10:00",
        "at(2026-11-03T10:00:01)|11-03 10:01",
        "rate(1 day)|11-02 00:00, 11-03 00:00, 11-04 00:00, 11-05 00:00, 11-06 00:00",
        "rate(90 minutes)|11-01 01:30, 11-01 03:00, 11-01 04:30, 11-01 06:00, 11-01 07:30"
      })
  void firesAtExpectedMinutes(String schedule, String expected) {
    assertThat(String.join(", ", times(schedule, "2026-11-01T00:00"))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "cron(0 8 ? * *)",
        "cron(0 24 ? * * *)",
        "cron(0 8 1 * MON *)",
        "cron(0 8 ? * MOON *)",
        "cron(0/0 8 ? * * *)",
        "cron(0 8 ? 13 * *)",
        "cron(, 8 ? * * *)",
        "at(2026-13-01T00:00:00)",
        "at(2026-11-01)",
        "rate(5)",
        "rate(-5 minutes)",
        "every 5 minutes"
      })
  void rejectsInvalidSchedule(String schedule) {
    assertThatThrownBy(() -> Schedule.parse(schedule, BERLIN))
        .isInstanceOfAny(IllegalArgumentException.class, java.time.DateTimeException.class);
  }
}

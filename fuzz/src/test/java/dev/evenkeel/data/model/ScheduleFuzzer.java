package dev.evenkeel.data.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.fuzz.Seeds;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fuzz")
class ScheduleFuzzer {
  private static final Instant START = Instant.parse("2028-01-25T03:00:00Z");

  static Stream<byte[]> seeds() {
    return Seeds.of(
        "cron(0 3 ? * SAT-SUN *)",
        "cron(50-10/5 22-3 LW,15W NOV-FEB ? 2027-2030)",
        "cron(* * ? * 6#3,2L *)",
        "rate(6 hours)",
        "at(2028-02-29T03:00:00)");
  }

  /// A schedule is stored once it has been parsed, so its evaluation must never fail.
  @MethodSource("seeds")
  @FuzzTest
  void acceptedScheduleCanBeEvaluated(byte[] data) {
    Schedule schedule;
    try {
      schedule = Schedule.parse(new String(data, UTF_8), ZoneOffset.UTC);
    } catch (IllegalArgumentException | DateTimeException e) {
      assertThat(e).message().isNotBlank();
      return;
    }
    for (int day = 0; day < 70; day++) {
      boolean _ = schedule.includes(START.plus(Duration.ofDays(day)), START);
    }
  }
}

package dev.evenkeel.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class RecentLogsTest {
  private final RecentLogs logs = new RecentLogs();

  private void log(String message) {
    LogRecord record = new LogRecord(Level.INFO, message);
    record.setLoggerName(RecentLogsTest.class.getName());
    logs.publish(record);
  }

  @Test
  void keepsTheLatestLinesWithinItsLimit() {
    for (int line = 1; line <= 200; line++) {
      log("x".repeat(10_000) + " line " + line);
    }

    assertThat(String.join("", logs.lines()).length())
        .isBetween(RecentLogs.CHARS_MAX - 11_000, RecentLogs.CHARS_MAX);
    assertThat(logs.lines().getLast()).contains("line 200");
  }

  @Test
  void aHugeLineDoesNotEvictTheOthers() {
    log("first");
    log("x".repeat(RecentLogs.CHARS_MAX));

    assertThat(logs.lines()).hasSize(2);
  }
}

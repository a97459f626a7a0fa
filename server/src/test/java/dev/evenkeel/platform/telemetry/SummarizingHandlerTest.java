package dev.evenkeel.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;

class SummarizingHandlerTest {
  private final List<String> lines = new ArrayList<>();
  private boolean isEnabled = true;
  private final SummarizingHandler handler =
      new SummarizingHandler(
          new StreamHandler() {
            @Override
            public void publish(LogRecord record) {
              lines.add(record.getMessage());
            }
          },
          () -> isEnabled);

  private void log(int second, Level level, String message, Object... fields) {
    LogRecord record = new LogRecord(level, message);
    record.setInstant(Instant.ofEpochSecond(second));
    record.setParameters(fields);
    handler.publish(record);
  }

  @Test
  void countsEveryRepeat() {
    for (int second = 0; second < 360; second++) {
      log(second, Level.WARNING, "cannot write /data/" + second + ".sst");
    }
    handler.poll(420_000);
    assertThat(lines)
        .containsExactly(
            "cannot write /data/0.sst",
            "cannot write /data/60.sst (61 times in 60 s)",
            "cannot write /data/180.sst (181 times in 180 s)",
            "cannot write /data/359.sst (360 times in 359 s)");
  }

  @Test
  void logsAProblemThatReturnsAfterItsRecovery() {
    log(0, Level.WARNING, "full");
    log(1, Level.WARNING, "full");
    log(2, Level.INFO, "free");
    log(3, Level.WARNING, "full");
    assertThat(lines).containsExactly("full", "full (2 times in 1 s)", "free", "full");
  }

  @Test
  void keepsLinesThatDiffer() {
    for (int number = 1; number <= 2; number++) {
      log(0, Level.WARNING, "alarm DiskFull/node/" + number);
      log(0, Level.WARNING, "cannot write the audit log", Field.of("entry", number));
    }
    assertThat(lines).hasSize(4);
  }

  @Test
  void keepsRepeatsWhileDisabled() {
    isEnabled = false;
    log(0, Level.WARNING, "full");
    log(1, Level.WARNING, "full");
    assertThat(lines).containsExactly("full", "full");
  }
}

package dev.evenkeel.control.slow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Field;
import dev.evenkeel.platform.telemetry.RequestRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/// Memory and the log stay bounded when every request is slow.
class FloodTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void theLongestRequestIsKeptAndLogged() {
    RecentRequests recent = new RecentRequests(_ -> new Cause(Cause.Kind.QUEUE, 1, "busy"), 1_000);
    RequestLog log = new RequestLog(0);
    List<LogRecord> lines = new ArrayList<>();
    Logger logger = Logger.getLogger(RequestLog.class.getName());
    logger.setFilter(line -> !lines.add(line));
    try {
      for (long now = 0; now <= 60 * SECOND; now += SECOND) {
        for (int i = 0; i < 1_000; i++) {
          long nanos = now == 0 && i == 700 ? 5 * SECOND : SECOND;
          if (recent.accepts(nanos)) {
            recent.add(
                new SlowRequest(
                    SlowRequest.Kind.SLOW,
                    0,
                    now,
                    "",
                    new RequestRecord(
                        now + "-" + i,
                        "GetItem",
                        "t",
                        200,
                        "",
                        nanos,
                        Map.of(),
                        0,
                        RequestRecord.Call.NONE,
                        new RequestRecord.Entries(0, 0, 0))));
          }
        }
        log.write(recent.settle(now, false), 0, 1, now);
      }
    } finally {
      logger.setFilter(null);
    }

    assertThat(recent.all()).hasSizeBetween(1_000, 1_300);
    assertThat(lines).hasSize(15);
    assertThat(lines.getFirst().getParameters())
        .contains(Field.of("requestId", "0-700"), Field.of("omitted", 290L));
  }
}

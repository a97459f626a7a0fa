package dev.evenkeel.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.ApiException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnexpectedExceptionTest {
  private final Probes probes = new Probes();
  private final Bugs bugs = new Bugs(probes);
  private final Logger logger = Logger.getLogger(Bugs.class.getName());
  private final List<LogRecord> logged = new ArrayList<>();

  @BeforeEach
  void captureLog() {
    logger.setLevel(Level.ALL);
    logger.setFilter(record -> !logged.add(record));
  }

  @AfterEach
  void restoreLog() {
    logger.setLevel(null);
    logger.setFilter(null);
  }

  @Test
  void eachBugIsLoggedOnceAndAlwaysCounted() {
    for (int i = 0; i < 3; i++) {
      bugs.reportIfUnexpected("cannot run", new IllegalStateException("attempt " + i));
    }
    bugs.reportIfUnexpected("cannot run", new CompletionException(new IllegalStateException("b")));

    assertThat(probes.count(Bugs.PROBE)).isEqualTo(4);
    assertThat(logged)
        .allMatch(record -> record.getMessage().contains("unexpected exception"))
        .extracting(record -> String.valueOf(record.getThrown().getMessage()))
        .containsExactly("attempt 0", "b");
  }

  @Test
  void expectedFailuresAreIgnored() {
    IOException full = new IOException("no space");
    bugs.reportIfUnexpected("cannot run", full);
    bugs.reportIfUnexpected("cannot run", new UncheckedIOException(full));
    bugs.reportIfUnexpected("cannot run", new CompletionException(full));
    bugs.reportIfUnexpected("cannot run", ApiException.validation("invalid"));

    assertThat(probes.count(Bugs.PROBE)).isZero();
    assertThat(logged).isEmpty();
  }
}

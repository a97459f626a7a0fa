package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

/// Checks a server's log for faults that the server hides from its clients.
public final class ServerLog {
  private ServerLog() {}

  /// Fails on a bug in a background task, and on a scrub finding, even a repaired one.
  ///
  /// @param hasDamagedFiles whether the test has damaged files, which scrub may then report
  public static void assertClean(String log, boolean hasDamagedFiles) {
    String finding = hasDamagedFiles ? "scrub: partition" : "scrub: ";
    assertThat(log.lines().filter(line -> line.contains(finding))).as("scrub findings").isEmpty();
    assertThat(log).as("the server's log").doesNotContain("unexpected exception");
  }
}

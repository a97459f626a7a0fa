package dev.evenkeel.tools.gameday;

import dev.evenkeel.data.admin.ScrubReport;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Requests a scrub, and evaluates its result.
record ScrubCheck(ClusterClient cluster, Timing timing, Duration timeout) {
  private static final String NAME = "Scrub";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /// A check is not compared while a replica or the archive is still catching up.
  private static final int ATTEMPTS = 3;

  /// @param tables the tables to scrub, or empty for all data and files
  Result.Check run(List<String> tables) throws InterruptedException {
    long equal = 0;
    long withArchive = 0;
    for (String table : tables.isEmpty() ? List.of("") : tables) {
      ScrubReport status;
      try {
        status = scrubConclusively(table);
      } catch (ClientException e) {
        return new Result.Check(
            NAME, Result.Verdict.INCOMPLETE, "the scrub did not run: " + e.reason());
      }
      ScrubReport.Run run = status.request();
      Optional<String> finding = finding(status, tables.isEmpty());
      if (finding.isPresent() || run.different() > 0) {
        return new Result.Check(
            NAME, Result.Verdict.FAILED, "scrub: " + finding.orElse("copies differ"));
      }
      if (!status.isConclusive()) {
        return new Result.Check(
            NAME,
            Result.Verdict.INCOMPLETE,
            "the scrub could not compare everything: " + run.reason());
      }
      equal += run.equal();
      withArchive += run.withArchive();
    }
    return new Result.Check(
        NAME,
        Result.Verdict.PASSED,
        "all "
            + equal
            + " comparisons are equal, and "
            + withArchive
            + " included the archive"
            + (tables.isEmpty() ? "; all files are intact" : ""));
  }

  /// @param includesEarlier whether findings of the scheduled scrub count too
  private static Optional<String> finding(ScrubReport status, boolean includesEarlier) {
    return status.findings().stream()
        .filter(each -> includesEarlier || each.isInRequest())
        .map(ScrubReport.Finding::message)
        .findFirst();
  }

  private ScrubReport scrubConclusively(String table) throws ClientException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      ScrubReport status = scrub(table);
      if (attempt == ATTEMPTS || status.isConclusive() || finding(status, false).isPresent()) {
        return status;
      }
    }
  }

  private ScrubReport scrub(String table) throws ClientException, InterruptedException {
    long number = cluster.startScrub(table.isEmpty() ? null : table);
    BooleanSupplier isLate = timing.timer(timeout);
    while (!isLate.getAsBoolean()) {
      ScrubReport status = cluster.describeScrub();
      ScrubReport.Run run = status.request();
      if (run.number() > number) {
        throw new ClientException("Replaced", "a later scrub request has replaced it");
      }
      if (run.number() == number && !run.running()) {
        return status;
      }
      timing.sleep(POLL_INTERVAL);
    }
    throw new ClientException("Timeout", "it did not end within " + timeout.toSeconds() + " s");
  }
}

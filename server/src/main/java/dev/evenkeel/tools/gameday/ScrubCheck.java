package dev.evenkeel.tools.gameday;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
      Map<String, AttributeValue> status;
      try {
        status = scrubConclusively(table);
      } catch (ClientException e) {
        return new Result.Check(
            NAME, Result.Verdict.INCOMPLETE, "the scrub did not run: " + e.reason());
      }
      Map<String, AttributeValue> run = Responses.members(status.get("request"));
      Optional<String> finding = finding(status, tables.isEmpty());
      if (finding.isPresent() || Responses.number(run.get("different")) > 0) {
        return new Result.Check(
            NAME, Result.Verdict.FAILED, "scrub: " + finding.orElse("copies differ"));
      }
      if (!isConclusive(run)) {
        return new Result.Check(
            NAME,
            Result.Verdict.INCOMPLETE,
            "the scrub could not compare everything: " + Responses.text(run.get("reason")));
      }
      equal += Responses.number(run.get("equal"));
      withArchive += Responses.number(run.get("withArchive"));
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
  private static Optional<String> finding(
      Map<String, AttributeValue> status, boolean includesEarlier) {
    return Responses.objects(status.get("findings")).stream()
        .filter(each -> includesEarlier || Responses.isTrue(each.get("inRequest")))
        .map(each -> Responses.text(each.get("message")))
        .findFirst();
  }

  private static boolean isConclusive(Map<String, AttributeValue> run) {
    return Responses.number(run.get("notCompared")) == 0
        && Responses.elements(run.get("unverifiedFiles")).isEmpty();
  }

  private Map<String, AttributeValue> scrubConclusively(String table)
      throws ClientException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      Map<String, AttributeValue> status = scrub(table);
      if (attempt == ATTEMPTS
          || isConclusive(Responses.members(status.get("request")))
          || finding(status, false).isPresent()) {
        return status;
      }
    }
  }

  private Map<String, AttributeValue> scrub(String table)
      throws ClientException, InterruptedException {
    long number =
        Responses.number(
            (table.isEmpty()
                    ? cluster.admin("StartScrub")
                    : cluster.admin("StartScrub", "TableName", table))
                .get("request"));
    BooleanSupplier isLate = timing.timer(timeout);
    while (!isLate.getAsBoolean()) {
      Map<String, AttributeValue> status = cluster.admin("DescribeScrub");
      Map<String, AttributeValue> run = Responses.members(status.get("request"));
      if (Responses.number(run.get("number")) > number) {
        throw new ClientException("Replaced", "a later scrub request has replaced it");
      }
      if (Responses.number(run.get("number")) == number && !Responses.isTrue(run.get("running"))) {
        return status;
      }
      timing.sleep(POLL_INTERVAL);
    }
    throw new ClientException("Timeout", "it did not end within " + timeout.toSeconds() + " s");
  }
}

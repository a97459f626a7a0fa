package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Durations;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Describes what a disaster would lose, and the backups of the scheduled tables. Releases before
/// 0.6.0 report neither.
///
/// @param status the response to `GET /status`
record DisasterSummary(Map<String, AttributeValue> status) {
  private static final int TABLES_MAX = 5;

  private Map<String, AttributeValue> member(String name) {
    return Responses.members(status.get(name));
  }

  private String extent() {
    return Responses.text(member("disaster").get("loss"));
  }

  /// Whether the cluster measures the loss, which then replaces the nodes' archive lag.
  boolean isMeasured() {
    return extent().equals("bounded") || extent().equals("unknown");
  }

  boolean isArchiveImpaired() {
    return Responses.isTrue(member("disaster").get("archiveImpaired"))
        || !Responses.text(member("archive").get("problem")).isEmpty();
  }

  /// Returns what `--strict` rejects although it is not among the cluster's problems.
  Optional<String> objection() {
    if (extent().equals("everything") || extent().equals("unknown")) {
      return loss();
    }
    return tables().stream()
        .filter(DisasterSummary::hasNoBackup)
        .findFirst()
        .map(DisasterSummary::describe);
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(loss().stream().toList());
    tables().stream().limit(TABLES_MAX).forEach(table -> lines.add(describe(table)));
    if (tables().size() > TABLES_MAX) {
      long more = Responses.number(member("backups").get("scheduled")) - TABLES_MAX;
      long missing = Responses.number(member("backups").get("missing")) - TABLES_MAX;
      lines.add(
          "and "
              + more
              + (more == 1 ? " more scheduled table" : " more scheduled tables")
              + (missing > 0 ? ", " + missing + " without a good backup" : ", backed up since then")
              + ": see --json");
    }
    return lines;
  }

  private Optional<String> loss() {
    return Optional.ofNullable(
        switch (extent()) {
          case "bounded" ->
              "a disaster now would lose at most "
                  + Durations.inWords(Responses.number(member("disaster").get("lossSeconds")))
                  + " of writes";
          case "everything" -> "a disaster now would lose all data, because --archive is not set";
          case "unknown" ->
              "a disaster now could lose whole tables: some partitions are not known to be archived";
          case "awaiting-finalization" ->
              "the loss in a disaster is shown after 'evenkeel upgrade finalize'";
          default -> null;
        });
  }

  /// Returns the scheduled tables, starting with those whose backup is missing or oldest.
  private List<Map<String, AttributeValue>> tables() {
    return Responses.objects(member("backups").get("tables"));
  }

  private static boolean hasNoBackup(Map<String, AttributeValue> table) {
    return !table.containsKey("ageSeconds");
  }

  private static String describe(Map<String, AttributeValue> table) {
    String name = "scheduled table " + Responses.text(table.get("table"));
    if (hasNoBackup(table)) {
      return name + " has no good backup";
    }
    long age = Responses.number(table.get("ageSeconds"));
    return name
        + ": last good backup "
        + Durations.inWords(age < 60 ? age : age - age % 60)
        + " ago";
  }
}

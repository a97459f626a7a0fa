package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.data.model.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Describes what a disaster would lose, and the backups of the scheduled tables.
record DisasterSummary(StatusReport status) {
  private static final int TABLES_MAX = 5;

  /// Whether the cluster measures the loss, which then replaces the nodes' archive lag.
  boolean isMeasured() {
    return status.disaster().loss().equals("bounded") || status.disaster().loss().equals("unknown");
  }

  boolean isArchiveImpaired() {
    return status.disaster().archiveImpaired() || status.archive().hasProblem();
  }

  /// Returns what `--strict` rejects although it is not among the cluster's problems.
  Optional<String> objection() {
    if (status.disaster().loss().equals("everything")
        || status.disaster().loss().equals("unknown")) {
      return loss();
    }
    return status.backups().tables().stream()
        .filter(table -> table.ageSeconds() == null)
        .findFirst()
        .map(DisasterSummary::describe);
  }

  /// Returns the [#objection] as a phrase for the verdict.
  Optional<String> caveat() {
    return objection()
        .map(_ ->
            switch (status.disaster().loss()) {
              case "everything" -> "is not protected against a disaster";
              case "unknown" -> "is not known to be fully archived yet";
              default -> "a scheduled table has no good backup";
            });
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(loss().stream().toList());
    status.backups().tables().stream()
        .limit(TABLES_MAX)
        .forEach(table -> lines.add(describe(table)));
    if (status.backups().tables().size() > TABLES_MAX) {
      long more = status.backups().scheduled() - TABLES_MAX;
      long missing = status.backups().missing() - TABLES_MAX;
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
        switch (status.disaster().loss()) {
          case "bounded" ->
              "a disaster now would lose at most "
                  + Durations.inWords(Objects.requireNonNull(status.disaster().lossSeconds()))
                  + " of writes";
          case "everything" -> "a disaster now would lose all data, because --archive is not set";
          case "unknown" ->
              "a disaster now could lose whole tables: some partitions are not known to be archived";
          default -> null;
        });
  }

  private static String describe(StatusReport.LastBackup table) {
    String name = "scheduled table " + table.table();
    @Nullable Long age = table.ageSeconds();
    if (age == null) {
      return name + " has no good backup";
    }
    return name
        + ": last good backup "
        + Durations.inWords(age < 60 ? age : age - age % 60)
        + " ago";
  }
}

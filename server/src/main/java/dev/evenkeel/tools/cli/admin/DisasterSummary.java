package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.data.model.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Describes what a disaster would lose, and the backups of the scheduled tables. Releases before
/// 0.6.0 report neither.
record DisasterSummary(StatusReport status) {
  private static final int TABLES_MAX = 5;

  private StatusReport.Disaster disaster() {
    return Objects.requireNonNullElse(
        status.disaster(), new StatusReport.Disaster("", null, false));
  }

  private StatusReport.Backups backups() {
    return Objects.requireNonNullElse(status.backups(), new StatusReport.Backups(0, 0, List.of()));
  }

  /// Whether the cluster measures the loss, which then replaces the nodes' archive lag.
  boolean isMeasured() {
    return disaster().loss().equals("bounded") || disaster().loss().equals("unknown");
  }

  boolean isArchiveImpaired() {
    return disaster().archiveImpaired() || status.archive().hasProblem();
  }

  /// Returns what `--strict` rejects although it is not among the cluster's problems.
  Optional<String> objection() {
    if (disaster().loss().equals("everything") || disaster().loss().equals("unknown")) {
      return loss();
    }
    return backups().tables().stream()
        .filter(table -> table.ageSeconds() == null)
        .findFirst()
        .map(DisasterSummary::describe);
  }

  /// Returns the [#objection] as a phrase for the verdict.
  Optional<String> caveat() {
    return objection()
        .map(_ ->
            switch (disaster().loss()) {
              case "everything" -> "is not protected against a disaster";
              case "unknown" -> "is not known to be fully archived yet";
              default -> "a scheduled table has no good backup";
            });
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(loss().stream().toList());
    backups().tables().stream().limit(TABLES_MAX).forEach(table -> lines.add(describe(table)));
    if (backups().tables().size() > TABLES_MAX) {
      long more = backups().scheduled() - TABLES_MAX;
      long missing = backups().missing() - TABLES_MAX;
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
        switch (disaster().loss()) {
          case "bounded" ->
              "a disaster now would lose at most "
                  + Durations.inWords(Objects.requireNonNull(disaster().lossSeconds()))
                  + " of writes";
          case "everything" -> "a disaster now would lose all data, because --archive is not set";
          case "unknown" ->
              "a disaster now could lose whole tables: some partitions are not known to be archived";
          case "awaiting-finalization" ->
              "the loss in a disaster is shown after 'evenkeel upgrade finalize'";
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

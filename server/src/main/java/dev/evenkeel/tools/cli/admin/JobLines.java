package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.admin.JobList;
import dev.evenkeel.tools.cli.shell.ByteSizes;
import dev.evenkeel.tools.cli.shell.TextTable;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Formats cluster jobs for display.
final class JobLines {

  private JobLines() {}

  static TextTable table(List<JobList.Job> jobs) {
    TextTable table = new TextTable(Integer.MAX_VALUE);
    table.add(
        List.of("JOB", "DESCRIPTION", "STATE", "PROGRESS", "RATE", "LEFT", "SINCE", "REASON"));
    for (JobList.Job job : jobs) {
      table.add(
          List.of(
              job.job() == 0 ? "-" : Long.toString(job.job()),
              describe(job),
              job.shownState(),
              progress(job),
              rate(job),
              timeLeft(job.secondsLeft()),
              job.since().replaceFirst("\\.\\d+", ""),
              reason(job)));
    }
    return table;
  }

  private static String reason(JobList.Job job) {
    @Nullable String next = job.nextAttempt();
    return job.reason()
        + (next == null ? "" : " (next attempt at " + next.replaceFirst("\\.\\d+", "") + ")");
  }

  /// Describes a job, for example `move partition 17 of places, node 1 to 4`.
  private static String describe(JobList.Job job) {
    String kind = job.kind();
    String from = "node " + job.from();
    String partition =
        "partition " + job.partition() + (job.table().isEmpty() ? "" : " of " + job.table());
    return switch (kind) {
      case "move" -> "move " + partition + ", " + from + " to " + job.to();
      case "drain" -> "drain " + from;
      case "restart" -> "restart of " + from;
      case "wait" -> "wait for " + from;
      case "repair" -> "replace " + from;
      case "rebuild" -> "rebuild node " + job.to();
      case "scrub" ->
          "scrub "
              + (job.table().isEmpty()
                  ? "all tables"
                  : job.hasPartition() ? partition : job.table());
      case "backfill", "restore", "export", "import", "bulk-put" -> kind + " " + job.table();
      case "pause" -> "pause work on node " + job.to();
      case "backup" -> "back up " + job.table();
      default -> kind + " " + partition;
    };
  }

  /// Formats a job's progress, for example `41%, 420 MB of 1.0 GB`.
  static String progress(JobList.Job job) {
    long done = Objects.requireNonNullElse(job.doneBytes(), job.done());
    long total = Objects.requireNonNullElse(job.totalBytes(), job.total());
    if (total == 0) {
      return "";
    }
    boolean isBytes = job.totalBytes() != null || job.kind().equals("move");
    return 100 * Math.min(done, total) / total
        + "%, "
        + (isBytes ? ByteSizes.format(done) : done)
        + " of "
        + (isBytes ? ByteSizes.format(total) : total);
  }

  private static String rate(JobList.Job job) {
    @Nullable Long rate = job.bytesPerSecond();
    return rate == null ? "" : ByteSizes.format(rate) + "/s";
  }

  private static String timeLeft(@Nullable Long seconds) {
    if (seconds == null || seconds < 120) {
      return seconds == null ? "" : seconds + " s";
    }
    long minutes = seconds / 60;
    return minutes < 60 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
  }
}

package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.tools.cli.shell.ByteSizes;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.cluster.JobStatus;
import java.util.List;

/// Formats cluster jobs for display.
final class JobLines {

  private JobLines() {}

  static TextTable table(List<JobStatus> jobs) {
    TextTable table = new TextTable(Integer.MAX_VALUE);
    table.add(
        List.of("JOB", "DESCRIPTION", "STATE", "PROGRESS", "RATE", "LEFT", "SINCE", "REASON"));
    for (JobStatus job : jobs) {
      table.add(
          List.of(
              Long.toString(job.number()),
              describe(job),
              job.isPaused() ? "paused" : job.state(),
              progress(job),
              rate(job),
              timeLeft(job.measure("secondsLeft")),
              job.since().replaceFirst("\\.\\d+", ""),
              reason(job)));
    }
    return table;
  }

  private static String reason(JobStatus job) {
    String next = job.nextAttempt().replaceFirst("\\.\\d+", "");
    return job.reason() + (next.isEmpty() ? "" : " (next attempt at " + next + ")");
  }

  /// Describes a job, for example `move partition 17 of places, node 1 to 4`.
  private static String describe(JobStatus job) {
    String kind = job.kind();
    String from = "node " + job.from();
    String partition =
        "partition " + job.partition() + (job.table().isEmpty() ? "" : " of " + job.table());
    return switch (kind) {
      case "move" -> "move " + partition + ", " + from + " to " + job.to();
      case "drain" -> "drain " + from;
      case "repair" -> "replace " + from;
      case "rebuild" -> "rebuild node " + job.to();
      case "scrub" ->
          "scrub "
              + (job.table().isEmpty()
                  ? "all tables"
                  : job.partition().isEmpty() ? job.table() : partition);
      case "backfill", "restore", "export", "import" -> kind + " " + job.table();
      case "pause" -> "pause work on node " + job.to();
      case "backup" -> "back up " + job.table();
      default -> kind + " " + partition;
    };
  }

  /// Formats a job's progress, for example `41%, 420 MB of 1.0 GB`.
  static String progress(JobStatus job) {
    boolean hasSize = job.measure("totalBytes") > 0;
    long done = hasSize ? job.measure("doneBytes") : job.done();
    long total = hasSize ? job.measure("totalBytes") : job.total();
    if (total == 0) {
      return "";
    }
    boolean isBytes = hasSize || job.kind().equals("move");
    return 100 * Math.min(done, total) / total
        + "%, "
        + (isBytes ? ByteSizes.format(done) : done)
        + " of "
        + (isBytes ? ByteSizes.format(total) : total);
  }

  private static String rate(JobStatus job) {
    long rate = job.measure("bytesPerSecond");
    return rate < 0 ? "" : ByteSizes.format(rate) + "/s";
  }

  private static String timeLeft(long seconds) {
    if (seconds < 120) {
      return seconds < 0 ? "" : seconds + " s";
    }
    long minutes = seconds / 60;
    return minutes < 60 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
  }
}

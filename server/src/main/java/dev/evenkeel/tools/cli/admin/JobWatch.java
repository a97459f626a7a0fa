package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.admin.JobList;
import dev.evenkeel.tools.cli.shell.CommandClock;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Waits for a cluster job and shows its progress on the terminal.
final class JobWatch {
  private static final Timing TIMING = CommandClock.pollingEvery(Duration.ofMillis(300));

  /// Gives up after this many consecutive polls find the job blocked, since it probably needs
  /// operator action.
  private static final int BLOCKED_POLLS_MAX = 30;

  private final ClusterClient cluster;
  private final CommandContext context;
  private final long number;
  private int blockedPolls;

  JobWatch(ClusterClient cluster, CommandContext context, long number) {
    this.cluster = cluster;
    this.context = context;
    this.number = number;
  }

  /// Blocks until the job is done.
  ///
  /// @throws CommandException if the job has failed or is blocked
  void await() throws ClientException, CommandException, InterruptedException {
    try {
      TIMING.await(this::poll);
    } finally {
      ProgressLine.show(context, "");
    }
  }

  /// Returns the job once it is done.
  private Optional<JobList.Job> poll()
      throws ClientException, CommandException, InterruptedException {
    JobList.Job job =
        cluster.listJobs().stream()
            .filter(each ->
                each.job() == number && List.of("move", "drain", "repair").contains(each.kind()))
            .findFirst()
            .orElseThrow(() -> failure("no longer exists"));
    if (job.state().equals("failed")) {
      throw failure("failed: " + job.reason());
    }
    if (!job.isActive()) {
      return Optional.of(job);
    }
    ProgressLine.show(context, ProgressLine.bar(job.done(), job.total()) + JobLines.progress(job));
    blockedPolls = job.isWaiting() ? blockedPolls + 1 : 0;
    if (blockedPolls > BLOCKED_POLLS_MAX) {
      throw failure("is blocked: " + job.reason() + "; it will resume automatically");
    }
    return Optional.empty();
  }

  private CommandException failure(String outcome) {
    return CommandException.failure("job " + number + " " + outcome);
  }
}

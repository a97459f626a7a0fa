package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.admin.JobList;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandClock;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Waits for a table that is being restored, and shows its progress and its problems.
public final class RestoreWatch {
  private static final Timing TIMING = CommandClock.pollingEvery(Duration.ofMillis(500));

  private final DynamoClient client;
  private final CommandContext context;
  private final String table;
  private String problem = "";

  public RestoreWatch(DynamoClient client, CommandContext context, String table) {
    this.client = client;
    this.context = context;
    this.table = table;
  }

  /// @throws CommandException if the restore has failed
  public void await() throws ClientException, CommandException, InterruptedException {
    try {
      TIMING.await(this::poll);
    } finally {
      ProgressLine.show(context, "");
    }
    context.out().println(table + " is ACTIVE");
  }

  private Optional<String> poll() throws ClientException, CommandException, InterruptedException {
    for (JobList.Job job : ClusterClient.of(client).listJobs()) {
      if (job.kind().equals("restore") && job.table().equals(table) && job.isActive()) {
        String now =
            job.isPaused() && job.nextAttempt() == null
                ? "jobs are paused"
                : job.isPaused() || job.isWaiting() ? job.reason() : "";
        if (!now.isEmpty() && !now.equals(problem)) {
          context.err().println("evenkeel: " + table + " is waiting: " + now);
        }
        problem = now;
        ProgressLine.show(context, table + " " + JobLines.progress(job));
      }
    }
    String status = status();
    if (status.equals("DELETING")) {
      throw CommandException.failure(
          "the restore of "
              + table
              + " failed: "
              + (problem.isEmpty() ? "the table was deleted; see 'evenkeel jobs'" : problem));
    }
    return Optional.of(status).filter(_ -> !status.equals("CREATING"));
  }

  private String status() throws ClientException, InterruptedException {
    try {
      return Responses.text(
          Responses.members(
                  client
                      .call("DescribeTable", Map.of("TableName", new AttributeValue.S(table)))
                      .get("Table"))
              .get("TableStatus"));
    } catch (ClientException e) {
      if (e.isNotFound()) {
        return "DELETING";
      }
      throw e;
    }
  }
}

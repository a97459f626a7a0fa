package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.Map;

/// Waits for a cluster job and shows its progress on the terminal.
final class JobWatch {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  /// Gives up after this many consecutive polls find the job blocked, since it probably needs
  /// operator action.
  private static final int BLOCKED_POLLS_MAX = 30;

  private final DynamoClient client;
  private final CommandContext context;
  private final long number;

  JobWatch(DynamoClient client, CommandContext context, long number) {
    this.client = client;
    this.context = context;
    this.number = number;
  }

  /// Blocks until the job is done.
  ///
  /// @throws CommandException if the job has failed or is blocked
  void await() throws ClientException, CommandException, InterruptedException {
    int waiting = 0;
    try {
      for (AttributeValue job = find(); JobLines.isActive(job); job = find()) {
        show(job);
        boolean isWaiting = JobLines.text(job, "state").equals("waiting");
        waiting = isWaiting ? waiting + 1 : 0;
        if (waiting > BLOCKED_POLLS_MAX) {
          throw CommandException.failure(
              "job "
                  + number
                  + " is blocked: "
                  + JobLines.text(job, "reason")
                  + "; it will resume automatically");
        }
        Thread.sleep(POLL_INTERVAL);
      }
    } finally {
      clear();
    }
  }

  private AttributeValue find() throws ClientException, CommandException, InterruptedException {
    for (AttributeValue job :
        Responses.elements(client.call(AdminCommand.SERVICE + "ListJobs", Map.of()).get("Jobs"))) {
      if (JobLines.number(job, "job") == number && !JobLines.text(job, "kind").equals("split")) {
        if (JobLines.text(job, "state").equals("failed")) {
          throw CommandException.failure(
              "job " + number + " failed: " + JobLines.text(job, "reason"));
        }
        return job;
      }
    }
    throw CommandException.failure("job " + number + " no longer exists");
  }

  private void show(AttributeValue job) {
    if (context.isErrTerminal()) {
      String bar = ProgressLine.bar(JobLines.number(job, "done"), JobLines.number(job, "total"));
      context.err().print(ProgressLine.CLEAR + bar + JobLines.progress(job));
      context.err().flush();
    }
  }

  private void clear() {
    if (context.isErrTerminal()) {
      context.err().print(ProgressLine.CLEAR);
    }
  }
}

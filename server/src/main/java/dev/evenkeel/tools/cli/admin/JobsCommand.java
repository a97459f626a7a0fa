package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.data.admin.JobList;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel jobs`: lists the cluster's current and recent jobs, and changes their pace.
@Command(
    name = "jobs",
    description = "List jobs such as repairs and backups, or change their pace.")
public final class JobsCommand extends ClientCommand {
  /// The server derives rates from two requests.
  private static final Duration RATE_INTERVAL = Duration.ofSeconds(2);

  @Option(
      names = "--pace",
      paramLabel = "PACE",
      description =
          "Set the pace of all jobs: paused, normal or full. Normal also resumes jobs that paused after crashes. Repairs and log archiving never pause.")
  private @Nullable String pace;

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description = "Time until the pace returns to normal, up to 24h (default: 1h).")
  private @Nullable String duration;

  @Option(names = "--json", description = "Print the result as a JSON array.")
  private boolean json;

  public JobsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    ClusterClient cluster = ClusterClient.of(client);
    if (pace != null) {
      JobList.Pace set = setPace(cluster, pace.toLowerCase(Locale.ROOT));
      print(describePace(set.pace(), set.paceUntil()));
      return ExitCodes.OK;
    }
    if (duration != null) {
      throw CommandException.usage("--for needs --pace paused or --pace full");
    }
    Fields response = cluster.read("ListJobs");
    if (response.as(JobList.class).jobs().stream().anyMatch(JobsCommand::lacksRate)) {
      Thread.sleep(RATE_INTERVAL);
      response = cluster.read("ListJobs");
    }
    JobList list = response.as(JobList.class);
    if (json) {
      print(JsonText.text(new AttributeValue.L(response.elements("Jobs"))));
    } else {
      JobLines.table(list.jobs()).lines().forEach(this::print);
      if (!list.pace().equals("normal")) {
        print("\n" + describePace(list.pace(), list.paceUntil()));
      }
    }
    return ExitCodes.OK;
  }

  private static boolean lacksRate(JobList.Job job) {
    return job.state().equals("running") && !job.isPaused() && job.bytesPerSecond() == null;
  }

  private JobList.Pace setPace(ClusterClient cluster, String next)
      throws ClientException, CommandException, InterruptedException {
    if (!List.of("paused", "normal", "full").contains(next)) {
      throw CommandException.usage("--pace must be paused, normal or full, not '" + next + "'");
    }
    Duration time =
        new SettingValue("--for", Objects.requireNonNullElse(duration, "1h")).duration();
    if (time.isZero() || time.compareTo(Duration.ofDays(1)) > 0) {
      throw CommandException.usage("--for must be between 1s and 24h");
    }
    return cluster
        .read("SetJobPace", "Pace", next, "Seconds", time.toSeconds())
        .as(JobList.Pace.class);
  }

  private static String describePace(String pace, String time) {
    String until = time.replaceFirst("\\.\\d+", "");
    return switch (pace) {
      case "paused" ->
          "Jobs are paused until " + until + ". Repairs, moves, splits and log archiving continue.";
      case "full" -> "Jobs run at full speed until " + until + ". Requests may be slower.";
      default -> "Jobs run at the normal pace.";
    };
  }
}

package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.JobStatus;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel jobs`: lists the cluster's current and recent jobs.
@Command(
    name = "jobs",
    description = "List current and recent jobs, such as moves, repairs and splits.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class JobsCommand extends ClientCommand {
  @Option(names = "--json", description = "Print the result as a JSON array.")
  private boolean json;

  public JobsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    List<JobStatus> jobs = ClusterClient.of(client).listJobs();
    if (json) {
      print(JsonText.text(new AttributeValue.L(jobs.stream().map(JobStatus::json).toList())));
    } else {
      JobLines.table(jobs).lines().forEach(this::print);
    }
    return ExitCodes.OK;
  }
}

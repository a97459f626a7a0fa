package dev.evenkeel.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.model.AttributeValue;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel jobs`: lists the cluster's current and recent jobs.
@Command(
    name = "jobs",
    description = "List current and recent jobs, such as moves, repairs and splits.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class JobsCommand extends TableTask {
  @Option(names = "--json", description = "Print the result as a JSON array.")
  private boolean json;

  JobsCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  int run(DynamoClient client) throws CallFailure, InterruptedException {
    List<AttributeValue> jobs =
        Answers.elements(client.call(PartitionTask.SERVICE + "ListJobs", Map.of()).get("Jobs"));
    if (json) {
      print(new String(JsonText.bytes(new AttributeValue.L(jobs)), UTF_8));
    } else {
      JobLines.table(jobs).lines().forEach(this::print);
    }
    return ExitCodes.DONE;
  }
}

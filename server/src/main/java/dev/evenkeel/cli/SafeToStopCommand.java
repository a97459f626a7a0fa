package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.model.AttributeValue;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel safe-to-stop`: checks whether a node can be stopped without making data unavailable.
@Command(
    name = "safe-to-stop",
    description = "Check whether a node can be stopped without making any data unavailable.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "Exits with status 0 if it is safe. Otherwise it prints the reason and exits with status 1.",
      "The result holds for one node at a time: check again before you stop the next one.",
    })
final class SafeToStopCommand extends TableTask {
  @Parameters(index = "0", paramLabel = "NODE", description = "Node number.")
  private int node;

  SafeToStopCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  int run(DynamoClient client) throws CallFailure, Refusal, InterruptedException {
    Map<String, AttributeValue> response =
        client.call(
            PartitionTask.SERVICE + "DescribeSafeToStop",
            Map.of("Node", AttributeValue.N.of(node)));
    String sentence = Answers.text(response.get("sentence"));
    if (!new AttributeValue.Bool(true).equals(response.get("safe"))) {
      throw Refusal.because(sentence);
    }
    print(sentence);
    return ExitCodes.DONE;
  }
}

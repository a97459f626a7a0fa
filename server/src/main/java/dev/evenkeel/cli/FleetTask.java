package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.model.AttributeValue;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/// Base class for commands that change replica placement or cluster membership. The server responds
/// with a message describing what it is doing or, for a dry run, what it would do.
abstract class FleetTask extends TableTask {
  @Option(names = "--dry-run", description = "Show what would be done without doing it.")
  private boolean dryRun;

  FleetTask(Surroundings surroundings) {
    super(surroundings);
  }

  /// Returns the name of the admin operation to call.
  abstract String operation();

  abstract Map<String, AttributeValue> request() throws Refusal;

  /// Whether the command waits for the change to complete.
  boolean waits() {
    return true;
  }

  @Override
  final int run(DynamoClient client) throws CallFailure, Refusal, InterruptedException {
    Map<String, AttributeValue> request = new LinkedHashMap<>(request());
    if (dryRun) {
      request.put("DryRun", new AttributeValue.Bool(true));
    }
    Map<String, AttributeValue> answer = client.call(PartitionTask.SERVICE + operation(), request);
    print((dryRun ? "dry run: " : "") + Answers.text(answer.get("sentence")));
    surroundings().out().flush();
    long job = Answers.number(answer.get("job"));
    if (job > 0 && waits()) {
      new JobWatch(client, surroundings(), job).await();
    }
    return ExitCodes.DONE;
  }
}

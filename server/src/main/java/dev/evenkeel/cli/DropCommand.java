package dev.evenkeel.cli;

import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.model.AttributeValue;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel drop`: deletes a table.
@Command(
    name = "drop",
    description = "Delete a table and all its items.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class DropCommand extends TableTask {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(names = "--yes", description = "Confirm the deletion.")
  private boolean isMeant;

  DropCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String table() {
    return table;
  }

  @Override
  int run(DynamoClient client) throws CallFailure, Refusal, InterruptedException {
    if (!isMeant) {
      TableShape shape = TableShape.describe(client, table);
      throw Refusal.misuse(
          "this permanently deletes " + table + " (items: " + shape.items() + "); pass --yes to confirm");
    }
    client.once("DeleteTable", Map.of("TableName", new AttributeValue.S(table)));
    return ExitCodes.DONE;
  }
}

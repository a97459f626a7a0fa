package dev.evenkeel.cli;

import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel delete`: deletes an item by its key.
@Command(
    name = "delete",
    description = "Delete an item by its key.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel delete places PT Porto",
      "",
      "Exits with status 4 if the item does not exist. To delete a table, use 'evenkeel drop'.",
    })
final class DeleteCommand extends TableTask {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "KEY",
      description = "Key values, partition key first, or the whole key as JSON.")
  private List<String> key = List.of();

  DeleteCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String table() {
    return table;
  }

  @Override
  int run(DynamoClient client) throws CallFailure, TextFault, Refusal, InterruptedException {
    TableShape shape = TableShape.describe(client, table);
    Map<String, AttributeValue> answer =
        client.call(
            "DeleteItem",
            Map.of(
                "TableName", new AttributeValue.S(table),
                "Key", TypedForm.ofItem(KeyArguments.key(shape, key)),
                "ReturnValues", new AttributeValue.S("ALL_OLD")));
    if (answer.get("Attributes") == null) {
      throw Refusal.with(ExitCodes.NOT_FOUND, "item not found in " + table);
    }
    return ExitCodes.DONE;
  }
}

package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `evenkeel get`: reads an item by its key.
@Command(
    name = "get",
    description = "Read an item by its key, with strong consistency.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel get places PT Porto",
      "  evenkeel get places '{\"country\":\"PT\",\"city\":\"Porto\"}'",
      "",
      "Exits with status 4 if the item does not exist.",
    })
final class GetCommand extends TableTask {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "KEY",
      description = "Key values, partition key first, or the whole key as JSON.")
  private List<String> key = List.of();

  @Mixin private ItemPrinter printer = new ItemPrinter();

  GetCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String table() {
    return table;
  }

  @Override
  int run(DynamoClient client) throws CallFailure, TextFault, Refusal, InterruptedException {
    TableShape shape = TableShape.describe(client, table);
    AttributeValue.M typed = TypedForm.ofItem(KeyArguments.key(shape, key));
    Map<String, AttributeValue> answer =
        client.call(
            "GetItem",
            Map.of(
                "TableName", new AttributeValue.S(table),
                "Key", typed,
                "ConsistentRead", new AttributeValue.Bool(true)));
    AttributeValue found = answer.get("Item");
    if (found == null) {
      throw Refusal.with(ExitCodes.NOT_FOUND, "item not found in " + table);
    }
    print(printer.text(Answers.item(found), shape.keys(), surroundings().isRead()));
    return ExitCodes.DONE;
  }
}

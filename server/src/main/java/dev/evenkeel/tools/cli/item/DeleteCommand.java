package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.KeyArguments;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.TableShape;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel delete`: deletes an item by its key.
@Command(
    name = "delete",
    description = "Delete an item by its key.",
    footer = {
      "",
      "  evenkeel delete places PT Porto",
      "",
      "Exits with status 4 if the item does not exist. To delete a table, use 'evenkeel drop'.",
    })
public final class DeleteCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "KEY",
      description = "Key values, partition key first, or the whole key as JSON.")
  private List<String> key = List.of();

  public DeleteCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, SyntaxException, CommandException, InterruptedException {
    TableShape shape = TableShape.describe(client, table);
    Map<String, AttributeValue> response =
        client.call(
            "DeleteItem",
            Map.of(
                "TableName", new AttributeValue.S(table),
                "Key", DynamoJson.ofItem(KeyArguments.key(shape, key)),
                "ReturnValues", new AttributeValue.S("ALL_OLD")));
    if (response.get("Attributes") == null) {
      throw CommandException.withExitCode(ExitCodes.NOT_FOUND, "item not found in " + table);
    }
    return ExitCodes.OK;
  }
}

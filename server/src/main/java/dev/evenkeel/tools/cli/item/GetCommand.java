package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ItemPrinter;
import dev.evenkeel.tools.cli.shell.KeyArguments;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `evenkeel get`: reads an item by its key.
@Command(
    name = "get",
    description = "Read an item by its key, with strong consistency.",
    footer = {
      "",
      "  evenkeel get places PT Porto",
      "  evenkeel get places '{\"country\":\"PT\",\"city\":\"Porto\"}'",
      "",
      "Exits with status 4 if the item does not exist.",
    })
public final class GetCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "KEY",
      description = "Key values, partition key first, or the whole key as JSON.")
  private List<String> key = List.of();

  @Mixin private ItemPrinter printer = new ItemPrinter();

  public GetCommand(CommandContext context) {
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
    AttributeValue.M typed = DynamoJson.ofItem(KeyArguments.key(shape, key));
    Map<String, AttributeValue> response =
        client.call(
            "GetItem",
            Map.of(
                "TableName", new AttributeValue.S(table),
                "Key", typed,
                "ConsistentRead", new AttributeValue.Bool(true)));
    AttributeValue found = response.get("Item");
    if (found == null) {
      throw CommandException.withExitCode(ExitCodes.NOT_FOUND, "item not found in " + table);
    }
    print(printer.text(Responses.item(found), shape.keys(), context().isOutTerminal()));
    return ExitCodes.OK;
  }
}

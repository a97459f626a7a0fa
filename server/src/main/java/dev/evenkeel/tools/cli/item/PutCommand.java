package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.text.StrictText;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.transfer.PlainJson;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel put`: writes an item.
@Command(
    name = "put",
    description = "Write an item, replacing any item with the same key.",
    footer = {
      "",
      "  evenkeel put places '{\"country\":\"PT\",\"city\":\"Porto\"}'",
      "  evenkeel put places - < porto.json",
      "",
      "DynamoDB JSON is also accepted, for the whole item or for individual values: {\"SS\":[\"a\",\"b\"]} is"
          + " a set, {\"B\":\"aGk=\"} is binary.",
    })
public final class PutCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(
      index = "1",
      paramLabel = "ITEM",
      description = "Item as JSON, or - to read it from standard input.")
  private String item = "";

  public PutCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, SyntaxException, CommandException, InterruptedException {
    if (!(JsonText.parse(argument(item, context())) instanceof AttributeValue.M json)) {
      throw CommandException.usage("the item must be a JSON object, such as {\"city\":\"Porto\"}");
    }
    AttributeValue.M typed = DynamoJson.ofItem(PlainJson.item(json));
    client.call("PutItem", Map.of("TableName", new AttributeValue.S(table), "Item", typed));
    return ExitCodes.OK;
  }

  /// Returns an argument, or standard input in place of `-`.
  static String argument(String given, CommandContext context) throws CommandException {
    if (!given.equals("-")) {
      return given;
    }
    try {
      return StrictText.decode("standard input", context.in().readAllBytes());
    } catch (StrictText.InvalidException e) {
      throw CommandException.usage(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw CommandException.failure("cannot read standard input: " + e.getMessage());
    }
  }
}

package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.TableShape;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel drop`: deletes a table.
@Command(name = "drop", description = "Delete a table and all its items.")
public final class DropCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(names = "--yes", description = "Confirm the deletion.")
  private boolean isMeant;

  public DropCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    if (!isMeant) {
      TableShape shape = TableShape.describe(client, table);
      throw CommandException.usage(
          "this permanently deletes "
              + table
              + " (items: "
              + shape.items()
              + "); pass --yes to confirm");
    }
    client.callOnce("DeleteTable", Map.of("TableName", new AttributeValue.S(table)));
    return ExitCodes.OK;
  }
}

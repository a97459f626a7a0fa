package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.TableShape;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Base class for commands that act on the partitions of a table or global secondary index. These
/// commands work only against Evenkeel.
abstract class AdminCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(
      names = "--index",
      paramLabel = "NAME",
      description = "Use this global secondary or vector index instead of the table.")
  private @Nullable String index;

  AdminCommand(CommandContext context) {
    super(context);
  }

  /// @param tableOrIndex the table or index
  /// @param request a request that already names the table and index
  abstract void run(
      DynamoClient client, TableShape tableOrIndex, Map<String, AttributeValue> request)
      throws ClientException, SyntaxException, CommandException, InterruptedException;

  @Override
  protected final String table() {
    return table;
  }

  @Override
  protected final int run(DynamoClient client)
      throws ClientException, SyntaxException, CommandException, InterruptedException {
    TableShape tableOrIndex = TableShape.describe(client, table);
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("TableName", new AttributeValue.S(table));
    if (index != null) {
      TableShape named = tableOrIndex.index(index);
      if (named == null) {
        throw indexNotFound(tableOrIndex, index);
      }
      request.put("IndexName", new AttributeValue.S(index));
      tableOrIndex = named;
    }
    run(client, tableOrIndex, request);
    return ExitCodes.OK;
  }
}

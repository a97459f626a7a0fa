package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel close-shards`: rolls over the shards of a table on a test server.
@Command(
    name = "close-shards",
    description = "Close the shards of a table's stream, as AWS does every few hours.",
    footer = {
      "",
      "Later changes go to child shards, which a consumer must discover. The server must run with --in-memory or --test-controls."
    })
public final class CloseShardsCommand extends ClientCommand {
  @Parameters(paramLabel = "TABLE", description = "A table with a stream.")
  private String table = "";

  public CloseShardsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    long closed =
        Responses.number(
            client
                .call(
                    DynamoClient.ADMIN + "CloseShards",
                    Map.of("TableName", new AttributeValue.S(table)))
                .get("closed"));
    print("closed " + closed + (closed == 1 ? " shard" : " shards"));
    return ExitCodes.OK;
  }
}

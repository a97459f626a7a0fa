package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel hot`: shows a table's most frequently accessed keys.
@Command(
    name = "hot",
    description = "Show a table's most accessed and most throttled partition keys.",
    footer = {
      "",
      "  evenkeel hot places",
      "",
      "Counts are estimates for the last few minutes, across all nodes and routers.",
    })
public final class HotCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(names = "--json", description = "Print the result as a JSON array.")
  private boolean json;

  public HotCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    List<AttributeValue> keys =
        Responses.elements(
            client
                .call(
                    DynamoClient.ADMIN + "ListHotKeys",
                    Map.of("TableName", new AttributeValue.S(table)))
                .get("Keys"));
    if (json) {
      print(JsonText.text(new AttributeValue.L(keys)));
    } else {
      table(keys).lines().forEach(this::print);
    }
    return ExitCodes.OK;
  }

  static TextTable table(List<AttributeValue> keys) {
    TextTable rows = new TextTable();
    rows.add(List.of("KEY", "REQUESTS", "THROTTLED"));
    for (AttributeValue key : keys) {
      Map<String, AttributeValue> members = Responses.members(key);
      rows.add(
          List.of(
              Responses.text(members.get("key")),
              Long.toString(Responses.number(members.get("requests"))),
              Long.toString(Responses.number(members.get("throttled")))));
    }
    return rows;
  }
}

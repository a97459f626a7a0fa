package dev.evenkeel.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.model.AttributeValue;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel hot`: shows a table's most frequently accessed keys.
@Command(
    name = "hot",
    description = "Show a table's most accessed and most throttled partition keys.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel hot places",
      "",
      "Counts are estimates for the last few minutes, across all nodes and routers.",
    })
final class HotCommand extends TableTask {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(names = "--json", description = "Print the result as a JSON array.")
  private boolean json;

  HotCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String table() {
    return table;
  }

  @Override
  int run(DynamoClient client) throws CallFailure, InterruptedException {
    List<AttributeValue> keys =
        Answers.elements(
            client
                .call(
                    PartitionTask.SERVICE + "ListHotKeys",
                    Map.of("TableName", new AttributeValue.S(table)))
                .get("Keys"));
    if (json) {
      print(new String(JsonText.bytes(new AttributeValue.L(keys)), UTF_8));
    } else {
      table(keys).lines().forEach(this::print);
    }
    return ExitCodes.DONE;
  }

  static TextTable table(List<AttributeValue> keys) {
    TextTable rows = new TextTable();
    rows.add(List.of("KEY", "REQUESTS", "THROTTLED"));
    for (AttributeValue key : keys) {
      Map<String, AttributeValue> members = Answers.members(key);
      rows.add(
          List.of(
              Answers.text(members.get("key")),
              Long.toString(Answers.number(members.get("requests"))),
              Long.toString(Answers.number(members.get("throttled")))));
    }
    return rows;
  }
}

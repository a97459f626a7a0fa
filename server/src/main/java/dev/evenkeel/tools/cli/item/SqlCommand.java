package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ItemPrinter;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.transfer.PlainJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel sql`: runs a PartiQL statement.
@Command(
    name = "sql",
    description = "Run a PartiQL statement: SELECT, INSERT, UPDATE or DELETE.",
    footer = {
      "",
      "  evenkeel sql \"SELECT city, people FROM places WHERE country = 'PT'\"",
      "  evenkeel sql \"DELETE FROM places WHERE country = 'PT' AND city = 'Faro'\"",
      "  evenkeel sql 'SELECT * FROM places WHERE country = ? AND n > ?' PT 100",
      "",
      "Enclose strings in '...'. Enclose names in \"...\" if they are not plain words.",
    })
public final class SqlCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "STATEMENT", description = "PartiQL statement.")
  private String statement = "";

  @Parameters(
      index = "1..*",
      paramLabel = "VALUE",
      description =
          "One value for each ? in the statement, parsed as JSON or else taken as a string.")
  private List<String> values = List.of();

  @Option(names = "--limit", paramLabel = "N", description = "Show at most N items.")
  private long limit = Long.MAX_VALUE;

  @Mixin private ItemPrinter printer = new ItemPrinter();

  public SqlCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, SyntaxException, InterruptedException {
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("Statement", new AttributeValue.S(statement));
    if (!values.isEmpty()) {
      List<AttributeValue> typed = new ArrayList<>();
      for (String value : values) {
        typed.add(DynamoJson.of(value(value)));
      }
      request.put("Parameters", new AttributeValue.L(typed));
    }
    boolean isRead = statement.strip().toLowerCase(Locale.ROOT).startsWith("select");
    long remaining = limit;
    AttributeValue next;
    do {
      Map<String, AttributeValue> response =
          isRead
              ? client.call("ExecuteStatement", request)
              : client.callOnce("ExecuteStatement", request);
      for (AttributeValue json : Responses.elements(response.get("Items"))) {
        if (remaining > 0) {
          printer.next(Responses.item(json), List.of(), context().isOutTerminal(), this::print);
          remaining--;
        }
      }
      next = response.get("NextToken");
      if (next != null) {
        request.put("NextToken", next);
      }
    } while (next != null && remaining > 0 && !context().out().checkError());
    printer.flush(List.of(), this::print);
    return ExitCodes.OK;
  }

  private static AttributeValue value(String text) {
    try {
      return PlainJson.value(JsonText.parse(text));
    } catch (SyntaxException _) {
      return new AttributeValue.S(text);
    }
  }
}

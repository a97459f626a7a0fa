package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.transfer.PlainForm;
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
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel sql \"SELECT city, people FROM places WHERE country = 'PT'\"",
      "  evenkeel sql \"DELETE FROM places WHERE country = 'PT' AND city = 'Faro'\"",
      "  evenkeel sql 'SELECT * FROM places WHERE country = ? AND n > ?' PT 100",
      "",
      "Enclose strings in '...'. Enclose names in \"...\" if they are not plain words.",
    })
final class SqlCommand extends TableTask {
  @Parameters(index = "0", paramLabel = "STATEMENT", description = "PartiQL statement.")
  private String statement = "";

  @Parameters(
      index = "1..*",
      paramLabel = "VALUE",
      description = "One value for each ? in the statement, parsed as JSON or else taken as a string.")
  private List<String> values = List.of();

  @Option(names = "--limit", paramLabel = "N", description = "Show at most N items.")
  private long limit = Long.MAX_VALUE;

  @Mixin private ItemPrinter printer = new ItemPrinter();

  SqlCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  int run(DynamoClient client) throws CallFailure, TextFault, InterruptedException {
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("Statement", new AttributeValue.S(statement));
    if (!values.isEmpty()) {
      List<AttributeValue> typed = new ArrayList<>();
      for (String value : values) {
        typed.add(TypedForm.of(value(value)));
      }
      request.put("Parameters", new AttributeValue.L(typed));
    }
    boolean isRead = statement.strip().toLowerCase(Locale.ROOT).startsWith("select");
    long left = limit;
    AttributeValue next;
    do {
      Map<String, AttributeValue> answer =
          isRead
              ? client.call("ExecuteStatement", request)
              : client.once("ExecuteStatement", request);
      for (AttributeValue json : Answers.elements(answer.get("Items"))) {
        if (left > 0) {
          printer.next(Answers.item(json), List.of(), surroundings().isRead(), this::print);
          left--;
        }
      }
      next = answer.get("NextToken");
      if (next != null) {
        request.put("NextToken", next);
      }
    } while (next != null && left > 0 && !surroundings().out().checkError());
    printer.flush(List.of(), this::print);
    return ExitCodes.DONE;
  }

  private static AttributeValue value(String text) {
    try {
      return PlainForm.value(JsonText.parse(text));
    } catch (TextFault _) {
      return new AttributeValue.S(text);
    }
  }
}

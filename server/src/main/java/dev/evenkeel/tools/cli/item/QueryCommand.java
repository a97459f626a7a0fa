package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel query`: reads the items of one partition key.
@Command(
    name = "query",
    description = "Read the items with a given partition key, in sort key order.",
    footer = {
      "",
      "  evenkeel query places 'country = \"PT\"'",
      "  evenkeel query places 'country = PT and city begins_with Po'",
      "  evenkeel query places 'country = PT' --descending --limit 5",
      "  evenkeel query places 'country = PT' --filter 'people > 100000'",
      "",
      "Sort key operators: = < <= > >= between begins_with. Filters also support <>, in, not, or, contains, exists, missing and DynamoDB's functions. Enclose names that contain spaces or symbols in `backticks`.",
    })
public final class QueryCommand extends PageCommand {
  @Parameters(index = "1", paramLabel = "CONDITION", description = "Key condition.")
  private String condition = "";

  @Option(names = "--descending", description = "Return items in descending sort key order.")
  private boolean isDescending;

  public QueryCommand(CommandContext context) {
    super(context);
  }

  @Override
  String operation() {
    return "Query";
  }

  @Override
  void addParameters(Map<String, AttributeValue> request, ConditionTranslator conditions)
      throws CommandException {
    request.put("KeyConditionExpression", conditions.expression(condition, true));
    request.put("ScanIndexForward", new AttributeValue.Bool(!isDescending));
  }
}

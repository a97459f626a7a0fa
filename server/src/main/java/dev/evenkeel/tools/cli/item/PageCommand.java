package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ItemPrinter;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Base class for `query` and `scan`. Reads pages until the results are exhausted or the limit is
/// reached.
abstract class PageCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(
      names = "--index",
      paramLabel = "NAME",
      description = "Read this index instead of the table.")
  private @Nullable String index;

  @Option(
      names = "--filter",
      paramLabel = "CONDITION",
      description =
          "Show only items that match this condition. Items that are filtered out are still read.")
  private @Nullable String filter;

  @Option(
      names = "--select",
      paramLabel = "NAMES",
      split = ",",
      description = "Show only these attributes, such as city,address.street.")
  private List<String> selected = List.of();

  @Option(names = "--limit", paramLabel = "N", description = "Show at most N items.")
  private long limit = Long.MAX_VALUE;

  @Option(
      names = "--count",
      description = "Print only the number of matching items. This reads them all.")
  private boolean isCount;

  @Mixin private ItemPrinter printer = new ItemPrinter();

  PageCommand(CommandContext context) {
    super(context);
  }

  /// Returns the name of the API operation.
  abstract String operation();

  /// Adds the operation-specific request parameters.
  abstract void addParameters(Map<String, AttributeValue> request, ConditionTranslator conditions)
      throws CommandException;

  @Override
  protected final String table() {
    return table;
  }

  @Override
  protected final int run(DynamoClient client)
      throws ClientException, SyntaxException, CommandException, InterruptedException {
    if (limit < 1) {
      throw CommandException.usage("--limit must be at least 1");
    }
    if (isCount && (limit != Long.MAX_VALUE || !selected.isEmpty())) {
      throw CommandException.usage("--count cannot be combined with --limit or --select");
    }
    TableShape shape = TableShape.describe(client, table);
    ConditionTranslator conditions = new ConditionTranslator(shape.types());
    Map<String, AttributeValue> request = request(shape, conditions);
    long remaining = limit;
    long count = 0;
    do {
      if (filter == null && remaining <= Integer.MAX_VALUE) {
        request.put("Limit", AttributeValue.N.of(remaining));
      }
      Map<String, AttributeValue> response;
      try {
        response = client.call(operation(), request);
      } catch (ClientException failure) {
        throw inUserTerms(failure, shape, conditions);
      }
      count += Responses.number(response.get("Count"));
      for (AttributeValue json : Responses.elements(response.get("Items"))) {
        if (remaining > 0) {
          printer.next(Responses.item(json), keys(shape), context().isOutTerminal(), this::print);
          remaining--;
        }
      }
      AttributeValue last = response.get("LastEvaluatedKey");
      if (last == null) {
        break;
      }
      request.put("ExclusiveStartKey", last);
      // Stop once the limit is reached or the reader has closed the output.
    } while (remaining > 0 && !context().out().checkError());
    if (isCount) {
      print(Long.toString(count));
    } else {
      printer.flush(keys(shape), this::print);
    }
    return ExitCodes.OK;
  }

  private ClientException inUserTerms(
      ClientException failure, TableShape shape, ConditionTranslator conditions) {
    if (!failure.code().equals("ValidationException")) {
      return failure;
    }
    String hint =
        failure.reason().startsWith("Invalid KeyConditionExpression: Syntax error")
            ? "; write a condition such as '" + keys(shape).getFirst() + " = VALUE'"
            : "";
    return new ClientException(
        failure.code(), conditions.withoutPlaceholders(failure.reason()) + hint);
  }

  private List<String> keys(TableShape shape) {
    return index == null ? shape.keys() : shape.indexes().getOrDefault(index, shape.keys());
  }

  private Map<String, AttributeValue> request(TableShape shape, ConditionTranslator conditions)
      throws CommandException {
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("TableName", new AttributeValue.S(table));
    if (index == null) {
      request.put("ConsistentRead", new AttributeValue.Bool(true));
    } else if (shape.indexes().containsKey(index)) {
      request.put("IndexName", new AttributeValue.S(index));
    } else {
      throw indexNotFound(shape, index);
    }
    addParameters(request, conditions);
    if (filter != null) {
      request.put("FilterExpression", conditions.expression(filter, false));
    }
    if (!selected.isEmpty()) {
      request.put("ProjectionExpression", conditions.projection(selected));
    }
    if (isCount) {
      request.put("Select", new AttributeValue.S("COUNT"));
    }
    conditions.addTo(request);
    return request;
  }
}

package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.model.AttributeValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Base class for `query` and `scan`. Reads pages until the results are exhausted or the limit is
/// reached.
abstract class SearchTask extends TableTask {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(names = "--index", paramLabel = "NAME", description = "Read this index instead of the table.")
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

  @Mixin private ItemPrinter printer = new ItemPrinter();

  SearchTask(Surroundings surroundings) {
    super(surroundings);
  }

  /// Returns the name of the API operation.
  abstract String operation();

  /// Adds the operation-specific request parameters.
  abstract void ask(Map<String, AttributeValue> request, Conditions conditions) throws Refusal;

  @Override
  final String table() {
    return table;
  }

  @Override
  final int run(DynamoClient client) throws CallFailure, TextFault, Refusal, InterruptedException {
    if (limit < 1) {
      throw Refusal.misuse("--limit must be at least 1");
    }
    TableShape shape = TableShape.describe(client, table);
    Map<String, AttributeValue> request = request(shape);
    long left = limit;
    do {
      if (filter == null && left <= Integer.MAX_VALUE) {
        request.put("Limit", AttributeValue.N.of(left));
      }
      Map<String, AttributeValue> answer = client.call(operation(), request);
      for (AttributeValue json : Answers.elements(answer.get("Items"))) {
        if (left > 0) {
          printer.next(Answers.item(json), keys(shape), surroundings().isRead(), this::print);
          left--;
        }
      }
      AttributeValue last = answer.get("LastEvaluatedKey");
      if (last == null) {
        break;
      }
      request.put("ExclusiveStartKey", last);
      // Stop once the limit is reached or the reader has closed the output.
    } while (left > 0 && !surroundings().out().checkError());
    printer.flush(keys(shape), this::print);
    return ExitCodes.DONE;
  }

  private List<String> keys(TableShape shape) {
    return index == null ? shape.keys() : shape.indexes().getOrDefault(index, shape.keys());
  }

  private Map<String, AttributeValue> request(TableShape shape) throws Refusal {
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("TableName", new AttributeValue.S(table));
    if (index == null) {
      request.put("ConsistentRead", new AttributeValue.Bool(true));
    } else if (shape.indexes().containsKey(index)) {
      request.put("IndexName", new AttributeValue.S(index));
    } else {
      throw noIndex(shape, index);
    }
    Conditions conditions = new Conditions(shape.types());
    ask(request, conditions);
    if (filter != null) {
      request.put("FilterExpression", conditions.expression(filter, false));
    }
    if (!selected.isEmpty()) {
      request.put("ProjectionExpression", conditions.projection(selected));
    }
    conditions.addTo(request);
    return request;
  }
}

package dev.evenkeel.cli;

import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.model.AttributeValue;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Base class for commands that act on the partitions of a table or global secondary index. These
/// commands work only against Evenkeel.
abstract class PartitionTask extends TableTask {
  /// The `X-Amz-Target` prefix of admin operations.
  static final String SERVICE = "EvenkeelAdmin_1.";

  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(names = "--index", paramLabel = "NAME", description = "Use this global secondary index instead of the table.")
  private @Nullable String index;

  PartitionTask(Surroundings surroundings) {
    super(surroundings);
  }

  /// @param divided the table or index
  /// @param request a request that already names the table and index
  abstract void run(DynamoClient client, TableShape divided, Map<String, AttributeValue> request)
      throws CallFailure, TextFault, Refusal, InterruptedException;

  @Override
  final String table() {
    return table;
  }

  @Override
  final int run(DynamoClient client) throws CallFailure, TextFault, Refusal, InterruptedException {
    TableShape divided = TableShape.describe(client, table);
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("TableName", new AttributeValue.S(table));
    if (index != null) {
      TableShape named = divided.index(index);
      if (named == null) {
        throw noIndex(divided, index);
      }
      request.put("IndexName", new AttributeValue.S(index));
      divided = named;
    }
    run(client, divided, request);
    return ExitCodes.DONE;
  }
}

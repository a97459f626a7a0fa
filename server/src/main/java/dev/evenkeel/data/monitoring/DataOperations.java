package dev.evenkeel.data.monitoring;

import java.util.Set;

/// The API operations whose requests count for availability.
public final class DataOperations {
  /// PartiQL counts as writing until the statement has been parsed.
  private static final Set<String> WRITES =
      Set.of(
          "PutItem",
          "UpdateItem",
          "DeleteItem",
          "BatchWriteItem",
          "TransactWriteItems",
          "ExecuteStatement",
          "BatchExecuteStatement",
          "ExecuteTransaction");

  private static final Set<String> READS =
      Set.of(
          "GetItem",
          "Query",
          "Scan",
          "SearchVectors",
          "BatchGetItem",
          "TransactGetItems",
          "GetRecords");

  private DataOperations() {}

  public static boolean contains(String operation) {
    return READS.contains(operation) || isWrite(operation);
  }

  public static boolean isWrite(String operation) {
    return WRITES.contains(operation);
  }
}

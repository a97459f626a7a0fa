package dev.evenkeel.testing;

import java.net.URI;

/// A running server that a test can use.
///
/// @param endpoint the endpoint for DynamoDB clients, which may use any credentials and any region
public record Evenkeel(URI endpoint) {
  /// Deletes all data and faults, and loads the initial tables again.
  public void reset() {
    AdminClient.call(endpoint, "reset", "{}");
  }

  /// Adds a fault, which lasts until it ends, is cleared or the server is reset.
  ///
  /// @throws IllegalStateException if the fault is invalid
  public void fault(Fault fault) {
    AdminClient.call(endpoint, "fault-add", fault.toJson());
  }

  /// Closes the shards of a table's stream. Later changes go to their children.
  public void closeShards(String table) {
    AdminClient.call(endpoint, "close-shards", "{\"TableName\":" + Fault.quoted(table) + "}");
  }

  public void clearFaults() {
    AdminClient.call(endpoint, "fault-clear", "{}");
  }
}

package dev.evenkeel.platform.telemetry;

import java.util.Collections;
import java.util.Comparator;
import java.util.Map;

/// A finished request. It contains no keys or values.
///
/// @param table the tables that the request names, separated by commas
/// @param error the error name, or empty on success
/// @param stages the nanoseconds of each stage that took any time; they add up to `nanos`
/// @param steps the calls and retries that the request waited for, one after another
/// @param call the call that failed, or else the one that delayed the request most
public record RequestRecord(
    String id,
    String operation,
    String table,
    int status,
    String error,
    long nanos,
    Map<Stage, Long> stages,
    int steps,
    Call call,
    Entries entries) {

  /// A call to a partition. Nodes are given by number, and 0 means none.
  ///
  /// @param replica the last node that received the call
  /// @param acceptor the node whose acknowledgment completed the quorum
  /// @param silent the first node that did not respond
  /// @param queueNanos how long the call waited on the replica
  /// @param failure why the call failed, or empty
  public record Call(
      long partition,
      int replica,
      int acceptor,
      int silent,
      long queueNanos,
      boolean hasHotKey,
      boolean isThrottled,
      String failure) {
    /// Stands in for the call of a request that made none.
    public static final Call NONE = new Call(-1, 0, 0, 0, 0, false, false, "");
  }

  /// The work of a Query or Scan.
  ///
  /// @param skipped deleted entries, which are not included in `scanned`
  public record Entries(long scanned, long returned, long skipped) {}

  public boolean names(String name) {
    return lists(table, name);
  }

  static boolean lists(String tables, String name) {
    return tables.equals(name) || ("," + tables + ",").contains("," + name + ",");
  }

  public long nanos(Stage stage) {
    return stages.getOrDefault(stage, 0L);
  }

  /// Returns the stage that took longest.
  public Stage dominant() {
    return Collections.max(Stage.ALL, Comparator.comparingLong(this::nanos));
  }
}

package dev.evenkeel.data.admin;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of a global table in this region, as `/status` and `DescribeReplicas` report it. Times
/// are empty while they are unknown.
///
/// @param damaged the number of items that differ between regions
public record GlobalTableReport(
    String table,
    String status,
    String coordinator,
    String checked,
    String floor,
    String problem,
    long verification,
    boolean verifying,
    List<Replica> replicas,
    long damaged) {
  /// The table's replica in another region.
  ///
  /// @param compared the share of the table that the current verification has compared
  public record Replica(
      String region,
      String status,
      String contact,
      String problem,
      @Nullable Long lagMillis,
      String receivedUpTo,
      BigDecimal compared,
      String verified) {}
}

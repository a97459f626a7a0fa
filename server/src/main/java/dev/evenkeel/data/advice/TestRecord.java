package dev.evenkeel.data.advice;

import java.math.BigDecimal;
import java.util.List;

/// What the requests of one test show. No string has control characters.
public record TestRecord(
    String test,
    BigDecimal readUnits,
    BigDecimal writeUnits,
    List<Finding> findings,
    List<Permission> permissions) {
  /// @param name the label of a [Mistake], a colon, and a table or a function
  /// @param request the request that shows the mistake
  public record Finding(String name, String request) {}

  /// A permission that a request needed.
  ///
  /// @param function the function under whose role the request ran, or an empty string
  /// @param resource the end of an ARN from `table/` on, or `*`
  public record Permission(String function, String action, String resource) {}

  public boolean isEmpty() {
    return findings.isEmpty() && permissions.isEmpty();
  }
}

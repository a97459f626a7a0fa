package dev.evenkeel.control.autoadmin.table;

/// Receives failures of steps that will be retried.
@FunctionalInterface
public interface Problems {
  /// Reports a failed step.
  ///
  /// @param status the status in which the table is stuck
  void stepFailed(String table, String status, Exception cause);
}

package dev.evenkeel.data.model;

/// Whether a table's configured throughput is enforced.
public enum CapacityMode {
  /// Requests that exceed the throughput are throttled.
  ENFORCE,
  /// Consumed capacity is measured, but nothing is throttled.
  COUNT,
  /// Use the mode that was chosen when the cluster was bootstrapped.
  AS_FOUNDED
}

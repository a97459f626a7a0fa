package dev.evenkeel.data.monitoring;

/// A quantity that [Activity] records.
public enum Measure {
  READS("reads"),
  WRITES("writes"),
  FAILURES("failures"),
  THROTTLED("throttled"),
  READ_HALVES("readUnits"),
  WRITE_HALVES("writeUnits"),
  THROTTLED_PROVISIONED("throttledProvisioned"),
  THROTTLED_PARTITION("throttledPartition"),
  THROTTLED_GROWTH("throttledGrowth"),
  THROTTLED_MAXIMUM("throttledMaximum"),
  THROTTLED_BACKLOG("throttledBacklog"),
  /// The capacity that clients requested from one partition, including throttled requests.
  PARTITION_READ_HALVES("readUnits"),
  PARTITION_WRITE_HALVES("writeUnits");

  private final String label;

  Measure(String label) {
    this.label = label;
  }

  /// Returns the name of the JSON member.
  public String label() {
    return label;
  }

  /// Whether it is counted in half capacity units, instead of in requests.
  public boolean isCapacity() {
    return label.endsWith("Units");
  }
}

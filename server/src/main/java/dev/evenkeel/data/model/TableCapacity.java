package dev.evenkeel.data.model;

/// The throughput settings of a table or index.
///
/// @param mode the billing mode
/// @param readUnits the provisioned read capacity units; 0 in on-demand mode
/// @param writeUnits the provisioned write capacity units; 0 in on-demand mode
/// @param maximum the throughput limit in on-demand mode
/// @param warm the throughput that is available instantly
public record TableCapacity(
    BillingMode mode, long readUnits, long writeUnits, OnDemandMaximum maximum, Warm warm) {
  /// `name()` is the value used in the API.
  public enum BillingMode {
    PROVISIONED,
    PAY_PER_REQUEST
  }

  /// Maximum request units per second in on-demand mode; [#UNBOUNDED] if the client set no limit.
  public record OnDemandMaximum(long readUnits, long writeUnits) {
    public static final long UNBOUNDED = -1;
    public static final OnDemandMaximum NONE = new OnDemandMaximum(UNBOUNDED, UNBOUNDED);
  }

  /// Warm throughput: the units per second that are available instantly. It never decreases.
  public record Warm(long readUnits, long writeUnits) {
    /// The warm throughput of a new on-demand table.
    public static final Warm ON_DEMAND = new Warm(12_000, 4_000);

    /// Returns the maximum of the two, separately for reads and writes.
    public Warm atLeast(Warm other) {
      return new Warm(Math.max(readUnits, other.readUnits), Math.max(writeUnits, other.writeUnits));
    }
  }

  public static TableCapacity provisioned(long readUnits, long writeUnits, Warm warm) {
    return new TableCapacity(
        BillingMode.PROVISIONED, readUnits, writeUnits, OnDemandMaximum.NONE, warm);
  }

  public static TableCapacity onDemand(OnDemandMaximum maximum, Warm warm) {
    return new TableCapacity(BillingMode.PAY_PER_REQUEST, 0, 0, maximum, warm);
  }

  /// Returns a copy with the warm throughput that a new table or index has by default.
  public TableCapacity withDefaultWarm() {
    return new TableCapacity(
        mode,
        readUnits,
        writeUnits,
        maximum,
        onDemand() ? Warm.ON_DEMAND : new Warm(readUnits, writeUnits));
  }

  /// Returns a copy whose warm throughput is at least `more`.
  public TableCapacity warmed(Warm more) {
    return new TableCapacity(mode, readUnits, writeUnits, maximum, warm.atLeast(more));
  }

  /// Returns a copy with different read or write capacity units. The mode must already be
  /// provisioned.
  TableCapacity provisioned(long units, boolean writes) {
    long reads = writes ? readUnits : units;
    long written = writes ? units : writeUnits;
    return provisioned(reads, written, warm.atLeast(new Warm(reads, written)));
  }

  public boolean onDemand() {
    return mode == BillingMode.PAY_PER_REQUEST;
  }

  /// Whether both are provisioned and this one has more read or write capacity.
  public boolean exceeds(TableCapacity other) {
    return !onDemand()
        && !other.onDemand()
        && (readUnits > other.readUnits || writeUnits > other.writeUnits);
  }
}

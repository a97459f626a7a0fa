package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableCapacity.Warm;
import java.util.function.Supplier;

/// Computes the initial partition count of a new table or global index.
///
/// Source: [Partitions and data
/// distribution](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/HowItWorks.Partitions.html)
///
/// @param min the minimum count, regardless of capacity
public record InitialPartitions(Supplier<Integer> min) {
  /// The throughput of one partition, per second.
  private static final long READ_UNITS = 3_000;

  private static final long WRITE_UNITS = 1_000;

  /// The most partitions that capacity alone can require. AWS's default quota keeps a table below
  /// this.
  private static final long BY_CAPACITY_MAX = 100;

  /// @param requested the units per second; the on-demand default requires no extra partitions
  public int count(Warm requested) {
    long needed =
        requested.equals(Warm.ON_DEMAND)
            ? 1
            : Math.ceilDiv(
                requested.readUnits() * WRITE_UNITS + requested.writeUnits() * READ_UNITS,
                READ_UNITS * WRITE_UNITS);
    return (int)
        Math.min(Partitioning.COUNT_MAX, Math.max(min.get(), Math.min(needed, BY_CAPACITY_MAX)));
  }
}

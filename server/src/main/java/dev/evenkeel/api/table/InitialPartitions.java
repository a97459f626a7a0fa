package dev.evenkeel.api.table;

import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.TableCapacity.Warm;

/// Computes the initial partition count of a new table or global index.
///
/// Source: [Partitions and data
/// distribution](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/HowItWorks.Partitions.html)
///
/// @param least the minimum count, regardless of capacity
record InitialPartitions(int least) {
  /// The throughput of one partition, per second.
  private static final long READ_UNITS = 3_000;

  private static final long WRITE_UNITS = 1_000;

  /// The most partitions that capacity alone can require. AWS's default quota keeps a table below
  /// this.
  private static final long BY_CAPACITY_MAX = 100;

  /// @param wanted the units per second; the on-demand default requires no extra partitions
  int count(Warm wanted) {
    long asked =
        wanted.equals(Warm.ON_DEMAND)
            ? 1
            : Math.ceilDiv(
                wanted.readUnits() * WRITE_UNITS + wanted.writeUnits() * READ_UNITS,
                READ_UNITS * WRITE_UNITS);
    return (int)
        Math.min(Partitioning.COUNT_MAX, Math.max(least, Math.min(asked, BY_CAPACITY_MAX)));
  }
}

package dev.evenkeel.frontend.api.capacity;

import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableCapacity.OnDemandMaximum;
import dev.evenkeel.data.model.TableIndex;
import org.jspecify.annotations.Nullable;

/// The read or write throughput of a table or of one of its global indexes.
///
/// @param index null for the table itself
record Resource(Table table, @Nullable TableIndex index, boolean writes) {
  /// A rate high enough to be effectively unlimited.
  private static final long UNLIMITED = 1L << 50;

  long id() {
    return index == null ? table.id() : index.id();
  }

  long meter() {
    return Usage.meter(id(), writes);
  }

  TableCapacity capacity() {
    return index == null ? table.settings().capacity() : index.capacity();
  }

  String arn() {
    return index == null ? table.arn() : table.indexArn(index.name());
  }

  /// Returns the initial rate in half units per second. See [Usage.Terms].
  long rate() {
    TableCapacity capacity = capacity();
    if (!capacity.onDemand()) {
      return Capacity.HALVES * (writes ? capacity.writeUnits() : capacity.readUnits());
    }
    long warm = writes ? capacity.warm().writeUnits() : capacity.warm().readUnits();
    return Math.min(Capacity.HALVES * warm, ceiling());
  }

  /// Returns the maximum on-demand rate in half units per second, or 0 in provisioned mode.
  long ceiling() {
    TableCapacity capacity = capacity();
    if (!capacity.onDemand()) {
      return 0;
    }
    long maximum = maximum();
    return maximum == OnDemandMaximum.UNBOUNDED ? UNLIMITED : Capacity.HALVES * maximum;
  }

  /// Whether an on-demand resource has reached its configured maximum throughput.
  boolean isAtMaximum() {
    return capacity().onDemand() && rate() == ceiling();
  }

  private long maximum() {
    OnDemandMaximum maximum = capacity().maximum();
    return writes ? maximum.writeUnits() : maximum.readUnits();
  }
}

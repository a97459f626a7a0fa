package dev.evenkeel.api.capacity;

import dev.evenkeel.admission.NodeLimits;
import dev.evenkeel.admission.RouterBuckets;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableIndex;
import dev.evenkeel.telemetry.Telemetry;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Admits requests of clients while their tables may be used, and counts what they consume. Any
/// thread; all amounts are half units.
public final class TableAdmission {
  /// The tag of a table that says which share of its requests is throttled whatever is consumed, so
  /// that a test can see what its client does then.
  static final String TAG = "evenkeel:throttle";

  private final RouterBuckets buckets;
  private final Clock clock;
  private final boolean enforces;
  private final Supplier<NodeLimits> node;
  private final CapacityMetrics metrics;
  private final HotTables hot;

  /// Requests on tables that have the tag.
  private final AtomicLong provoked = new AtomicLong();

  /// @param enforces whether tables are held to their throughput; else it is only counted
  /// @param node the limits of the node through which requests enter
  public TableAdmission(
      RouterBuckets buckets,
      Clock clock,
      boolean enforces,
      Supplier<NodeLimits> node,
      Telemetry telemetry) {
    this.node = node;
    this.buckets = buckets;
    this.clock = clock;
    this.enforces = enforces;
    this.metrics = new CapacityMetrics(telemetry);
    this.hot = new HotTables(clock);
  }

  /// Whether an overloaded node forwards the next request that writes to the table. Rejecting it
  /// here is much cheaper than at the leader, and keeps it off the connections between nodes.
  public boolean forwards(Table table) {
    return node.get().forwards(table.id());
  }

  /// Takes tokens for a write, which needs those of all global indexes, too: one that has none left
  /// could not follow.
  ///
  /// @return what the client is told where it may not go on, else null
  public @Nullable ApiException write(Table table, long halves) {
    if (enforces) {
      for (TableIndex index : table.derivation().globalIndexes()) {
        Resource entries = new Resource(table, index, true);
        if (!buckets.hasAny(entries.meter(), entries.rate(), entries.ceiling(), now())) {
          return full(entries);
        }
      }
    }
    @Nullable ApiException refusal = take(new Resource(table, null, true), halves);
    if (refusal == null) {
      node.get().forwarded(table.id(), halves);
    }
    return refusal;
  }

  /// A write has come to its end.
  ///
  /// @param taken for it
  /// @param consumed of the table
  /// @param indexes what it consumed of indexes, by their names
  public void wrote(Table table, long taken, long consumed, Map<String, Long> indexes) {
    long ofTable = consumed;
    for (Map.Entry<String, Long> index : indexes.entrySet()) {
      @Nullable TableIndex global = table.derivation().index(index.getKey());
      if (global == null) {
        ofTable += index.getValue();
      } else {
        used(new Resource(table, global, true), 0, index.getValue());
      }
    }
    used(new Resource(table, null, true), taken, ofTable);
  }

  /// Takes tokens for a read.
  ///
  /// @param number of the table, or of the global index that is read
  /// @return what the client is told where it may not go on, else null
  public @Nullable ApiException read(Table table, long number, long halves) {
    return take(resource(table, number, false), halves);
  }

  /// A read has come to its end.
  public void hasRead(Table table, long number, long taken, long consumed) {
    used(resource(table, number, false), taken, consumed);
  }

  /// What the client is told where a partition refuses a read.
  ///
  /// @param number of the table, or of the global index
  public ApiException readWasThrottled(Table table, long number) {
    return told(Throttle.KEY_RANGE, resource(table, number, false));
  }

  /// What the client is told where a partition throttles a write.
  ///
  /// @param said by the partition: only that it is busy, or which indexes are too far behind
  public ApiException writeWasThrottled(Table table, ApiException said) {
    if (said.isBusyPartition()) {
      return told(Throttle.KEY_RANGE, new Resource(table, null, true));
    }
    metrics.throttled(Throttle.PROVISIONED, true);
    return said;
  }

  /// The keys that are used most.
  public HotTables hot() {
    return hot;
  }

  /// Has a request counted as throttled, once.
  public void throttledRequest() {
    metrics.throttledRequest();
  }

  private static Resource resource(Table table, long number, boolean writes) {
    if (number != table.id()) {
      for (TableIndex index : table.derivation().globalIndexes()) {
        if (index.id() == number) {
          return new Resource(table, index, writes);
        }
      }
    }
    return new Resource(table, null, writes);
  }

  private @Nullable ApiException take(Resource resource, long halves) {
    if (isProvoked(resource.table())) {
      return full(resource);
    }
    boolean isFree =
        !enforces
            || buckets.take(resource.meter(), resource.rate(), resource.ceiling(), halves, now());
    return isFree ? null : full(resource);
  }

  private ApiException full(Resource resource) {
    if (!resource.capacity().onDemand()) {
      return told(Throttle.PROVISIONED, resource);
    }
    return told(resource.isAtMaximum() ? Throttle.ON_DEMAND_MAXIMUM : Throttle.KEY_RANGE, resource);
  }

  private ApiException told(Throttle cause, Resource resource) {
    metrics.throttled(cause, resource.writes());
    return cause.error(resource);
  }

  private void used(Resource resource, long taken, long consumed) {
    metrics.consumed(resource.writes(), consumed);
    if (enforces) {
      buckets.correct(resource.meter(), consumed - taken);
    } else if (!resource.capacity().onDemand()) {
      // It may scale by what is consumed.
      buckets.count(resource.meter(), resource.rate(), resource.ceiling(), consumed, now());
    }
  }

  /// Evenly: of a table with a share of a half every second request is.
  private boolean isProvoked(Table table) {
    if (table.tags().isEmpty()) {
      return false;
    }
    double share = share(table.tags().get(TAG));
    long before = share > 0 ? provoked.getAndIncrement() : 0;
    return Math.floor((before + 1) * share) > Math.floor(before * share);
  }

  private static double share(@Nullable String tag) {
    try {
      return tag == null ? 0 : Math.clamp(Double.parseDouble(tag), 0, 1);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  private long now() {
    return clock.monotonicNanos();
  }
}

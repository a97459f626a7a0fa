package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.PrefixCache;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Table;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores the [ReplicaStatus] of each global table in the system item `replica-status/<table ID>`.
/// Thread-safe.
public final class StatusStore {
  private static final String PREFIX = "replica-status/";

  private static final Codec<ReplicaStatus> CODEC =
      new Codec<>(
          status -> new ItemFields().put("status", AttributeValue.B.of(status.encode())),
          item -> ReplicaStatus.decode(ItemFields.asBytes(item.value("status")).array()));

  private final SystemTable items;
  private final PrefixCache<ReplicaStatus> cache;
  private volatile Map<Long, ReplicaStatus> cached = Map.of();

  StatusStore(SystemTable items) {
    this.items = items;
    this.cache = new PrefixCache<>(items, List.of(PREFIX), CODEC::decode, _ -> {});
  }

  /// Returns the status as of the last refresh. Does not block.
  public ReplicaStatus cached(Table table) {
    return of(table, cached.get(table.id()));
  }

  /// Blocks.
  public ReplicaStatus read(Table table) {
    return of(table, record(table.id()).get());
  }

  /// Blocks.
  ReplicaStatus update(Table table, UnaryOperator<ReplicaStatus> change) {
    return record(table.id()).update(of(table, null), stored -> change.apply(of(table, stored)));
  }

  /// Ignores a status that is left from an earlier global table.
  private static ReplicaStatus of(Table table, @Nullable ReplicaStatus stored) {
    long id = Objects.requireNonNull(table.derivedState().global()).definition().id();
    return stored != null && stored.id() == id ? stored : ReplicaStatus.none(table.id(), id);
  }

  /// Updates the cache, and returns the IDs of the tables that have a status. Blocks.
  Set<Long> refresh() {
    Map<Long, ReplicaStatus> next = new TreeMap<>();
    cache.all().forEach(stored -> next.put(stored.value().table(), stored.value()));
    cached = next;
    return next.keySet();
  }

  boolean isEmpty() {
    return cached.isEmpty();
  }

  /// Blocks.
  void delete(long table) {
    SystemRecord.@Nullable Stored<ReplicaStatus> seen = record(table).read();
    if (seen != null) {
      record(table).delete(seen);
    }
  }

  private SystemRecord<ReplicaStatus> record(long table) {
    return new SystemRecord<>(items, PREFIX + table, CODEC);
  }
}

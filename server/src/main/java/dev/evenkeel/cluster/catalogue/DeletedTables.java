package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableStreams;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Tracks deleted tables whose streams are still readable. Each stream has a system item
/// `deleted/<table>/<label>` with a copy of the table's catalogue entry. A stream can therefore be
/// found from its ARN with one read, even if the table name has been reused. All methods block.
public final class DeletedTables {
  /// Returned by [#retain] if the table has no streams to retain.
  public static final long NO_STREAMS = -1;

  private static final String PREFIX = "deleted/";

  private final PagedRecords<Table> records;
  private final PrefixCache<Table> cache;

  public DeletedTables(SystemTable items) {
    this.records = new PagedRecords<>(items, TableItem.CODEC);
    this.cache = new PrefixCache<>(items, List.of(PREFIX), records::decode, records::forget);
  }

  static boolean isKey(String key) {
    return key.startsWith(PREFIX);
  }

  /// Ends a table's streams at the given time and stores the metadata needed to read them.
  /// Idempotent.
  ///
  /// @param trustedMillis the time by which earlier streams expire
  /// @return the time of the first such call, or [#NO_STREAMS] if the table has no streams
  public long retain(Table table, long nowMillis, long trustedMillis) {
    Table ended =
        table.withDerivedState(derivation ->
            withoutFollowers(derivation.withoutExpiredStreams(trustedMillis), nowMillis));
    List<StreamSettings> streams =
        ended.derivedState().streams().retained(trustedMillis, TableStreams.RETENTION);
    for (StreamSettings stream : streams) {
      if (find(table.name(), stream.label()) == null) {
        records.replace(key(table.name(), stream.label()), null, ended);
      }
    }
    @Nullable Table kept = streams.isEmpty() ? null : find(table.name(), streams.getLast().label());
    return kept == null ? NO_STREAMS : deletedMillis(kept);
  }

  /// Returns when a table was deleted, in wall-clock milliseconds since the epoch.
  public static long deletedMillis(Table kept) {
    TableStreams streams = kept.derivedState().streams();
    @Nullable KinesisDestination destination = streams.destination();
    return destination == null
        ? streams.ended().getLast().endedMillis()
        : destination.changedMillis();
  }

  private static DerivedState withoutFollowers(DerivedState derivation, long nowMillis) {
    DerivedState next = derivation.withStreams(derivation.streams().with(null, nowMillis));
    @Nullable KinesisDestination destination = derivation.streams().destination();
    if (destination != null) {
      next =
          next.withDestination(
              destination.with(KinesisDestination.Status.DISABLING, "", nowMillis));
    }
    for (TableIndex index : derivation.globalIndexes()) {
      next = next.without(index.id());
    }
    return next.configured(next.generation());
  }

  /// Returns the deleted table that had the given stream, or null.
  public @Nullable Table find(String table, String label) {
    @Nullable Stored<Table> stored = records.read(key(table, label));
    return stored == null ? null : stored.value();
  }

  /// Returns all retained tables, without duplicates.
  public List<Table> all() {
    Map<Long, Table> tables = new TreeMap<>();
    cache.all().forEach(each -> tables.put(each.value().id(), each.value()));
    return List.copyOf(tables.values());
  }

  /// Removes the records of a table and its streams.
  public void remove(Table table) {
    for (Stored<Table> each : cache.all()) {
      if (each.value().id() == table.id()) {
        records.delete(each);
      }
    }
  }

  private static String key(String table, String label) {
    return PREFIX + table + "/" + label;
  }
}

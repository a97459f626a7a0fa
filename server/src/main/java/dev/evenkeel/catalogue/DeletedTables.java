package dev.evenkeel.catalogue;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Derivation;
import dev.evenkeel.model.StreamSettings;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableIndex;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Tracks deleted tables whose streams are still readable. Each stream has a system item
/// `deleted/<table>/<label>` with a copy of the table's catalogue entry. A stream can therefore be
/// found from its ARN with one read, even if the table name has been reused. All methods block.
public final class DeletedTables {
  /// Returned by [#keep] if the table has no streams to retain.
  public static final long NOTHING = -1;

  private static final String PREFIX = "deleted/";

  private final SystemTable items;
  private final FollowedItems followed;

  public DeletedTables(SystemTable items) {
    this.items = items;
    this.followed = new FollowedItems(items, PREFIX);
  }

  static boolean isKey(String key) {
    return key.startsWith(PREFIX);
  }

  /// Ends a table's streams at the given time and stores the metadata needed to read them.
  /// Idempotent.
  ///
  /// @return the time of the first such call, or [#NOTHING] if the table has no streams
  public long keep(Table table, long nowMillis) {
    Table ended = table.withDerivation(derivation -> withoutFollowers(derivation, nowMillis));
    List<StreamSettings> streams = ended.derivation().streams().all(nowMillis);
    for (StreamSettings stream : streams) {
      Map<String, AttributeValue> item = new LinkedHashMap<>(TableItem.of(ended, 1).toMap());
      item.put(SystemTable.KEY, new AttributeValue.S(key(table.name(), stream.label())));
      items.putIf(BinaryItem.of(item), null);
    }
    @Nullable Table kept = streams.isEmpty() ? null : find(table.name(), streams.getLast().label());
    return kept == null ? NOTHING : deletedMillis(kept);
  }

  /// Returns when a table was deleted, in wall-clock milliseconds since the epoch.
  public static long deletedMillis(Table kept) {
    return kept.derivation().streams().ended().getLast().endedMillis();
  }

  private static Derivation withoutFollowers(Derivation derivation, long nowMillis) {
    Derivation next = derivation.withStreams(derivation.streams().with(null, nowMillis));
    for (TableIndex index : derivation.globalIndexes()) {
      next = next.without(index.id());
    }
    return next.configured(next.generation());
  }

  /// Returns the deleted table that had the given stream, or null.
  public @Nullable Table find(String table, String label) {
    @Nullable BinaryItem item = items.get(key(table, label));
    return item == null ? null : TableItem.table(item);
  }

  /// Returns all retained tables, without duplicates.
  public List<Table> all() {
    Map<Long, Table> tables = new TreeMap<>();
    followed
        .all()
        .forEach(item -> {
          Table table = TableItem.table(item);
          tables.put(table.id(), table);
        });
    return List.copyOf(tables.values());
  }

  /// Removes the records of a table and its streams.
  public void forget(Table table) {
    for (BinaryItem item : followed.all()) {
      if (TableItem.table(item).id() == table.id()) {
        items.deleteIf(item);
      }
    }
  }

  private static String key(String table, String label) {
    return PREFIX + table + "/" + label;
  }
}

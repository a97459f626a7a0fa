package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A read-only snapshot of a system table.
public final class SystemTableSnapshot implements SystemTable {
  private final Map<String, BinaryItem> items = new LinkedHashMap<>();

  /// @param items the system items of another region or of an earlier time
  public SystemTableSnapshot(List<BinaryItem> items) {
    items.forEach(item -> this.items.put(SystemTable.key(item), item));
  }

  /// Returns the tables in the snapshot, without the internal ones.
  public List<Table> tables() {
    return tables(key -> key.startsWith(TableItem.PREFIX)).stream()
        .filter(table -> !table.isInternal())
        .toList();
  }

  /// Decodes the table records with matching keys.
  List<Table> tables(Predicate<String> keys) {
    PagedRecords<Table> records = new PagedRecords<>(this, TableItem.CODEC);
    return items.values().stream()
        .filter(item -> keys.test(SystemTable.key(item)))
        .map(item -> records.decode(item).value())
        .toList();
  }

  @Override
  public @Nullable BinaryItem get(String key) {
    return items.get(key);
  }

  @Override
  public List<BinaryItem> all() {
    return List.copyOf(items.values());
  }

  @Override
  public boolean putIf(BinaryItem item, @Nullable BinaryItem expected) {
    return false;
  }

  @Override
  public boolean deleteIf(BinaryItem expected) {
    return false;
  }
}

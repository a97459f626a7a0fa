package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A read-only snapshot of a system table.
///
/// @param items the system items of another region or of an earlier time
public record SystemTableSnapshot(List<BinaryItem> items) implements SystemTable {
  /// Returns the tables in the snapshot.
  public List<Table> tables() {
    return items.stream()
        .filter(item -> SystemTable.key(item).startsWith(TableItem.PREFIX))
        .map(item -> TableItem.CODEC.decode(item).value())
        .toList();
  }

  @Override
  public @Nullable BinaryItem get(String key) {
    return items.stream()
        .filter(item -> SystemTable.key(item).equals(key))
        .findFirst()
        .orElse(null);
  }

  @Override
  public List<BinaryItem> all() {
    return items;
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

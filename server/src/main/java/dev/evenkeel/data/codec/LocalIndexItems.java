package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.TableSchema;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Computes the attributes and sizes of an item's local secondary index entries.
public final class LocalIndexItems {
  private LocalIndexItems() {}

  /// Returns the attributes of the item that the index projects.
  public static BinaryItem projected(TableSchema table, LocalIndex index, BinaryItem item) {
    if (index.projection() == LocalIndex.Projection.ALL) {
      return item;
    }
    Set<String> kept = new HashSet<>(index.nonKeyAttributes());
    table.keys().attributes().forEach(attribute -> kept.add(attribute.name()));
    index.keys().attributes().forEach(attribute -> kept.add(attribute.name()));
    return item.only(kept);
  }

  /// Returns the number of bytes by which the item and its largest index entry together exceed the
  /// item size limit, or by which it and all its entries exceed their stored size limit, or 0.
  public static int excessBytes(TableSchema table, @Nullable BinaryItem item) {
    if (item == null || Math.max(item.size(), item.bytes().length) <= Limits.ITEM_BYTES_MAX / 2) {
      return 0;
    }
    int largest = 0;
    int stored = item.bytes().length;
    for (LocalIndex index : table.localIndexes()) {
      @Nullable KeyAttribute sort = index.keys().sort();
      if (sort != null && item.type(sort.name()) != null) {
        BinaryItem entry = projected(table, index, item);
        largest = Math.max(largest, entry.size());
        stored += entry.bytes().length;
      }
    }
    return Math.max(
        Math.max(0, item.size() + largest - Limits.ITEM_BYTES_MAX),
        stored - Limits.INDEXED_ITEM_STORED_BYTES_MAX);
  }
}

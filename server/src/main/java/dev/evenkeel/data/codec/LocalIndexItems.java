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
  /// item size limit, or 0 if they fit.
  public static int excessBytes(TableSchema table, @Nullable BinaryItem item) {
    if (item == null || item.size() <= Limits.ITEM_BYTES_MAX / 2) {
      return 0;
    }
    int largest = 0;
    for (LocalIndex index : table.localIndexes()) {
      @Nullable KeyAttribute sort = index.keys().sort();
      if (sort != null && item.type(sort.name()) != null) {
        largest = Math.max(largest, projected(table, index, item).size());
      }
    }
    return Math.max(0, item.size() + largest - Limits.ITEM_BYTES_MAX);
  }
}

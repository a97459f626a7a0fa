package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.data.codec.BinaryItem;
/// The size at which the items of a table are billed when they are read. As in a write, an indexed
/// vector counts four bytes per dimension.
///
/// @param indexes the table's indexes, or none if no index is a vector index
import dev.evenkeel.data.codec.Vectors;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import java.util.List;
import org.jspecify.annotations.Nullable;

public record BilledSize(List<GlobalIndex> indexes) {
  private static final BilledSize PLAIN = new BilledSize(List.of());

  /// @param table null if it has been deleted
  static BilledSize in(@Nullable Table table) {
    if (table == null) {
      return PLAIN;
    }
    for (TableIndex index : table.derivedState().globalIndexes()) {
      if (index.isVector()) {
        return new BilledSize(table.derivedState().maintained());
      }
    }
    return PLAIN;
  }

  long of(@Nullable BinaryItem item) {
    return indexes.isEmpty() ? BinaryItem.sizeOf(item) : Vectors.packedSize(item, indexes);
  }

  /// Returns a page with its billed size. The items that a filter has removed are no longer known,
  /// so they keep their ordinary size.
  public Page of(Page page, SearchRange range) {
    if (indexes.isEmpty() || !(range instanceof QueryRange own) || own.index() != null) {
      return page;
    }
    long more = page.items().stream().mapToLong(item -> of(item) - item.size()).sum();
    return new Page(
        page.items(), page.evaluated(), page.bytes() + more, page.fetchedBytes(), page.last());
  }
}

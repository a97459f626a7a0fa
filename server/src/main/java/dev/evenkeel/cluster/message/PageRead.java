package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A request for a page of items or local index entries in key order. It is plain data, so it can
/// be sent to another node.
///
/// @param range the stored keys to read, `[from, to)`, all of one kind
/// @param descending whether to start at the end of the range
/// @param itemsMax the maximum number of items to evaluate
/// @param bytesMax the page ends once the evaluated entries and fetched items reach this size
/// @param filter the bound filter expression, or null to return all evaluated items
/// @param fetch how to fetch the item for each index entry, or null to return the entry itself
public record PageRead(
    StoredKeys.Range range,
    boolean descending,
    int itemsMax,
    long bytesMax,
    @Nullable Condition filter,
    @Nullable Fetch fetch) {

  /// Maps an index entry to the stored key of its item.
  ///
  /// @param table the table's ID
  /// @param keys the table's key schema; every index entry contains these attributes
  public record Fetch(long table, KeySchema keys) {
    public byte[] storedKey(BinaryItem entry) {
      AttributeValue partition = entry.get(keys.partition().name());
      KeyAttribute sort = keys.sort();
      return StoredKeys.item(
          table,
          Objects.requireNonNull(partition, "an index entry holds the table's key"),
          sort == null ? null : entry.get(sort.name()));
    }
  }

  /// Returns a copy with a different byte limit.
  public PageRead withBytesMax(long bytes) {
    return bytes == bytesMax
        ? this
        : new PageRead(range, descending, itemsMax, bytes, filter, fetch);
  }

  /// Returns the request for a page that ends after one evaluated item.
  public PageRead ofFirstItem() {
    return new PageRead(range, descending, 1, bytesMax, filter, fetch);
  }

  /// Returns the request for the rest of the page.
  ///
  /// @param before the part that has already been read
  /// @param next the range in which to continue
  public PageRead remainderAfter(Page before, StoredKeys.Range next) {
    return new PageRead(
        next,
        descending,
        itemsMax - before.evaluated(),
        Math.max(1, bytesMax - before.bytes() - before.fetchedBytes()),
        filter,
        fetch);
  }

  public boolean matches(BinaryItem item) {
    return filter == null || filter.test(item);
  }
}

package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.TableSchema;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Decodes stored items without trusting them, because scrub reads data that may be wrong.
final class StoredItems {
  private StoredItems() {}

  /// Returns null if the value is absent or is not a well-formed item.
  static @Nullable BinaryItem parse(byte @Nullable [] value) {
    try {
      return value == null ? null : BinaryItem.parse(value);
    } catch (IOException _) {
      return null;
    }
  }

  /// Returns the stored key of the table item that an item or index entry describes, or null if a
  /// key attribute is missing.
  static byte @Nullable [] itemKey(TableSchema table, @Nullable BinaryItem item) {
    if (item == null) {
      return null;
    }
    for (KeySchema.KeyAttribute key : table.keys().attributes()) {
      @Nullable AttributeValue value = item.get(key.name());
      if (value == null || value.type() != key.type()) {
        return null;
      }
    }
    return new PageRead.Fetch(table.id(), table.keys()).storedKey(item);
  }

  /// Returns the item, or null if the value is absent.
  ///
  /// @throws IOException if the value is malformed or belongs under another key
  static @Nullable BinaryItem require(TableSchema table, byte[] key, byte @Nullable [] value)
      throws IOException {
    @Nullable BinaryItem item = parse(value);
    if (value != null && !Arrays.equals(key, itemKey(table, item))) {
      throw new IOException("it holds a malformed item, so its indexes cannot be checked");
    }
    return item;
  }
}

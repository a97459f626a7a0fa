package dev.evenkeel.service.transaction;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.TableSchema;
import org.jspecify.annotations.Nullable;

/// The key of an item that a transaction reads.
///
/// @param sort null if the table has no sort key
public record ItemKey(TableSchema table, AttributeValue partition, @Nullable AttributeValue sort) {
  byte[] storedKey() {
    return StoredKeys.item(table.id(), partition, sort);
  }
}

package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.TableSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Derives the local index entries and the expiry entry that a partition must hold for an item.
///
/// @param expiryAttribute null if TTL is disabled
public record DerivedEntries(TableSchema table, long group, @Nullable String expiryAttribute) {
  /// Whether the key is that of such an entry.
  public static boolean isEntry(byte[] key) {
    return StoredKeys.isOf(StoredKeys.Kind.LOCAL_INDEX_ENTRY, key)
        || StoredKeys.isOf(StoredKeys.Kind.EXPIRY_ENTRY, key);
  }

  /// @param key the item's stored key
  /// @param item must have the table's key attributes
  public List<Command.Mutation.Put> of(byte[] key, BinaryItem item) {
    List<Command.Mutation> entries = new ArrayList<>();
    if (!table.localIndexes().isEmpty()) {
      KeySchema.@Nullable KeyAttribute sort = table.keys().sort();
      ItemWrite write =
          new ItemWrite(
              table,
              Objects.requireNonNull(item.get(table.keys().partition().name())),
              sort == null ? null : item.get(sort.name()),
              null,
              new ItemWrite.Change.Put(item));
      new LocalIndexEntries(write, entries).change(null, item);
    }
    if (expiryAttribute != null) {
      ItemExpiry.change(group, key, new ItemExpiry.Change(null, item), expiryAttribute, entries);
    }
    return entries.stream().map(Command.Mutation.Put.class::cast).toList();
  }
}

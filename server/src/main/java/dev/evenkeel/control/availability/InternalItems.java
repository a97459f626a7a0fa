package dev.evenkeel.control.availability;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.TableSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Reads and writes the items of an [InternalTable]. Reads are strongly consistent. Methods block,
/// and throw an [ApiException] if a partition does not respond.
///
/// @param what names the table's contents in error messages
public record InternalItems(RequestRouter router, TableSchema schema, String what) {
  public @Nullable BinaryItem get(AttributeValue partitionKey, AttributeValue sortKey) {
    CompletableFuture<ReadOutcome> outcome = new CompletableFuture<>();
    router.read(schema, partitionKey, sortKey, true, outcome::complete);
    if (outcome.join() instanceof ReadOutcome.Item(var item)) {
      return item;
    }
    throw ApiException.internal(what + " cannot be read now");
  }

  /// Returns all items with a partition key.
  public List<BinaryItem> collection(AttributeValue partitionKey) {
    List<BinaryItem> items = new ArrayList<>();
    StoredKeys.Range range = StoredKeys.collection(schema.id(), partitionKey);
    while (true) {
      PageRead read =
          new PageRead(range, false, Integer.MAX_VALUE, Limits.PAGE_BYTES_MAX, null, null);
      Page page = router.page(schema.partitioning(), read, true);
      items.addAll(page.items());
      if (page.last() == null) {
        return items;
      }
      byte[] last = StoredKeys.item(schema.id(), partitionKey, sortKey(page.last()));
      range = new StoredKeys.Range(StoredKeys.successor(last), range.to());
    }
  }

  /// Stores an item, and returns false if the current one does not have the attributes of
  /// `expected`.
  ///
  /// @param expected null if there must be no item
  public boolean putIf(BinaryItem item, @Nullable BinaryItem expected) {
    return write(item, expected, new ItemWrite.Change.Put(item));
  }

  /// Deletes an item unless it has changed.
  public void delete(BinaryItem item) {
    var _ = write(item, item, ItemWrite.Change.Delete.INSTANCE);
  }

  private boolean write(BinaryItem key, @Nullable BinaryItem expected, ItemWrite.Change change) {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    router.write(
        new ItemWrite(
            schema,
            ItemFields.of(key).value(InternalTable.PARTITION_KEY),
            sortKey(key),
            SystemPartition.isAsExpected(expected, InternalTable.PARTITION_KEY),
            change),
        outcome::complete);
    return switch (outcome.join()) {
      case WriteOutcome.Applied _ -> true;
      case WriteOutcome.ConditionFailed _ -> false;
      default -> throw ApiException.internal(what + " cannot be written now");
    };
  }

  private static AttributeValue sortKey(BinaryItem item) {
    return ItemFields.of(item).value(InternalTable.SORT_KEY);
  }
}

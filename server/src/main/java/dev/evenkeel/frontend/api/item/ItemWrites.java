package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.KeyAttributes;
import dev.evenkeel.data.expression.Update;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import org.jspecify.annotations.Nullable;

/// Builds single-item writes for any operation, validating the key, condition and change against
/// the table.
///
/// Every method throws a ValidationException with AWS's message if its input is invalid.
public final class ItemWrites {
  private ItemWrites() {}

  /// Checks the item size limit. Only PutItem looks up the table first.
  public static void checkSize(BinaryItem item) {
    if (item.size() > Limits.ITEM_BYTES_MAX) {
      throw tooLarge();
    }
    if (item.weight() > Limits.ITEM_BYTES_MAX) {
      throw ApiException.storedItemTooLarge();
    }
  }

  static ApiException tooLarge() {
    return ApiException.complete("Item size has exceeded the maximum allowed size");
  }

  public static ItemWrite put(Table table, BinaryItem item, @Nullable Condition condition) {
    ItemKeys.Key key = ItemKeys.ofItem(table, item);
    return write(table.schema(), key, condition, new ItemWrite.Change.Put(item));
  }

  /// @param given exactly the key attributes
  public static ItemWrite update(
      TableSchema table, BinaryItem given, Update update, @Nullable Condition condition) {
    ItemKeys.Key key = ItemKeys.ofKey(table.keys(), given);
    update.rejectKeyUpdates(table.keys());
    KeyAttributes.requireScalars(update, table.keys(), table.indexKeys());
    return write(table, key, condition, new ItemWrite.Change.Modify(update));
  }

  /// @param given exactly the key attributes
  public static ItemWrite delete(
      TableSchema table, BinaryItem given, @Nullable Condition condition) {
    ItemKeys.Key key = ItemKeys.ofKey(table.keys(), given);
    return write(table, key, condition, ItemWrite.Change.Delete.INSTANCE);
  }

  private static ItemWrite write(
      TableSchema table, ItemKeys.Key key, @Nullable Condition condition, ItemWrite.Change change) {
    return new ItemWrite(
        table, key.partition(), key.sort(), ConditionParameters.on(condition, table), change);
  }
}

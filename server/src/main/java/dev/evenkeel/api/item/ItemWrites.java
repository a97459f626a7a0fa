package dev.evenkeel.api.item;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.expression.Condition;
import dev.evenkeel.expression.KeyAttributes;
import dev.evenkeel.expression.Update;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Limits;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableSchema;
import org.jspecify.annotations.Nullable;

/// Builds single-item writes for any operation, validating the key, condition and change against
/// the table.
///
/// Every method throws a ValidationException with AWS's message if its input is invalid.
public final class ItemWrites {
  private ItemWrites() {}

  /// Checks the item size limit. Call before looking up the table.
  public static void checkSize(BinaryItem item) {
    if (item.size() > Limits.ITEM_BYTES_MAX) {
      throw ApiException.complete("Item size has exceeded the maximum allowed size");
    }
  }

  public static ItemWrite put(Table table, BinaryItem item, @Nullable Condition condition) {
    ItemKeys.Key key = ItemKeys.ofItem(table, item);
    return write(table.schema(), key, condition, new ItemWrite.Change.Put(item));
  }

  /// @param given exactly the key attributes
  public static ItemWrite update(
      TableSchema table, BinaryItem given, Update update, @Nullable Condition condition) {
    ItemKeys.Key key = ItemKeys.ofKey(table.keys(), given);
    update.refuseKeys(table.keys());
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

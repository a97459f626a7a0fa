package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.IndexKeys;
import dev.evenkeel.data.codec.LocalIndexItems;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Validates key attributes against a table's schema, using AWS's error messages.
public final class ItemKeys {
  private static final String INVALID = "One or more parameter values were invalid: ";
  private static final String NOT_VALID = "One or more parameter values are not valid. ";

  private ItemKeys() {}

  /// A primary key that matches the schema.
  public record Key(AttributeValue partition, @Nullable AttributeValue sort) {}

  /// Extracts and validates the key of an item to be put.
  static Key ofItem(Table table, BinaryItem item) {
    return ofItem(table.schema(), table.derivedState().maintained(), item);
  }

  private static Key ofItem(TableSchema table, List<GlobalIndex> globalIndexes, BinaryItem item) {
    KeySchema keys = table.keys();
    for (KeyAttribute attribute : keys.attributes()) {
      AttributeValue.Type type = item.type(attribute.name());
      if (type == null) {
        throw ApiException.validation(
            INVALID + "Missing the key " + attribute.name() + " in the item");
      }
      if (type != attribute.type()) {
        throw ApiException.validation(
            INVALID
                + "Type mismatch for key "
                + attribute.name()
                + " expected: "
                + attribute.type()
                + " actual: "
                + type);
      }
    }
    IndexKeys.check(table, globalIndexes, item, IndexKeys.Origin.PUT);
    if (LocalIndexItems.excessBytes(table, item) > 0) {
      throw ItemWrites.tooLarge();
    }
    return checked(keys, item);
  }

  /// Validates the key of a Get, Update or Delete, which must contain exactly the key attributes.
  public static Key ofKey(KeySchema keys, BinaryItem key) {
    if (key.count() != keys.size()) {
      throw mismatch();
    }
    requireTypes(keys, key);
    return checked(keys, key);
  }

  /// Checks that the item has every key attribute with the right type. Batches report a violation
  /// with the generic key mismatch error.
  static void requireTypes(KeySchema keys, BinaryItem item) {
    for (KeyAttribute attribute : keys.attributes()) {
      if (item.type(attribute.name()) != attribute.type()) {
        throw mismatch();
      }
    }
  }

  private static Key checked(KeySchema keys, BinaryItem item) {
    AttributeValue partition = value(keys.partition(), item);
    if (KeyAttribute.bytes(partition) > Limits.PARTITION_KEY_BYTES_MAX) {
      throw ApiException.validation(
          INVALID + "Size of hashkey has exceeded the maximum size limit of2048 bytes");
    }
    KeyAttribute sortAttribute = keys.sort();
    if (sortAttribute == null) {
      return new Key(partition, null);
    }
    AttributeValue sort = value(sortAttribute, item);
    if (KeyAttribute.bytes(sort) > Limits.SORT_KEY_BYTES_MAX) {
      throw ApiException.validation(
          INVALID + "Aggregated size of all range keys has exceeded the size limit of 1024 bytes");
    }
    return new Key(partition, sort);
  }

  private static AttributeValue value(KeyAttribute attribute, BinaryItem item) {
    AttributeValue value = item.get(attribute.name());
    if (value == null) {
      throw mismatch();
    }
    if (KeyAttribute.bytes(value) == 0) {
      throw empty(attribute);
    }
    return value;
  }

  static ApiException empty(KeyAttribute attribute) {
    return ApiException.validation(
        NOT_VALID
            + "The AttributeValue for a key attribute cannot contain an empty "
            + (attribute.type() == AttributeValue.Type.B ? "binary" : "string")
            + " value. Key: "
            + attribute.name());
  }

  private static ApiException mismatch() {
    return ApiException.validation("The provided key element does not match the schema");
  }
}

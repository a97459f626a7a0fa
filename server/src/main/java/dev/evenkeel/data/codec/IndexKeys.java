package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.VectorSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Validates the attributes of an item that are index keys. A put is validated before it is sent.
/// Only the replica knows the result of an update and the current set of global indexes.
public final class IndexKeys {
  private static final String INVALID = "One or more parameter values were invalid: ";
  private static final String NOT_VALID = "One or more parameter values are not valid. ";

  private final TableSchema table;
  private final List<GlobalIndex> globalIndexes;
  private final BinaryItem item;
  private final Origin origin;

  /// Where the values come from, which decides the wording of errors.
  public enum Origin {
    PUT,
    /// The values that an update request contains.
    UPDATE,
    /// The result of an update, with values that were computed or already stored.
    UPDATE_RESULT
  }

  private IndexKeys(
      TableSchema table, List<GlobalIndex> globalIndexes, BinaryItem item, Origin origin) {
    this.table = table;
    this.globalIndexes = globalIndexes;
    this.item = item;
    this.origin = origin;
  }

  /// Checks that each index key attribute has the declared type and is neither empty nor too long,
  /// and that each indexed vector fits its index.
  ///
  /// @throws ApiException a ValidationException with AWS's message
  public static void check(
      TableSchema table, List<GlobalIndex> globalIndexes, BinaryItem item, Origin origin) {
    IndexKeys keys = new IndexKeys(table, globalIndexes, item, origin);
    try {
      for (LocalIndex index : table.localIndexes()) {
        keys.check(index);
      }
      for (GlobalIndex index : globalIndexes) {
        keys.check(index);
      }
    } catch (ApiException any) {
      keys.checkInOrderOfNames();
      throw any;
    }
  }

  /// If several indexes reject the item, AWS reports the first by name.
  private void checkInOrderOfNames() {
    SortedMap<String, Runnable> checks = new TreeMap<>();
    table.localIndexes().forEach(index -> checks.put(index.name(), () -> check(index)));
    globalIndexes.forEach(index -> checks.put(index.name(), () -> check(index)));
    checks.values().forEach(Runnable::run);
  }

  private void check(LocalIndex index) {
    KeyAttribute sort = index.keys().sort();
    if (sort != null) {
      bytes(index.name(), List.of(sort), Limits.SORT_KEY_BYTES_MAX);
    }
  }

  private void check(GlobalIndex index) {
    int partition = bytes(index.name(), index.keys().partition(), Limits.PARTITION_KEY_BYTES_MAX);
    int sort = bytes(index.name(), index.keys().sort(), Limits.SORT_KEY_BYTES_MAX);
    if (partition > Limits.PARTITION_KEY_BYTES_MAX) {
      throw ApiException.validation(
          INVALID + "Aggregated size of all hash keys has exceeded the size limit of 2048 bytes");
    }
    if (sort > Limits.SORT_KEY_BYTES_MAX) {
      throw longSort();
    }
    if (index.vector() != null) {
      checkVector(index.name(), index.vector());
    }
  }

  private void checkVector(String index, VectorSpec spec) {
    for (KeyAttribute filter : spec.filters()) {
      AttributeValue value = item.get(filter.name());
      if (value != null && value.type() != filter.type()) {
        throw mismatch(index, filter, value);
      }
    }
    if (!item.has(spec.attribute())) {
      return;
    }
    float @Nullable [] vector = Vectors.ofItem(item, spec.attribute());
    if (vector == null || vector.length != spec.dimensions()) {
      String problem =
          vector == null
              ? wrongType(spec.attribute())
              : "size for parameter "
                  + spec.attribute()
                  + ", Expected: "
                  + spec.dimensions()
                  + ", Actual: "
                  + vector.length;
      throw ApiException.validation(
          "One or more parameter values were invalid. Invalid " + problem + " IndexName: " + index);
    }
  }

  /// Names the first element that is not a number, or else the whole attribute.
  private String wrongType(String attribute) {
    String expected = ", Expected: 32-bit floating point number";
    List<AttributeValue> elements =
        item.get(attribute) instanceof AttributeValue.L list ? list.values() : List.of();
    for (int i = 0; i < elements.size(); i++) {
      AttributeValue.Type type = elements.get(i).type();
      if (type != AttributeValue.Type.N) {
        return "type for parameter "
            + attribute
            + "["
            + i
            + "]"
            + expected
            + ", Actual: "
            + type
            + ".";
      }
    }
    return "type for parameter " + attribute + expected + " list";
  }

  /// Validates those of the given attributes that the item has, and returns their total size in
  /// bytes.
  ///
  /// @param max the maximum size of each attribute
  private int bytes(String index, List<KeyAttribute> attributes, int max) {
    int sum = 0;
    for (KeyAttribute attribute : attributes) {
      AttributeValue value = item.get(attribute.name());
      if (value != null) {
        if (value.type() != attribute.type()) {
          throw mismatch(index, attribute, value);
        }
        int bytes = KeyAttribute.bytes(value);
        if (bytes == 0) {
          throw empty(index, attribute, origin);
        }
        if (bytes > max) {
          throw tooLong(index, attribute, bytes, max);
        }
        sum += bytes;
      }
    }
    return sum;
  }

  private static ApiException tooLong(String index, KeyAttribute key, int bytes, int max) {
    return ApiException.validation(
        INVALID
            + "Size limit exceeded for Index Key "
            + key.name()
            + " Actual Size: "
            + bytes
            + " bytes Max Size: "
            + max
            + " bytes IndexName: "
            + index);
  }

  private static ApiException longSort() {
    return ApiException.validation(
        INVALID + "Aggregated size of all range keys has exceeded the size limit of 1024 bytes");
  }

  private ApiException mismatch(String index, KeyAttribute key, AttributeValue value) {
    if (origin == Origin.UPDATE_RESULT) {
      return ApiException.validation(
          "The update expression attempted to update the secondary index key to unsupported type");
    }
    return mismatch(index, key, value.type());
  }

  /// Returns the error for a value of the wrong type in an index's key attribute.
  public static ApiException mismatch(String index, KeyAttribute key, AttributeValue.Type type) {
    return ApiException.validation(
        INVALID
            + "Type mismatch for Index Key "
            + key.name()
            + " Expected: "
            + key.type()
            + " Actual: "
            + type
            + " IndexName: "
            + index);
  }

  /// Returns the error for an empty value of an index's key attribute.
  public static ApiException empty(String index, KeyAttribute key, Origin origin) {
    String problem =
        "The AttributeValue for a key attribute cannot contain an empty "
            + (key.type() == AttributeValue.Type.B ? "binary" : "string")
            + " value.";
    return ApiException.validation(
        switch (origin) {
          case PUT ->
              NOT_VALID
                  + "A value specified for a secondary index key is not supported. "
                  + problem
                  + " IndexName: "
                  + index
                  + ", IndexKey: "
                  + key.name();
          case UPDATE, UPDATE_RESULT ->
              NOT_VALID
                  + "The update expression attempted to update a secondary index key to a value"
                  + " that is not supported. "
                  + problem;
        });
  }
}

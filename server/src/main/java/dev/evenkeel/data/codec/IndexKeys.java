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
import java.util.stream.Stream;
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

  /// The operation that produced the item.
  public enum Origin {
    PUT,
    UPDATE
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
    for (LocalIndex index : table.localIndexes()) {
      KeyAttribute sort = index.keys().sort();
      if (sort != null) {
        keys.bytes(index.name(), List.of(sort), Limits.SORT_KEY_BYTES_MAX);
      }
    }
    for (GlobalIndex index : globalIndexes) {
      int partition =
          keys.bytes(index.name(), index.keys().partition(), Limits.PARTITION_KEY_BYTES_MAX);
      int sort = keys.bytes(index.name(), index.keys().sort(), Limits.SORT_KEY_BYTES_MAX);
      if (partition > Limits.PARTITION_KEY_BYTES_MAX) {
        throw ApiException.validation(
            INVALID + "Aggregated size of all hash keys has exceeded the size limit of 2048 bytes");
      }
      if (sort > Limits.SORT_KEY_BYTES_MAX) {
        throw longSort();
      }
      if (index.vector() != null) {
        keys.checkVector(index.name(), index.vector());
      }
    }
  }

  private void checkVector(String index, VectorSpec spec) {
    for (KeyAttribute filter : spec.filters()) {
      AttributeValue value = item.get(filter.name());
      if (value != null && value.type() != filter.type()) {
        throw mismatch(filter, value);
      }
    }
    if (!item.has(spec.attribute())) {
      return;
    }
    float @Nullable [] vector = Vectors.ofItem(item, spec.attribute());
    if (vector == null || vector.length != spec.dimensions()) {
      throw ApiException.validation(
          "One or more parameter values were invalid. Invalid "
              + (vector == null ? "type" : "size")
              + " for parameter "
              + spec.attribute()
              + ", Expected: "
              + (vector == null
                  ? "32-bit floating point number list"
                  : spec.dimensions() + ", Actual: " + vector.length)
              + " IndexName: "
              + index);
    }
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
          throw mismatch(attribute, value);
        }
        int bytes = KeyAttribute.bytes(value);
        if (bytes == 0) {
          throw empty(index, attribute, value);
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

  /// Like AWS, reports the alphabetically first index that uses the key.
  private ApiException mismatch(KeyAttribute key, AttributeValue value) {
    Stream<String> local =
        table.localIndexes().stream()
            .filter(index -> key.equals(index.keys().sort()))
            .map(LocalIndex::name);
    Stream<String> global =
        globalIndexes.stream()
            .filter(index -> index.keys().own().contains(key) || index.definitions().contains(key))
            .map(GlobalIndex::name);
    String first = Stream.concat(local, global).sorted().findFirst().orElseThrow();
    return ApiException.validation(
        INVALID
            + "Type mismatch for Index Key "
            + key.name()
            + " Expected: "
            + key.type()
            + " Actual: "
            + value.type()
            + " IndexName: "
            + first);
  }

  private ApiException empty(String index, KeyAttribute key, AttributeValue value) {
    String problem =
        "The AttributeValue for a key attribute cannot contain an empty "
            + (value.type() == AttributeValue.Type.B ? "binary" : "string")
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
          case UPDATE ->
              NOT_VALID
                  + "The update expression attempted to update a secondary index key to a value"
                  + " that is not supported. "
                  + problem;
        });
  }
}

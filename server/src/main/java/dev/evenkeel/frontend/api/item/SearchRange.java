package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.SortRange;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Partitioning;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedCollection;
import org.jspecify.annotations.Nullable;

/// The stored keys that a Query or Scan reads, from a table or local index ([QueryRange]) or from a
/// global index ([GlobalRange]).
public sealed interface SearchRange permits QueryRange, GlobalRange {
  String INVALID = "The provided starting key is invalid";
  String OUTSIDE_SORT_RANGE = "The provided starting key does not match the range key predicate";

  /// Returns null for the table itself.
  @Nullable String indexName();

  /// Returns the attributes that order the entries: the index's own key, or the table's.
  List<KeyAttribute> orderingAttributes();

  /// Returns the range of all entries that have the same [#orderingAttributes] as this one.
  StoredKeys.Range tiesOf(BinaryItem entry);

  /// Returns the partitions that hold the keys.
  Partitioning partitioning();

  /// Returns one of `segments` equal parts of the whole key range.
  StoredKeys.Range segment(int segment, int segments);

  /// Returns the attributes of an ExclusiveStartKey or LastEvaluatedKey: the table's keys, then the
  /// index's.
  SequencedCollection<KeyAttribute> keyAttributes();

  /// Returns the stored key for these key attributes.
  ///
  /// @throws ApiException a ValidationException if a value is not a valid key
  byte[] storedKey(Map<String, AttributeValue> keyAttributes);

  /// Returns how to fetch the base item of an index entry, or null if no fetch is needed.
  PageRead.@Nullable Fetch fetch(Selection selection);

  /// Whether the stored entries include this attribute of an item.
  boolean projects(String attribute);

  /// Checks the filter of a query by index key. A scan has no such restriction.
  ///
  /// @throws ApiException a ValidationException unless the index projects all the attributes
  default void requireFilterProjected(Collection<String> filtered) {
    List<String> missing = filtered.stream().filter(name -> !projects(name)).toList();
    if (!missing.isEmpty()) {
      throw ApiException.validation(
          "One or more parameter values were invalid: Secondary index "
              + indexName()
              + " does not project one or more filter attributes: "
              + missing);
    }
  }

  /// Returns the capacity consumed by reading a page.
  ConsumedCapacity consumed(String tableName, Page page, boolean consistent);

  /// Returns the part of a range that follows an ExclusiveStartKey.
  ///
  /// @param range the requested range
  /// @param collection the range of all entries with the requested partition key
  /// @throws ApiException a ValidationException if the key does not match the schema or is outside
  ///   the range
  default StoredKeys.Range after(
      BinaryItem startKey,
      StoredKeys.Range range,
      StoredKeys.Range collection,
      boolean descending) {
    byte[] stored = storedKey(startKey);
    boolean hasSortCondition =
        !Arrays.equals(range.from(), collection.from())
            || !Arrays.equals(range.to(), collection.to());
    if (indexName() != null && hasSortCondition && !isWithin(stored, collection)) {
      throw ApiException.validation("The query can return at most one row and cannot be restarted");
    }
    if (!isWithin(stored, range)) {
      throw ApiException.validation(
          isWithin(stored, collection)
              ? OUTSIDE_SORT_RANGE
              : "The provided starting key is outside query boundaries based on provided"
                  + " conditions");
    }
    return descending
        ? new StoredKeys.Range(range.from(), stored)
        : new StoredKeys.Range(StoredKeys.successor(stored), range.to());
  }

  /// Returns the part of a segment that follows an ExclusiveStartKey.
  ///
  /// @return null if the key is in another segment
  /// @throws ApiException a ValidationException if the key does not match the schema
  default StoredKeys.@Nullable Range after(BinaryItem startKey, StoredKeys.Range segment) {
    byte[] stored = storedKey(startKey);
    return isWithin(stored, segment)
        ? new StoredKeys.Range(StoredKeys.successor(stored), segment.to())
        : null;
  }

  /// Whether a key is the last one that a range admits, so that no page can follow it. Always false
  /// for an index, where several entries can have the same index key.
  ///
  /// @throws ApiException a ValidationException if the key does not match the schema
  default boolean endsAt(BinaryItem key, StoredKeys.Range range, boolean descending) {
    if (!(this instanceof QueryRange local) || local.index() != null) {
      return false;
    }
    byte[] stored = storedKey(key);
    return descending
        ? Arrays.equals(stored, range.from())
        : Arrays.equals(StoredKeys.after(stored), range.to());
  }

  /// Returns the LastEvaluatedKey for an item.
  default BinaryItem keyOf(BinaryItem item) {
    return BinaryItem.of(keyAttributes(item));
  }

  private byte[] storedKey(BinaryItem startKey) {
    for (KeyAttribute attribute : keyAttributes()) {
      if (startKey.type(attribute.name()) != attribute.type()) {
        throw ApiException.validation(INVALID);
      }
    }
    Map<String, AttributeValue> given = keyAttributes(startKey);
    if (given.size() != startKey.count()) {
      throw ApiException.validation(INVALID);
    }
    try {
      return storedKey(given);
    } catch (ApiException error) {
      @Nullable KeyAttribute empty = emptyAttribute(startKey);
      throw empty == null
          ? ApiException.validation(INVALID + ": " + error.getMessage())
          : ItemKeys.empty(empty);
    }
  }

  /// Returns the first key attribute whose value has the right type but is empty, or null.
  default @Nullable KeyAttribute emptyAttribute(BinaryItem key) {
    for (KeyAttribute attribute : keyAttributes()) {
      @Nullable AttributeValue value = key.get(attribute.name());
      if (value != null && value.type() == attribute.type() && KeyAttribute.bytes(value) == 0) {
        return attribute;
      }
    }
    return null;
  }

  private Map<String, AttributeValue> keyAttributes(BinaryItem item) {
    Map<String, AttributeValue> attributes = new LinkedHashMap<>();
    for (KeyAttribute attribute : keyAttributes()) {
      attributes.put(
          attribute.name(),
          Objects.requireNonNull(item.get(attribute.name()), "missing key attribute"));
    }
    return attributes;
  }

  /// Returns the condition that a key attribute equals its value in the entry.
  static SortRange equalTo(KeyAttribute attribute, BinaryItem entry) {
    return new SortRange(
        SortRange.Operator.EQ, Objects.requireNonNull(entry.get(attribute.name())), null);
  }

  private static boolean isWithin(byte[] stored, StoredKeys.Range range) {
    return Arrays.compareUnsigned(stored, range.from()) >= 0
        && Arrays.compareUnsigned(stored, range.to()) < 0;
  }
}

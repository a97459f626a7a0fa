package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.KeyCondition;
import dev.evenkeel.data.expression.SortRange;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The stored keys that a Query or Scan reads from a table or one of its local indexes.
///
/// @param index the local index, or null for the table itself
public record QueryRange(TableSchema table, @Nullable LocalIndex index) implements SearchRange {
  /// Returns the key schema that the request must use: the index's if there is one, otherwise the
  /// table's.
  public KeySchema keys() {
    return index == null ? table.keys() : index.keys();
  }

  /// Returns the range that a key condition selects.
  public StoredKeys.Range of(KeyCondition condition) {
    return sorted(collection(condition), condition.sort());
  }

  /// Narrows a collection to the entries whose next key attribute is in the given range.
  static StoredKeys.Range sorted(StoredKeys.Range collection, @Nullable SortRange sort) {
    if (sort == null) {
      return collection;
    }
    AttributeValue operand = sort.operand();
    return switch (sort.operator()) {
      case EQ -> StoredKeys.equalTo(collection, operand);
      case LT -> StoredKeys.between(collection, null, false, operand, false);
      case LE -> StoredKeys.between(collection, null, false, operand, true);
      case GT -> StoredKeys.between(collection, operand, false, null, false);
      case GE -> StoredKeys.between(collection, operand, true, null, false);
      case BETWEEN -> StoredKeys.between(collection, operand, true, sort.upper(), true);
      case BEGINS_WITH -> StoredKeys.beginningWith(collection, operand);
    };
  }

  private StoredKeys.Range collection(KeyCondition condition) {
    return index == null
        ? StoredKeys.collection(table.id(), condition.partition())
        : StoredKeys.collection(table.id(), condition.partition(), index.number());
  }

  @Override
  public @Nullable String indexName() {
    return index == null ? null : index.name();
  }

  @Override
  public List<KeyAttribute> orderingAttributes() {
    return keys().attributes();
  }

  @Override
  public StoredKeys.Range tiesOf(BinaryItem entry) {
    @Nullable KeyAttribute sort = keys().sort();
    return of(
        new KeyCondition(
            SearchRange.equalTo(keys().partition(), entry).operand(),
            sort == null ? null : SearchRange.equalTo(sort, entry)));
  }

  @Override
  public Partitioning partitioning() {
    return table.partitioning();
  }

  @Override
  public StoredKeys.Range segment(int segment, int segments) {
    return index == null
        ? StoredKeys.segment(table.id(), segment, segments)
        : StoredKeys.segment(table.id(), index.number(), segment, segments);
  }

  /// Returns the part of a key condition's range that follows an ExclusiveStartKey.
  ///
  /// @throws ApiException a ValidationException if the key does not match the schema or is outside
  ///   the range
  StoredKeys.Range after(BinaryItem startKey, KeyCondition condition, boolean descending) {
    return after(startKey, of(condition), collection(condition), descending);
  }

  /// Rejects an ExclusiveStartKey that no item can follow. Query never returns such a key.
  void rejectFinalKey(BinaryItem startKey, KeyCondition condition, boolean descending) {
    if (endsAt(startKey, of(condition), descending)) {
      @Nullable SortRange sort = condition.sort();
      throw ApiException.validation(
          sort == null || sort.operator() == SortRange.Operator.EQ
              ? "The provided exclusive start key is invalid"
              : OUTSIDE_SORT_RANGE);
    }
  }

  @Override
  public byte[] storedKey(Map<String, AttributeValue> given) {
    ItemKeys.Key key = ItemKeys.ofKey(table.keys(), only(table.keys(), given));
    if (index == null) {
      return StoredKeys.item(table.id(), key.partition(), key.sort());
    }
    ItemKeys.Key indexKey = ItemKeys.ofKey(index.keys(), only(index.keys(), given));
    return StoredKeys.localIndexEntry(
        table.id(),
        key.partition(),
        index.number(),
        Objects.requireNonNull(indexKey.sort(), "a local index has a sort key"),
        key.sort());
  }

  @Override
  public List<KeyAttribute> keyAttributes() {
    List<KeyAttribute> attributes = new ArrayList<>(table.keys().attributes());
    if (index != null) {
      attributes.addAll(index.keys().attributes());
    }
    return attributes;
  }

  @Override
  public boolean projects(String attribute) {
    return index == null
        || index.projection() == LocalIndex.Projection.ALL
        || index.nonKeyAttributes().contains(attribute)
        || keyAttributes().stream().anyMatch(key -> key.name().equals(attribute));
  }

  @Override
  public PageRead.@Nullable Fetch fetch(Selection selection) {
    return selection.fetch(this);
  }

  @Override
  public ConsumedCapacity consumed(String tableName, Page page, boolean consistent) {
    long halves = Capacity.readHalves(page.bytes(), consistent);
    if (index == null) {
      return new ConsumedCapacity(tableName).table(halves);
    }
    long fetched =
        page.fetchedBytes() == 0 ? 0 : Capacity.readHalves(page.fetchedBytes(), consistent);
    return new ConsumedCapacity(tableName).table(fetched).localIndex(index.name(), halves);
  }

  private static BinaryItem only(KeySchema keys, Map<String, AttributeValue> attributes) {
    Map<String, AttributeValue> kept = new LinkedHashMap<>();
    keys.attributes()
        .forEach(
            each -> kept.put(each.name(), Objects.requireNonNull(attributes.get(each.name()))));
    return BinaryItem.of(kept);
  }
}

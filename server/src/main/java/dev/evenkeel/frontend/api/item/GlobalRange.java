package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalIndexEntry;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.IndexCondition;
import dev.evenkeel.data.expression.SortRange;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partitioning;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// The stored keys that a Query or Scan reads from a global index.
public record GlobalRange(GlobalIndex index) implements SearchRange {
  @Override
  public Partitioning partitioning() {
    return index.partitioning();
  }

  @Override
  public String indexName() {
    return index.name();
  }

  @Override
  public List<KeyAttribute> orderingAttributes() {
    return index.keys().own();
  }

  @Override
  public StoredKeys.Range tiesOf(BinaryItem entry) {
    return of(
        new IndexCondition(
            index.keys().partition().stream()
                .map(key -> SearchRange.equalTo(key, entry).operand())
                .toList(),
            index.keys().sort().stream().map(key -> SearchRange.equalTo(key, entry)).toList()));
  }

  /// Returns the range that a key condition selects.
  public StoredKeys.Range of(IndexCondition condition) {
    StoredKeys.Range range = collection(condition);
    for (SortRange sort : condition.sort()) {
      range = QueryRange.sorted(range, sort);
    }
    return range;
  }

  private StoredKeys.Range collection(IndexCondition condition) {
    return StoredKeys.collection(index.id(), condition.partition());
  }

  /// Returns the part of a key condition's range that follows an ExclusiveStartKey.
  ///
  /// @throws ApiException a ValidationException if the key does not match the schema or is outside
  ///   the range
  StoredKeys.Range after(BinaryItem startKey, IndexCondition condition, boolean descending) {
    return after(startKey, of(condition), collection(condition), descending);
  }

  @Override
  public StoredKeys.Range segment(int segment, int segments) {
    return StoredKeys.segment(index.id(), segment, segments);
  }

  @Override
  public SequencedSet<KeyAttribute> keyAttributes() {
    SequencedSet<KeyAttribute> attributes = new LinkedHashSet<>(index.keys().table().attributes());
    attributes.addAll(index.keys().own());
    return attributes;
  }

  @Override
  public byte[] storedKey(Map<String, AttributeValue> given) {
    GlobalIndexEntry entry = GlobalIndexEntry.of(index, BinaryItem.of(given));
    if (entry == null) {
      throw ApiException.validation("The provided key element does not match the schema");
    }
    return entry.key().array();
  }

  @Override
  public boolean projects(String attribute) {
    return index.projection() == LocalIndex.Projection.ALL
        || index.nonKeyAttributes().contains(attribute)
        || keyAttributes().stream().anyMatch(key -> key.name().equals(attribute));
  }

  /// Returns null: a global index never fetches from the base item, which is in another partition.
  @Override
  public PageRead.@Nullable Fetch fetch(Selection selection) {
    selection.requireProjectedBy(this);
    return null;
  }

  @Override
  public ConsumedCapacity consumed(String tableName, Page page, boolean consistent) {
    return new ConsumedCapacity(tableName)
        .globalIndex(index.name(), Capacity.readHalves(page.bytes(), consistent));
  }
}

package dev.evenkeel.data.model;

import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A global secondary index, which stores entries for a table's items under different keys in its
/// own partitions. A vector index is stored in the same way.
///
/// @param name unique within the table
/// @param id identifies the index's partitions and data; allocated from the same sequence as table
///   IDs
/// @param keys the key schema of the entries
/// @param projection which attributes an entry holds in addition to the table and index keys
/// @param nonKeyAttributes the projected attribute names for `INCLUDE`; otherwise empty
/// @param partitioning maps keys to partitions. The copy held by the table's partitions may be
///   stale; the catalogue is authoritative.
/// @param vector null unless this is a vector index
public record GlobalIndex(
    String name,
    long id,
    Keys keys,
    LocalIndex.Projection projection,
    List<String> nonKeyAttributes,
    Partitioning partitioning,
    @Nullable VectorSpec vector) {
  public GlobalIndex {
    nonKeyAttributes = List.copyOf(nonKeyAttributes);
  }

  /// Creates a global secondary index with a single partition.
  public GlobalIndex(
      String name,
      long id,
      Keys keys,
      LocalIndex.Projection projection,
      List<String> nonKeyAttributes) {
    this(name, id, keys, projection, nonKeyAttributes, new Partitioning(id, 1), null);
  }

  public GlobalIndex named(String other) {
    return new GlobalIndex(other, id, keys, projection, nonKeyAttributes, partitioning, vector);
  }

  /// Returns a copy with the given ID and partition count.
  public GlobalIndex numbered(long number, int count) {
    return with(new Partitioning(number, count));
  }

  /// Returns a copy with a different partitioning, from which it also takes its ID.
  public GlobalIndex with(Partitioning next) {
    return new GlobalIndex(name, next.table(), keys, projection, nonKeyAttributes, next, vector);
  }

  /// Returns a copy that is a vector index if `spec` is not null.
  public GlobalIndex withVector(@Nullable VectorSpec spec) {
    return new GlobalIndex(name, id, keys, projection, nonKeyAttributes, partitioning, spec);
  }

  /// Returns the attributes that the index needs in the table's attribute definitions.
  public List<KeyAttribute> definitions() {
    return vector == null
        ? keys.own()
        : vector.schema().stream().map(VectorSpec.Element::attribute).toList();
  }

  /// Returns the names of the attributes that the index projects, unless it projects all.
  public Set<String> projectedNames() {
    Set<String> names = new HashSet<>(nonKeyAttributes);
    keys.table().attributes().forEach(attribute -> names.add(attribute.name()));
    definitions().forEach(attribute -> names.add(attribute.name()));
    return names;
  }

  /// @param partition the 1–4 partition key attributes
  /// @param sort the 0–4 sort key attributes
  /// @param table the table's primary key, which distinguishes entries with the same index key
  public record Keys(List<KeyAttribute> partition, List<KeyAttribute> sort, KeySchema table) {
    public Keys {
      partition = List.copyOf(partition);
      sort = List.copyOf(sort);
    }

    /// Returns the index's own key attributes: the partition key, then the sort key.
    public List<KeyAttribute> own() {
      List<KeyAttribute> own = new ArrayList<>(partition);
      own.addAll(sort);
      return own;
    }
  }
}

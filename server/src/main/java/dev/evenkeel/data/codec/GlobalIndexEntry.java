package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.VectorSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An entry in a global secondary index or a vector index.
///
/// @param key the entry's stored key in the index partition
/// @param item the projected attributes
public record GlobalIndexEntry(Bytes key, BinaryItem item) {
  /// Returns the index entry for an item.
  ///
  /// @param item null if the item does not exist
  /// @return null if the item is not indexed because a key attribute or its vector is missing or
  ///   invalid
  public static @Nullable GlobalIndexEntry of(GlobalIndex index, @Nullable BinaryItem item) {
    if (item == null) {
      return null;
    }
    List<AttributeValue> partition =
        values(index.keys().partition(), item, Limits.PARTITION_KEY_BYTES_MAX);
    List<AttributeValue> rest = values(index.keys().sort(), item, Limits.SORT_KEY_BYTES_MAX);
    if (partition == null || rest == null) {
      return null;
    }
    for (KeyAttribute attribute : index.keys().table().attributes()) {
      AttributeValue value = item.get(attribute.name());
      if (value == null) {
        throw new IllegalStateException("item is missing table key attribute " + attribute.name());
      }
      rest.add(value);
    }
    byte[] key = StoredKeys.globalIndexEntry(index.id(), partition, rest);
    @Nullable VectorSpec spec = index.vector();
    if (spec == null) {
      return new GlobalIndexEntry(new Bytes(key), projected(index, item));
    }
    float @Nullable [] vector = Vectors.ofItem(item, spec.attribute());
    return vector == null || vector.length != spec.dimensions()
        ? null
        : new GlobalIndexEntry(
            new Bytes(key),
            projected(index, item)
                .with(Map.of(spec.attribute(), AttributeValue.B.of(Vectors.pack(vector)))));
  }

  /// Adds the write cost of an item change to `halves`, in half write units per index name.
  /// Inserting, deleting or updating an entry is one write. Changing its key is two. See also
  /// [IndexCharges].
  public static void charge(
      List<GlobalIndex> indexes,
      @Nullable BinaryItem before,
      @Nullable BinaryItem after,
      Map<String, Long> halves) {
    boolean hasVectors = false;
    for (GlobalIndex index : indexes) {
      hasVectors |= index.vector() != null;
      GlobalIndexEntry oldEntry = of(index, before);
      GlobalIndexEntry newEntry = of(index, after);
      long cost = cost(oldEntry, newEntry);
      if (cost > 0) {
        halves.put(index.name(), cost);
      }
      if (cost > 0 && index.vector() != null) {
        halves.put(
            IndexCharges.VECTOR + index.name(),
            Math.max(Limits.WRITE_UNIT_BYTES, (long) Math.max(size(oldEntry), size(newEntry))));
      }
    }
    if (hasVectors) {
      halves.put(
          IndexCharges.ITEM,
          Capacity.writeHalves(
                  Vectors.packedSize(before, indexes), Vectors.packedSize(after, indexes))
              - Capacity.writeHalves(BinaryItem.sizeOf(before), BinaryItem.sizeOf(after)));
    }
  }

  private static int size(@Nullable GlobalIndexEntry entry) {
    return entry == null ? 0 : entry.item.size();
  }

  private static long cost(
      @Nullable GlobalIndexEntry oldEntry, @Nullable GlobalIndexEntry newEntry) {
    if (oldEntry != null && newEntry != null && oldEntry.key.equals(newEntry.key)) {
      return oldEntry.item.equals(newEntry.item)
          ? 0
          : Capacity.writeHalves(oldEntry.item.size(), newEntry.item.size());
    }
    return (oldEntry == null ? 0 : Capacity.writeHalves(oldEntry.item.size(), 0))
        + (newEntry == null ? 0 : Capacity.writeHalves(0, newEntry.item.size()));
  }

  /// @param bytesMax the maximum combined size of the values
  private static @Nullable List<AttributeValue> values(
      List<KeyAttribute> attributes, BinaryItem item, int bytesMax) {
    List<AttributeValue> values = new ArrayList<>(attributes.size());
    int bytes = 0;
    for (KeyAttribute attribute : attributes) {
      AttributeValue value = item.get(attribute.name());
      if (value == null || value.type() != attribute.type() || KeyAttribute.bytes(value) == 0) {
        return null;
      }
      bytes += KeyAttribute.bytes(value);
      values.add(value);
    }
    return bytes > bytesMax ? null : values;
  }

  private static BinaryItem projected(GlobalIndex index, BinaryItem item) {
    return index.projection() == LocalIndex.Projection.ALL
        ? item
        : item.only(index.projectedNames());
  }
}

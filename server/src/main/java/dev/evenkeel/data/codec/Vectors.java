package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.VectorSpec;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Converts vectors. In an item, a vector is a list of numbers. In an index entry, it is a binary
/// value of little-endian 32-bit floats.
public final class Vectors {
  private Vectors() {}

  /// Returns the numbers of an item's list, or null if the attribute is not a list of numbers in
  /// the range of a float.
  public static float @Nullable [] ofItem(BinaryItem item, String attribute) {
    int at = item.reader().find(attribute);
    ItemReader reader = new ItemReader(item.bytes(), at);
    if (at < 0 || reader.type() != AttributeValue.Type.L) {
      return null;
    }
    reader.skipTag();
    reader.enter();
    float[] vector = new float[reader.varint()];
    for (int i = 0; i < vector.length; i++) {
      if (reader.type() != AttributeValue.Type.N) {
        return null;
      }
      reader.skipTag();
      vector[i] = Float.parseFloat(reader.text());
      if (Float.isInfinite(vector[i])) {
        return null;
      }
    }
    return vector;
  }

  /// Returns the vector of an index entry.
  public static float[] ofEntry(BinaryItem entry, String attribute) {
    int at = entry.reader().find(attribute);
    ItemReader reader = new ItemReader(entry.bytes(), at);
    if (at < 0 || reader.type() != AttributeValue.Type.B) {
      throw new IllegalStateException("the index entry has no vector in " + attribute);
    }
    reader.skipTag();
    int length = reader.varint();
    return unpack(ByteBuffer.wrap(entry.bytes(), reader.position(), length));
  }

  public static float[] unpack(ByteBuffer packed) {
    float[] vector = new float[packed.remaining() / Float.BYTES];
    packed.order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(vector);
    return vector;
  }

  public static byte[] pack(float[] vector) {
    ByteBuffer packed = ByteBuffer.allocate(vector.length * Float.BYTES);
    packed.order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().put(vector);
    return packed.array();
  }

  /// Returns an entry as clients see it, with the shortest decimal form of each float.
  public static BinaryItem withList(BinaryItem entry, String attribute) {
    if (!entry.has(attribute)) {
      return entry;
    }
    List<AttributeValue> numbers = new ArrayList<>();
    for (float each : ofEntry(entry, attribute)) {
      numbers.add(new AttributeValue.N(new BigDecimal(Float.toString(each))));
    }
    return entry.with(Map.of(attribute, new AttributeValue.L(numbers)));
  }

  /// Returns an item's size with four bytes for each dimension of its indexed vectors.
  public static long packedSize(@Nullable BinaryItem item, List<GlobalIndex> indexes) {
    if (item == null) {
      return 0;
    }
    long size = item.size();
    Set<String> seen = new HashSet<>();
    for (GlobalIndex index : indexes) {
      @Nullable VectorSpec spec = index.vector();
      if (spec != null
          && seen.add(spec.attribute())
          && length(item, spec.attribute()) == spec.dimensions()) {
        ItemReader list = new ItemReader(item.bytes(), item.reader().find(spec.attribute()));
        size += (long) Float.BYTES * spec.dimensions() - ValueSize.of(list);
      }
    }
    return size;
  }

  /// Returns -1 unless the attribute is a list.
  private static int length(BinaryItem item, String attribute) {
    if (item.type(attribute) != AttributeValue.Type.L) {
      return -1;
    }
    ItemReader reader = new ItemReader(item.bytes(), item.reader().find(attribute));
    reader.skipTag();
    reader.enter();
    return reader.varint();
  }
}

package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An item, or any map of attributes, in its binary encoding. Immutable and canonical: equal items
/// have equal bytes. The package documentation describes the format.
public final class BinaryItem {
  static final byte VERSION = 0x01;

  /// The item with no attributes.
  public static final BinaryItem EMPTY = new ItemWriter().finish();

  private final byte[] bytes;
  private final int size;

  /// Offset of the attribute count.
  private final int body;

  BinaryItem(byte[] bytes) {
    this.bytes = bytes;
    ItemReader reader = new ItemReader(bytes, 1);
    this.size = reader.varint();
    this.body = reader.position();
  }

  /// Wraps trusted bytes in this format without copying or validating them.
  ///
  /// @throws IllegalArgumentException if the version is unknown
  public static BinaryItem wrap(byte[] bytes) {
    if (bytes.length < 3 || bytes[0] != VERSION) {
      throw new IllegalArgumentException(
          "unknown item format version " + (bytes.length == 0 ? "(empty)" : bytes[0]));
    }
    return new BinaryItem(bytes);
  }

  /// Validates and wraps untrusted bytes, such as those in a message.
  ///
  /// @throws IOException if the bytes are not a valid encoded item
  public static BinaryItem parse(byte[] bytes) throws IOException {
    ItemValidator.check(bytes);
    return new BinaryItem(bytes);
  }

  public static BinaryItem of(Map<String, AttributeValue> attributes) {
    ItemWriter writer = new ItemWriter();
    attributes.forEach((name, value) -> writer.name(name).value(value));
    return writer.finish();
  }

  /// Returns the item size in bytes as DynamoDB calculates it for limits and capacity units.
  public int size() {
    return size;
  }

  /// Returns the item's size, or 0 if the item is null.
  public static int sizeOf(@Nullable BinaryItem item) {
    return item == null ? 0 : item.size;
  }

  /// Returns the size that counts for limits on memory, messages and log entries. It exceeds
  /// [#size] only for an item full of numbers such as 1E+125, which are stored with all zeros.
  public int weight() {
    return Math.max(size, bytes.length / Limits.STORED_BYTES_PER_BYTE);
  }

  /// Returns the item's weight, or 0 if the item is null.
  public static int weightOf(@Nullable BinaryItem item) {
    return item == null ? 0 : item.weight();
  }

  /// Estimates the heap that the attributes take as objects. Many small values take tens of times
  /// their stored size.
  public long decodedBytes() {
    return bytes.length + reader().objectBytesOfMembers();
  }

  /// Returns the number of attributes.
  public int count() {
    return new ItemReader(bytes, body).varint();
  }

  /// Returns the backing array, which callers must not modify.
  public byte[] bytes() {
    return bytes;
  }

  public boolean has(String name) {
    return reader().find(name) >= 0;
  }

  /// Returns the attribute's decoded value, or null if the attribute is absent.
  public @Nullable AttributeValue get(String name) {
    int at = reader().find(name);
    return at < 0 ? null : new ItemReader(bytes, at).value();
  }

  /// Returns the attribute's type without decoding its value, or null if the attribute is absent.
  public AttributeValue.@Nullable Type type(String name) {
    int at = reader().find(name);
    return at < 0 ? null : new ItemReader(bytes, at).type();
  }

  /// Returns the decoded attributes, sorted by name.
  public SequencedMap<String, AttributeValue> toMap() {
    SequencedMap<String, AttributeValue> map = new LinkedHashMap<>();
    ItemReader reader = reader();
    for (int left = reader.varint(); left > 0; left--) {
      map.put(reader.text(), reader.value());
    }
    return map;
  }

  /// Returns a copy that contains only the named attributes.
  public BinaryItem only(Set<String> names) {
    Map<String, AttributeValue> kept = new LinkedHashMap<>();
    for (String name : names) {
      AttributeValue value = get(name);
      if (value != null) {
        kept.put(name, value);
      }
    }
    return of(kept);
  }

  /// Returns a reader positioned at the attribute count.
  public ItemReader reader() {
    return new ItemReader(bytes, body);
  }

  /// Returns a copy with the given attributes added or replaced. A null value removes the
  /// attribute. All other attributes are copied unchanged.
  public BinaryItem with(Map<String, @Nullable AttributeValue> changes) {
    ItemChanges all = new ItemChanges();
    changes.forEach(all::set);
    return all.applyTo(this);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BinaryItem that && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return toMap().toString();
  }
}

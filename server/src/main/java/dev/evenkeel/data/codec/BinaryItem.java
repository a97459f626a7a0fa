package dev.evenkeel.data.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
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

  /// Returns the number of attributes.
  public int count() {
    return new ItemReader(bytes, body).varint();
  }

  /// Returns the backing array, which callers must not modify.
  public byte[] bytes() {
    return bytes;
  }

  public boolean has(String name) {
    return find(name.getBytes(UTF_8)) >= 0;
  }

  /// Returns the attribute's decoded value, or null if the attribute is absent.
  public @Nullable AttributeValue get(String name) {
    int at = find(name.getBytes(UTF_8));
    return at < 0 ? null : new ItemReader(bytes, at).value();
  }

  /// Returns the attribute's type without decoding its value, or null if the attribute is absent.
  public AttributeValue.@Nullable Type type(String name) {
    int at = find(name.getBytes(UTF_8));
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
    byte[][] names = new byte[changes.size()][];
    int next = 0;
    for (String name : changes.keySet()) {
      names[next++] = name.getBytes(UTF_8);
    }
    Arrays.sort(names, Arrays::compareUnsigned);
    ItemWriter writer = new ItemWriter();
    ItemReader reader = reader();
    next = 0;
    for (int left = reader.varint(); left > 0; left--) {
      int order = 1;
      while (next < names.length && (order = compareName(names[next], reader.position())) < 0) {
        write(writer, names[next++], changes);
      }
      if (next < names.length && order == 0) {
        write(writer, names[next++], changes);
        reader.skipBytes(reader.varint());
        reader.skipValue();
      } else {
        writer.copyAttribute(reader);
      }
    }
    while (next < names.length) {
      write(writer, names[next++], changes);
    }
    return writer.finish();
  }

  private static void write(
      ItemWriter writer, byte[] name, Map<String, @Nullable AttributeValue> changes) {
    @Nullable AttributeValue value = changes.get(new String(name, UTF_8));
    if (value != null) {
      writer.name(name).value(value);
    }
  }

  /// Compares `name` with the length-prefixed name at offset `at`.
  private int compareName(byte[] name, int at) {
    ItemReader reader = new ItemReader(bytes, at);
    int length = reader.varint();
    int from = reader.position();
    return Arrays.compareUnsigned(name, 0, name.length, bytes, from, from + length);
  }

  /// Returns the offset of the attribute's value in [#bytes], or −1 if the attribute is absent.
  int find(byte[] name) {
    ItemReader reader = new ItemReader(bytes, body);
    for (int left = reader.varint(); left > 0; left--) {
      int length = reader.varint();
      int from = reader.position();
      int order = Arrays.compareUnsigned(bytes, from, from + length, name, 0, name.length);
      reader.skipBytes(length);
      if (order == 0) {
        return reader.position();
      }
      if (order > 0) {
        return -1;
      }
      reader.skipValue();
    }
    return -1;
  }

  /// Returns the offset of each attribute's value in [#bytes].
  Map<String, Integer> valueOffsets() {
    ItemReader reader = reader();
    int count = reader.varint();
    Map<String, Integer> valueOffsets = HashMap.newHashMap(count);
    for (int left = count; left > 0; left--) {
      String name = reader.text();
      valueOffsets.put(name, reader.position());
      reader.skipValue();
    }
    return valueOffsets;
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

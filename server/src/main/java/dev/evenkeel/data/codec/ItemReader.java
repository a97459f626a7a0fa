package dev.evenkeel.data.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BiFunction;

/// A cursor over an encoded item. Trusts the bytes, because they were validated when written and
/// verified by checksum when read. Not thread-safe.
public final class ItemReader {
  /// About what a string or a number and its reference take on the heap, without the characters.
  private static final int OBJECT_BYTES = 56;

  private final byte[] bytes;
  private int at;

  ItemReader(byte[] bytes, int at) {
    this.bytes = bytes;
    this.at = at;
  }

  public int position() {
    return at;
  }

  /// Returns the underlying array, which callers must not modify.
  public byte[] array() {
    return bytes;
  }

  public int varint() {
    int value = 0;
    for (int shift = 0; shift < 35; shift += 7) {
      byte b = bytes[at++];
      value |= (b & 0x7f) << shift;
      if (b >= 0) {
        return value;
      }
    }
    throw new IllegalStateException("varint longer than 5 bytes at offset " + at);
  }

  public void skipBytes(int count) {
    at += count;
  }

  /// Reads a length-prefixed UTF-8 string.
  public String text() {
    int length = varint();
    String text = new String(bytes, at, length, UTF_8);
    at += length;
    return text;
  }

  /// Returns the type of the value at the cursor without advancing.
  public AttributeValue.Type type() {
    return switch (bytes[at]) {
      case Tags.S -> AttributeValue.Type.S;
      case Tags.N -> AttributeValue.Type.N;
      case Tags.B -> AttributeValue.Type.B;
      case Tags.TRUE, Tags.FALSE -> AttributeValue.Type.BOOL;
      case Tags.NULL -> AttributeValue.Type.NULL;
      case Tags.SS -> AttributeValue.Type.SS;
      case Tags.NS -> AttributeValue.Type.NS;
      case Tags.BS -> AttributeValue.Type.BS;
      case Tags.L -> AttributeValue.Type.L;
      case Tags.M -> AttributeValue.Type.M;
      default -> throw unknownTag();
    };
  }

  /// Skips a value's tag after a call to [#type]. For BOOL, use [#bool] instead.
  public void skipTag() {
    at++;
  }

  /// Reads a BOOL, including its tag.
  public boolean bool() {
    return bytes[at++] == Tags.TRUE;
  }

  /// Enters a set, list or map whose tag has been skipped, leaving the cursor at its element count.
  public void enter() {
    at += Integer.BYTES;
  }

  /// Enters the value at the cursor if it is a map, leaving the cursor at its member count.
  boolean enterMap() {
    boolean isMap = bytes[at] == Tags.M;
    at += isMap ? 1 + Integer.BYTES : 0;
    return isMap;
  }

  /// Compares the name at the cursor with the given one, without advancing.
  int compareName(byte[] name) {
    int start = at;
    int length = varint();
    int order = Arrays.compareUnsigned(bytes, at, at + length, name, 0, name.length);
    at = start;
    return order;
  }

  /// Searches the map whose member count is at the cursor. Returns the offset of the member's
  /// value, or −1 if the member is absent.
  int find(String name) {
    byte[] encoded = name.getBytes(UTF_8);
    for (int left = varint(); left > 0; left--) {
      int order = compareName(encoded);
      skipBytes(varint());
      if (order >= 0) {
        return order == 0 ? at : -1;
      }
      skipValue();
    }
    return -1;
  }

  public void skipValue() {
    switch (bytes[at++]) {
      case Tags.S, Tags.N, Tags.B -> {
        int length = varint();
        at += length;
      }
      case Tags.TRUE, Tags.FALSE, Tags.NULL -> {}
      case Tags.SS, Tags.NS, Tags.BS, Tags.L, Tags.M -> at += Integer.BYTES + bodyBytes();
      default -> throw unknownTag();
    }
  }

  /// Decodes the value at the cursor.
  public AttributeValue value() {
    AttributeValue.Type type = type();
    if (type == AttributeValue.Type.BOOL) {
      return new AttributeValue.Bool(bool());
    }
    at++;
    return switch (type) {
      case S -> new AttributeValue.S(text());
      case N -> new AttributeValue.N(new BigDecimal(text()));
      case B -> new AttributeValue.B(blob());
      case NULL -> AttributeValue.Null.INSTANCE;
      case SS -> new AttributeValue.SS(elements(ItemReader::asText));
      case NS -> new AttributeValue.NS(elements((b, range) -> new BigDecimal(asText(b, range))));
      case BS -> new AttributeValue.BS(elements(ItemReader::asBytes));
      case L -> list();
      case M -> map();
      case BOOL -> throw new IllegalStateException("handled above");
    };
  }

  /// Skips a count and that many attributes, and estimates the overhead of their objects.
  long objectBytesOfMembers() {
    long total = 0;
    for (int left = varint(); left > 0; left--) {
      skipBytes(varint());
      total += 2 * OBJECT_BYTES + objectBytes();
    }
    return total;
  }

  private long objectBytes() {
    if (enterMap()) {
      return 2 * OBJECT_BYTES + objectBytesOfMembers();
    }
    byte tag = bytes[at];
    int contents = at + 1 + Integer.BYTES;
    if (tag == Tags.L) {
      at = contents;
      long total = OBJECT_BYTES;
      for (int left = varint(); left > 0; left--) {
        total += objectBytes();
      }
      return total;
    }
    skipValue();
    return switch (tag) {
      case Tags.SS, Tags.NS, Tags.BS ->
          (1L + new ItemReader(bytes, contents).varint()) * OBJECT_BYTES;
      case Tags.TRUE, Tags.FALSE, Tags.NULL -> OBJECT_BYTES / 2;
      default -> OBJECT_BYTES;
    };
  }

  private int bodyBytes() {
    return (bytes[at] & 0xff) << 24
        | (bytes[at + 1] & 0xff) << 16
        | (bytes[at + 2] & 0xff) << 8
        | (bytes[at + 3] & 0xff);
  }

  private AttributeValue.Bytes blob() {
    int length = varint();
    byte[] copy = Arrays.copyOfRange(bytes, at, at + length);
    at += length;
    return new AttributeValue.Bytes(copy);
  }

  /// The byte range `[from, to)` of one set element.
  private record Range(int from, int to) {}

  private <T> List<T> elements(BiFunction<byte[], Range, T> decode) {
    enter();
    int count = varint();
    List<T> elements = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int length = varint();
      elements.add(decode.apply(bytes, new Range(at, at + length)));
      at += length;
    }
    return elements;
  }

  private static String asText(byte[] bytes, Range range) {
    return new String(bytes, range.from, range.to - range.from, UTF_8);
  }

  private static AttributeValue.Bytes asBytes(byte[] bytes, Range range) {
    return new AttributeValue.Bytes(Arrays.copyOfRange(bytes, range.from, range.to));
  }

  private AttributeValue list() {
    enter();
    int count = varint();
    List<AttributeValue> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      values.add(value());
    }
    return new AttributeValue.L(values);
  }

  private AttributeValue map() {
    enter();
    SequencedMap<String, AttributeValue> values = new LinkedHashMap<>();
    for (int left = varint(); left > 0; left--) {
      values.put(text(), value());
    }
    return new AttributeValue.M(values);
  }

  private IllegalStateException unknownTag() {
    return new IllegalStateException("unknown value tag " + bytes[at] + " at offset " + at);
  }
}

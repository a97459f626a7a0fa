package dev.evenkeel.data.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the output of a [WireWriter] as untrusted input. Every method throws an [IOException] on
/// truncated or invalid bytes and allocates no more than the length of the message. Not
/// thread-safe.
public final class WireReader {
  /// The attribute name used to encode a single value as an item.
  static final String VALUE = "v";

  private final byte[] bytes;
  private @Nullable Reservation memory;
  private int at;

  @SuppressWarnings("ArrayIsStoredDirectly")
  public WireReader(byte[] bytes) {
    this.bytes = bytes;
  }

  /// Makes [#value] reserve the memory of its objects, or throw a `MemoryShortage`.
  public WireReader reserving(@Nullable Reservation reservation) {
    memory = reservation;
    return this;
  }

  public int int8() throws IOException {
    require(1);
    return bytes[at++];
  }

  public boolean bool() throws IOException {
    int value = int8();
    if (value != 0 && value != 1) {
      throw malformed("invalid Boolean: " + value);
    }
    return value == 1;
  }

  public long int64() throws IOException {
    require(Long.BYTES);
    long value = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      value = (value << 8) | (bytes[at++] & 0xff);
    }
    return value;
  }

  /// Reads a non-negative `int`, which must be encoded in its shortest form.
  public int varint() throws IOException {
    long value = 0;
    for (int shift = 0; shift < 7 * ItemWriter.VARINT_BYTES_MAX; shift += 7) {
      int b = int8();
      value |= (long) (b & 0x7f) << shift;
      if (b >= 0) {
        if (value > Integer.MAX_VALUE || (b == 0 && shift > 0)) {
          break;
        }
        return (int) value;
      }
    }
    throw malformed("invalid varint");
  }

  /// Reads a count of elements that each take at least one byte.
  public int count() throws IOException {
    int count = varint();
    require(count);
    return count;
  }

  /// Reads an element count.
  ///
  /// @param max larger counts are rejected
  public int count(int max) throws IOException {
    int count = count();
    if (count > max) {
      throw malformed("count " + count + " exceeds the maximum of " + max);
    }
    return count;
  }

  public byte[] bytes() throws IOException {
    int length = count();
    at += length;
    return Arrays.copyOfRange(bytes, at - length, at);
  }

  /// Reads a string. Invalid UTF-8 is decoded as replacement characters.
  public String text() throws IOException {
    int length = count();
    at += length;
    return new String(bytes, at - length, length, UTF_8);
  }

  public @Nullable String optionalText() throws IOException {
    return bool() ? text() : null;
  }

  /// Reads a format version, which must be the expected one.
  public void version(int expected) throws IOException {
    int version = int8();
    if (version != expected) {
      throw malformed("unknown format version " + version);
    }
  }

  public BinaryItem item() throws IOException {
    return BinaryItem.parse(bytes());
  }

  public @Nullable BinaryItem optionalItem() throws IOException {
    return bool() ? item() : null;
  }

  public AttributeValue value() throws IOException {
    BinaryItem item = item();
    if (memory != null) {
      memory.add(item.decodedBytes());
    }
    AttributeValue value = item.get(VALUE);
    if (value == null || item.count() != 1) {
      throw malformed("expected a single value");
    }
    return value;
  }

  /// Reads one element of a list.
  @FunctionalInterface
  public interface Element<T> {
    T read() throws IOException;
  }

  /// Reads a count of at most `max`, and that many elements.
  public <T> List<T> list(int max, Element<T> element) throws IOException {
    List<T> elements = new ArrayList<>();
    for (int left = count(max); left > 0; left--) {
      elements.add(element.read());
    }
    return elements;
  }

  /// Reads a value that is encoded as its index in `values`.
  public <T> T oneOf(List<T> values) throws IOException {
    int index = int8();
    if (index < 0 || index >= values.size()) {
      throw malformed(index + " is not a valid index into " + values);
    }
    return values.get(index);
  }

  public boolean hasMore() {
    return at < bytes.length;
  }

  /// Checks that the whole message has been read.
  public void end() throws IOException {
    if (at < bytes.length) {
      throw malformed(bytes.length - at + " trailing bytes");
    }
  }

  /// Returns an exception that reports invalid bytes before the current offset.
  public IOException malformed(String problem) {
    return new IOException("malformed message: " + problem + ", before offset " + at);
  }

  private void require(int count) throws IOException {
    if (bytes.length - at < count) {
      throw malformed("unexpected end of input");
    }
  }
}

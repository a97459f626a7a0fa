package dev.evenkeel.data.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes a message between nodes field by field, for a [WireReader] to read in the same order. The
/// package documentation describes the field encodings. Not thread-safe.
public final class WireWriter {
  private byte[] bytes;
  private int at;
  private @Nullable ItemWriter values;
  private @Nullable MessageDigest digest;
  private long repeatBytesLeft;

  /// @param bytesExpected the initial capacity; the buffer grows as needed
  public WireWriter(int bytesExpected) {
    this.bytes = new byte[bytesExpected];
  }

  /// Lets expressions write this many bytes of repeated values and names, before they use
  /// references.
  public WireWriter repeating(long bytesMax) {
    repeatBytesLeft = bytesMax;
    return this;
  }

  /// Whether this much may still be written again; see [#repeating].
  public boolean tryRepeat(int length) {
    repeatBytesLeft -= length;
    return repeatBytesLeft >= 0;
  }

  /// Passes the message to a digest in pieces. [#finish] then returns only the last piece.
  public WireWriter streamingTo(MessageDigest target) {
    digest = target;
    return this;
  }

  public WireWriter int8(int value) {
    ensure(1);
    bytes[at++] = (byte) value;
    return this;
  }

  public WireWriter bool(boolean value) {
    return int8(value ? 1 : 0);
  }

  public WireWriter int64(long value) {
    ensure(Long.BYTES);
    for (int shift = 56; shift >= 0; shift -= 8) {
      bytes[at++] = (byte) (value >>> shift);
    }
    return this;
  }

  /// @param value must not be negative
  public WireWriter varint(int value) {
    ensure(ItemWriter.VARINT_BYTES_MAX);
    at = ItemWriter.putVarint(bytes, at, value);
    return this;
  }

  /// Writes a length-prefixed byte array.
  public WireWriter bytes(byte[] value) {
    varint(value.length);
    ensure(value.length);
    System.arraycopy(value, 0, bytes, at, value.length);
    at += value.length;
    return this;
  }

  public WireWriter text(String value) {
    return bytes(value.getBytes(UTF_8));
  }

  /// Writes a presence flag, followed by the string unless it is null.
  public WireWriter optionalText(@Nullable String value) {
    bool(value != null);
    return value == null ? this : text(value);
  }

  public WireWriter item(BinaryItem item) {
    return bytes(item.bytes());
  }

  /// Writes a presence flag, followed by the item unless it is null.
  public WireWriter optionalItem(@Nullable BinaryItem item) {
    bool(item != null);
    return item == null ? this : item(item);
  }

  /// Writes a value as an item with the single attribute `v`.
  public WireWriter value(AttributeValue value) {
    return item(encode(value));
  }

  /// Returns the item that [#value] writes.
  public BinaryItem encode(AttributeValue value) {
    if (values == null) {
      values = new ItemWriter();
    }
    values.name(WireReader.VALUE).value(value);
    return values.finish();
  }

  /// Writes the number of elements, and passes each to `element`, which must write it.
  public <T> WireWriter list(Collection<T> elements, Consumer<T> element) {
    varint(elements.size());
    elements.forEach(element);
    return this;
  }

  /// Writes a value as its index in `values`.
  public <T> WireWriter oneOf(List<T> values, T value) {
    return int8(values.indexOf(value));
  }

  /// Returns the encoded message. The writer must not be used afterwards.
  public byte[] finish() {
    return at == bytes.length ? bytes : Arrays.copyOf(bytes, at);
  }

  private void ensure(int more) {
    if (digest != null && bytes.length - at < more) {
      digest.update(bytes, 0, at);
      at = 0;
    }
    if (bytes.length - at < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, at + more));
    }
  }
}

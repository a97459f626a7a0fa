package dev.evenkeel.frontend.api.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.evenkeel.data.codec.ItemReader;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/// The prefix of an attribute, up to its value's content, in both stored and JSON form. Recently
/// used prefixes are cached, because a table's items repeat the same few. Immutable.
///
/// ```
/// stored  = name length ‖ name ‖ tag        written = ,"name":{"S":"
/// ```
final class AttributeHead {
  /// The cache size; must be a power of two.
  private static final int CACHE_SIZE = 1 << 10;

  private static final int CACHED_BYTES_MAX = 64;

  private static final AtomicReferenceArray<@Nullable AttributeHead> CACHE =
      new AtomicReferenceArray<>(CACHE_SIZE);

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final byte[] stored;

  /// The first eight stored bytes, padded with zeros. Most heads are no longer.
  private final long firstWord;

  private final byte[] written;
  private final ValueHead value;

  private AttributeHead(byte[] stored, String name, ValueHead value) {
    byte[] quoted = JsonStringEncoder.getInstance().quoteAsUTF8(name);
    byte[] suffix = ("\":" + value.json()).getBytes(US_ASCII);
    this.stored = stored;
    this.firstWord = (long) WORDS.get(Arrays.copyOf(stored, Long.BYTES), 0);
    this.value = value;
    this.written =
        ByteBuffer.allocate(2 + quoted.length + suffix.length)
            .put((byte) ',')
            .put((byte) '"')
            .put(quoted)
            .put(suffix)
            .array();
  }

  /// Consumes the head at the reader's position. Thread-safe.
  static AttributeHead next(ItemReader in) {
    int from = in.position();
    int length = in.varint();
    int slot = hash(in.array(), in.position(), length) & (CACHE_SIZE - 1);
    in.skipBytes(-(in.position() - from));
    AttributeHead cached = CACHE.getAcquire(slot);
    if (cached == null || !cached.skip(in)) {
      cached = read(in);
      if (cached.stored.length <= CACHED_BYTES_MAX) {
        CACHE.setRelease(slot, cached);
      }
    }
    return cached;
  }

  private static AttributeHead read(ItemReader in) {
    int from = in.position();
    String name = in.text();
    ValueHead value = ValueHead.next(in);
    return new AttributeHead(Arrays.copyOfRange(in.array(), from, in.position()), name, value);
  }

  /// Consumes this head if it is at the reader's position. Returns whether it was.
  boolean skip(ItemReader in) {
    byte[] bytes = in.array();
    int from = in.position();
    int length = stored.length;
    // The remaining input may be shorter than this head.
    int left = bytes.length - from;
    boolean matches =
        (length <= Long.BYTES && left >= Long.BYTES)
            ? Long.numberOfTrailingZeros((long) WORDS.get(bytes, from) ^ firstWord)
                >= Byte.SIZE * length
            : length <= left && Arrays.equals(stored, 0, length, bytes, from, from + length);
    if (matches) {
      in.skipBytes(length);
    }
    return matches;
  }

  /// Returns the JSON form, including the leading comma. Do not modify the array.
  byte[] written() {
    return written;
  }

  /// Returns the kind of value that follows.
  ValueHead value() {
    return value;
  }

  /// Hashes the name and the tag that follows it.
  private static int hash(byte[] bytes, int from, int length) {
    int hash = length;
    for (int i = from; i <= from + length; i++) {
      hash = 31 * hash + bytes[i];
    }
    return hash ^ hash >>> 10;
  }
}

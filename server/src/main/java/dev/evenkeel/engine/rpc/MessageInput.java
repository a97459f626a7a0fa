package dev.evenkeel.engine.rpc;

import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads fields in the protobuf wire format sequentially. Not thread-safe.
///
/// ```java
/// while (in.next()) {
///   switch (in.field()) {
///     case 1 -> ballot = in.varint();
///     case 2 -> payload = in.bytes();
///     default -> {}                       // unknown: skipped
///   }
/// }
/// ```
///
/// Every read method throws an [IOException] if the input is malformed.
public final class MessageInput {
  private static final int VARINT_BITS_MAX = 64;

  /// Maximum nesting depth. No legitimate message comes close to it.
  private static final int DEPTH_MAX = 64;

  private final ByteBuffer buffer;
  private final int depth;
  private @Nullable Reservation memory;
  private int field;
  private int type;

  /// Whether the current field's value has not been read yet.
  private boolean unread;

  /// Creates a reader for the buffer's remaining bytes. Does not change the buffer's position or
  /// limit.
  MessageInput(ByteBuffer buffer) {
    this(buffer.slice(), 0);
  }

  private MessageInput(ByteBuffer slice, int depth) {
    this.buffer = slice.order(ByteOrder.LITTLE_ENDIAN);
    this.depth = depth;
  }

  /// Returns the reservation for what a request becomes when it is decoded, or null for other
  /// messages.
  public @Nullable Reservation memory() {
    return memory;
  }

  MessageInput reserving(@Nullable Reservation reservation) {
    memory = reservation;
    return this;
  }

  public static MessageInput of(byte[] message) {
    return new MessageInput(ByteBuffer.wrap(message));
  }

  /// Advances to the next field, skipping the current value if it was not read. Returns false at
  /// the end of the message.
  public boolean next() throws IOException {
    if (unread) {
      skip();
    }
    if (!buffer.hasRemaining()) {
      return false;
    }
    long key = raw();
    long number = key >>> 3;
    if (number < 1 || number > MessageOutput.FIELD_MAX) {
      throw new IOException("invalid field number in message: " + number);
    }
    field = (int) number;
    type = (int) key & 7;
    unread = true;
    return true;
  }

  /// Returns the current field's number.
  public int field() {
    return field;
  }

  public long varint() throws IOException {
    consume(MessageOutput.VARINT);
    return raw();
  }

  /// Reads a varint that must be a non-negative `int`.
  public int count() throws IOException {
    long value = varint();
    if (value < 0 || value > Integer.MAX_VALUE) {
      throw new IOException("field " + field + " of a message is out of bounds: " + value);
    }
    return (int) value;
  }

  public long signed() throws IOException {
    long value = varint();
    return value >>> 1 ^ -(value & 1);
  }

  public boolean flag() throws IOException {
    return varint() != 0;
  }

  public long fixed64() throws IOException {
    consume(MessageOutput.FIXED64);
    require(Long.BYTES);
    return buffer.getLong();
  }

  public int fixed32() throws IOException {
    consume(MessageOutput.FIXED32);
    require(Integer.BYTES);
    return buffer.getInt();
  }

  /// Returns a copy of the field's bytes.
  public byte[] bytes() throws IOException {
    ByteBuffer view = view();
    int from = view.arrayOffset() + view.position();
    return Arrays.copyOfRange(view.array(), from, from + view.remaining());
  }

  /// Returns the field's bytes without copying. The view stays valid for as long as it is held, and
  /// it keeps the whole frame in memory.
  public ByteBuffer view() throws IOException {
    consume(MessageOutput.BYTES);
    long length = raw();
    if (length < 0 || length > buffer.remaining()) {
      throw truncated();
    }
    ByteBuffer view = buffer.slice(buffer.position(), (int) length);
    buffer.position(buffer.position() + (int) length);
    return view;
  }

  public String text() throws IOException {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(view()).toString();
    } catch (CharacterCodingException e) {
      throw new IOException("field " + field + " of a message is not UTF-8", e);
    }
  }

  /// Returns a reader for a nested message.
  public MessageInput message() throws IOException {
    if (depth == DEPTH_MAX) {
      throw new IOException("a message is nested more than " + DEPTH_MAX + " deep");
    }
    return new MessageInput(view(), depth + 1);
  }

  private void consume(int expectedType) throws IOException {
    if (!unread) {
      throw new IllegalStateException("field " + field + " is read twice");
    }
    if (type != expectedType) {
      throw new IOException("field " + field + " of a message has wire type " + type);
    }
    unread = false;
  }

  private void skip() throws IOException {
    switch (type) {
      case MessageOutput.VARINT -> varint();
      case MessageOutput.FIXED64 -> fixed64();
      case MessageOutput.BYTES -> view();
      case MessageOutput.FIXED32 -> fixed32();
      default -> throw new IOException("field " + field + " has the unknown wire type " + type);
    }
  }

  private long raw() throws IOException {
    long value = 0;
    for (int shift = 0; shift < VARINT_BITS_MAX; shift += 7) {
      require(1);
      byte next = buffer.get();
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new IOException("varint in message has more than ten bytes");
  }

  private void require(int bytes) throws IOException {
    if (buffer.remaining() < bytes) {
      throw truncated();
    }
  }

  private IOException truncated() {
    return new IOException("message is truncated in field " + field);
  }
}

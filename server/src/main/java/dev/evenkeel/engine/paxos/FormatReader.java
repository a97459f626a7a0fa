package dev.evenkeel.engine.paxos;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// Decodes data written by a [FormatWriter]. Malformed input causes an [IOException], and memory
/// use is bounded by the size of the input. Not thread-safe.
final class FormatReader {
  /// Maximum number of members in a configuration.
  static final int MEMBERS_MAX = 64;

  private static final int NUMBER_BITS_MAX = 63;

  private final ByteBuffer buffer;
  private final byte kind;

  /// Creates a reader for the buffer's remaining bytes. Does not change the buffer's position or
  /// limit.
  FormatReader(ByteBuffer bytes) throws IOException {
    buffer = bytes.slice().order(ByteOrder.BIG_ENDIAN);
    byte version = readByte();
    if (version != FormatWriter.VERSION) {
      throw new IOException("unknown format version " + version);
    }
    kind = readByte();
  }

  /// Returns the kind of message or record, from the header.
  byte kind() {
    return kind;
  }

  IOException unknownKind() {
    return new IOException("unknown kind " + kind);
  }

  /// Checks that all input has been consumed and returns `read`.
  <T> T end(T read) throws IOException {
    if (buffer.hasRemaining()) {
      throw new IOException(buffer.remaining() + " trailing bytes");
    }
    return read;
  }

  byte readByte() throws IOException {
    require(1);
    return buffer.get();
  }

  boolean flag() throws IOException {
    byte value = readByte();
    if (value < 0 || value > 1) {
      throw new IOException("invalid Boolean value: " + value);
    }
    return value == 1;
  }

  /// Reads a non-negative number.
  long number() throws IOException {
    long value = raw();
    if (value < 0) {
      throw new IOException("number is too large");
    }
    return value;
  }

  /// Reads an element count and checks that the input can hold that many elements of at least
  /// `bytesEach` bytes.
  int count(int bytesEach) throws IOException {
    long count = number();
    if (count > buffer.remaining() / bytesEach) {
      throw new IOException(count + " elements do not fit in " + buffer.remaining() + " bytes");
    }
    return (int) count;
  }

  long signed() throws IOException {
    long value = raw();
    return value >>> 1 ^ -(value & 1);
  }

  long identity() throws IOException {
    require(Long.BYTES);
    return buffer.getLong();
  }

  Ballot ballot() throws IOException {
    return new Ballot(number(), identity());
  }

  Configuration configuration() throws IOException {
    long generation = number();
    int size = count(Long.BYTES + 1);
    if (size > MEMBERS_MAX) {
      throw new IOException("too many members in configuration: " + size);
    }
    List<Member> members = new ArrayList<>(size);
    for (int i = 0; i < size; i++) {
      members.add(member());
    }
    try {
      return new Configuration(generation, members);
    } catch (IllegalArgumentException e) {
      throw new IOException("invalid configuration: " + e.getMessage(), e);
    }
  }

  private Member member() throws IOException {
    long node = identity();
    byte value = readByte();
    return switch (value) {
      case FormatWriter.STORAGE -> new Member(node, Member.Kind.STORAGE);
      case FormatWriter.LOG -> new Member(node, Member.Kind.LOG);
      case FormatWriter.WAITING_STAND_IN, FormatWriter.COPYING_STAND_IN ->
          new Member(
              node,
              Member.Kind.LOG,
              new Member.StandIn(identity(), value == FormatWriter.WAITING_STAND_IN));
      default -> throw new IOException("unknown member kind: " + value);
    };
  }

  Value value() throws IOException {
    byte tag = readByte();
    return switch (tag) {
      case FormatWriter.NOOP -> new Value.Noop();
      case FormatWriter.COMMAND -> new Value.Command(bytes());
      case FormatWriter.RECONFIGURE -> new Value.Reconfigure(configuration());
      case FormatWriter.SPLIT -> new Value.Split(ballot(), bytes());
      default -> throw new IOException("unknown value kind: " + tag);
    };
  }

  private byte[] bytes() throws IOException {
    byte[] bytes = new byte[count(1)];
    buffer.get(bytes);
    return bytes;
  }

  private long raw() throws IOException {
    long value = 0;
    for (int shift = 0; shift <= NUMBER_BITS_MAX; shift += 7) {
      byte next = readByte();
      if (shift == NUMBER_BITS_MAX && (next & ~1) != 0) {
        break;
      }
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new IOException("number has more than 64 bits");
  }

  private void require(int bytes) throws IOException {
    if (buffer.remaining() < bytes) {
      throw new IOException("unexpected end of input");
    }
  }
}

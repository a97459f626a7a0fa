package dev.evenkeel.engine.paxos;

import java.util.Arrays;

/// Encodes the fields of Paxos messages and records into a growable buffer. Not thread-safe.
///
/// ```
/// number         varint: 7 bits per byte, lowest first; the top bit means that more follow
/// signed         zigzag varint: 2n or −2n−1
/// identity       8 bytes, big-endian
/// ballot         number round · identity node
/// configuration  number generation · number members · for each: identity · byte kind (1, 2)
/// value          byte 1                                    no-op
///                byte 2 · number length · bytes            command
///                byte 3 · configuration                    reconfigure
///                byte 4 · ballot · number length · bytes   split
/// ```
final class FormatWriter {
  static final byte VERSION = 1;

  static final byte NOOP = 1;
  static final byte COMMAND = 2;
  static final byte RECONFIGURE = 3;
  static final byte SPLIT = 4;

  static final byte STORAGE = 1;
  static final byte LOG = 2;

  /// Log replicas that are followed by the identity of the absent member.
  static final byte WAITING_STAND_IN = 3;

  static final byte COPYING_STAND_IN = 4;

  private byte[] buffer;
  private int position;

  /// Creates a writer and writes the header: the format version and `kind`.
  FormatWriter(byte kind, int sizeGuess) {
    buffer = new byte[2 + sizeGuess];
    writeByte(VERSION).writeByte(kind);
  }

  FormatWriter writeByte(byte value) {
    reserve(1);
    buffer[position++] = value;
    return this;
  }

  FormatWriter flag(boolean value) {
    return writeByte((byte) (value ? 1 : 0));
  }

  FormatWriter number(long value) {
    reserve(numberBytes(value));
    long remaining = value;
    while ((remaining & ~0x7FL) != 0) {
      buffer[position++] = (byte) (remaining | 0x80);
      remaining >>>= 7;
    }
    buffer[position++] = (byte) remaining;
    return this;
  }

  static int numberBytes(long value) {
    return Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(value | 1), 7);
  }

  FormatWriter signed(long value) {
    return number(value << 1 ^ value >> 63);
  }

  FormatWriter identity(long value) {
    reserve(Long.BYTES);
    for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
      buffer[position++] = (byte) (value >>> shift);
    }
    return this;
  }

  FormatWriter ballot(Ballot ballot) {
    return number(ballot.round()).identity(ballot.node());
  }

  FormatWriter configuration(Configuration configuration) {
    number(configuration.generation()).number(configuration.members().size());
    for (Member member : configuration.members()) {
      identity(member.node());
      if (member.standIn() instanceof Member.StandIn(long absent, boolean waits)) {
        writeByte(waits ? WAITING_STAND_IN : COPYING_STAND_IN).identity(absent);
      } else {
        writeByte(member.kind() == Member.Kind.STORAGE ? STORAGE : LOG);
      }
    }
    return this;
  }

  FormatWriter value(Value value) {
    return switch (value) {
      case Value.Noop _ -> writeByte(NOOP);
      case Value.Command(var bytes) -> writeByte(COMMAND).number(bytes.length).bytes(bytes);
      case Value.Reconfigure(var next) -> writeByte(RECONFIGURE).configuration(next);
      case Value.Split(var first, var children) ->
          writeByte(SPLIT).ballot(first).number(children.length).bytes(children);
    };
  }

  private FormatWriter bytes(byte[] bytes) {
    reserve(bytes.length);
    System.arraycopy(bytes, 0, buffer, position, bytes.length);
    position += bytes.length;
    return this;
  }

  byte[] toBytes() {
    return position == buffer.length ? buffer : Arrays.copyOf(buffer, position);
  }

  private void reserve(int bytes) {
    if (buffer.length - position < bytes) {
      int needed = Math.addExact(position, bytes);
      buffer = Arrays.copyOf(buffer, (int) Math.min(2L * needed, Integer.MAX_VALUE - 8));
    }
  }
}

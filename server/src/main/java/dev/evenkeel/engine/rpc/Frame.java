package dev.evenkeel.engine.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The unit of transmission between two nodes. See the package documentation for the format.
///
/// @param id the request ID in requests, responses and failures; the token in offers and joins;
///   otherwise 0
/// @param body a buffer whose remaining bytes are the body
record Frame(Kind kind, long id, ByteBuffer body) {
  static final int HEADER_BYTES = 14;

  /// The version of the frame format, which is independent of the body format.
  private static final int VERSION = 1;

  private static final int CHECKSUM_AT = 10;

  /// Frame kinds and their codes on the wire.
  enum Kind {
    /// A [Hello], the first frame in each direction.
    HELLO(1),
    /// A handshake rejection, sent instead of a hello. No frames follow it.
    REJECTION(2),
    /// A one-way message.
    MESSAGE(3),
    REQUEST(4),
    RESPONSE(5),
    /// Sent instead of a response. Carries the code of a [CallOutcome.Reason].
    FAILURE(6),
    /// A keepalive without a body.
    PING(7),
    /// A [RelayFrame]. Sent only to nodes whose hello advertises relaying.
    RELAY(8),
    /// A [LaneOffer]. Sent only to nodes whose hello advertises lanes.
    OFFER(9),
    /// A [LaneOffer.Join], sent instead of a hello. The response is a ping.
    JOIN(10);

    private final byte number;

    Kind(int number) {
      this.number = (byte) number;
    }

    static Kind of(byte number) throws IOException {
      return switch (number) {
        case 1 -> HELLO;
        case 2 -> REJECTION;
        case 3 -> MESSAGE;
        case 4 -> REQUEST;
        case 5 -> RESPONSE;
        case 6 -> FAILURE;
        case 7 -> PING;
        case 8 -> RELAY;
        case 9 -> OFFER;
        case 10 -> JOIN;
        default -> throw new IOException("unknown frame kind " + number);
      };
    }
  }

  /// Returns a buffer for a frame body, with space reserved for the header.
  static MessageOutput begin() {
    return new MessageOutput(HEADER_BYTES);
  }

  /// Writes the header in front of the body and returns the complete frame.
  static ByteBuffer seal(MessageOutput out, Kind kind, long id) {
    ByteBuffer frame = out.buffer();
    frame.put(0, (byte) VERSION);
    frame.put(1, kind.number);
    frame.putLong(2, id);
    frame.putInt(CHECKSUM_AT, checksum(frame));
    return frame;
  }

  /// Returns a frame without a body.
  static ByteBuffer of(Kind kind) {
    return seal(begin(), kind, 0);
  }

  /// @throws IOException if the frame is corrupt or has an unsupported version
  static Frame parse(ByteBuffer bytes) throws IOException {
    ByteBuffer frame = bytes.slice();
    if (frame.remaining() < HEADER_BYTES) {
      throw new IOException("frame is too short: " + frame.remaining() + " bytes");
    }
    if (frame.getInt(CHECKSUM_AT) != checksum(frame)) {
      throw new IOException("frame checksum mismatch");
    }
    if (frame.get(0) != VERSION) {
      throw new IOException("unsupported frame version " + frame.get(0));
    }
    Kind kind = Kind.of(frame.get(1));
    long id = frame.getLong(2);
    return new Frame(kind, id, frame.position(HEADER_BYTES));
  }

  /// Computes the checksum of the frame, excluding the checksum field.
  private static int checksum(ByteBuffer frame) {
    CRC32C crc = new CRC32C();
    byte[] array = frame.array();
    int from = frame.arrayOffset();
    crc.update(array, from, CHECKSUM_AT);
    crc.update(array, from + HEADER_BYTES, frame.limit() - HEADER_BYTES);
    return (int) crc.getValue();
  }
}

package dev.evenkeel.engine.paxos;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Binary encoding of heartbeats and their responses. See [FormatWriter] for the field encodings.
///
/// ```
/// | version 1 | kind 1 | sent 8 | fields |
/// 1 Heartbeat   number incarnation
/// 2 Supported   signed epoch
/// ```
///
/// Thread-safe.
public final class SupportFormat {
  private static final byte HEARTBEAT = 1;
  private static final byte SUPPORTED = 2;
  private static final int SIZE_GUESS = 18;

  private SupportFormat() {}

  public static byte[] encode(Support.Heartbeat heartbeat) {
    return new FormatWriter(HEARTBEAT, SIZE_GUESS)
        .identity(heartbeat.sent())
        .number(heartbeat.incarnation())
        .toBytes();
  }

  public static byte[] encode(Support.Supported supported) {
    return new FormatWriter(SUPPORTED, SIZE_GUESS)
        .identity(supported.sent())
        .signed(supported.epoch())
        .toBytes();
  }

  /// Decodes a heartbeat from the buffer's remaining bytes without changing its position or limit.
  ///
  /// @throws IOException if the bytes are not exactly one heartbeat of a known version
  public static Support.Heartbeat decodeHeartbeat(ByteBuffer bytes) throws IOException {
    FormatReader in = reader(bytes, HEARTBEAT);
    return in.end(new Support.Heartbeat(in.identity(), in.number()));
  }

  /// Decodes a heartbeat response from the buffer's remaining bytes without changing its position
  /// or limit.
  ///
  /// @throws IOException if the bytes are not exactly one response of a known version
  public static Support.Supported decodeSupported(ByteBuffer bytes) throws IOException {
    FormatReader in = reader(bytes, SUPPORTED);
    return in.end(new Support.Supported(in.identity(), in.signed()));
  }

  private static FormatReader reader(ByteBuffer bytes, byte kind) throws IOException {
    FormatReader in = new FormatReader(bytes);
    if (in.kind() != kind) {
      throw in.unknownKind();
    }
    return in;
  }
}

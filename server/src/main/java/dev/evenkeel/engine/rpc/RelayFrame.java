package dev.evenkeel.engine.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A tunneled frame, wrapped for transmission to or from the relay.
///
/// @param tunnel the tunnel ID, chosen by the node that opened the tunnel
/// @param forwarded false on the way to the relay, true on the way from it. A forwarded frame is
///   never forwarded again, so frames cannot loop
/// @param node the destination's node number; in a forwarded frame, the origin's
/// @param payload the wrapped frame; empty for [Step#CLOSE]
record RelayFrame(long tunnel, Step step, boolean forwarded, int node, ByteBuffer payload) {
  /// The maximum number of bytes that wrapping adds to a frame.
  static final int OVERHEAD_BYTES_MAX = 32;

  /// The position of a frame in its tunnel.
  enum Step {
    OPEN(1),
    DATA(2),
    CLOSE(3);

    private final int number;

    Step(int number) {
      this.number = number;
    }

    static Step of(int number) {
      return switch (number) {
        case 1 -> OPEN;
        case 2 -> DATA;
        default -> CLOSE;
      };
    }
  }

  static RelayFrame close(long tunnel, boolean forwarded, int node) {
    return new RelayFrame(tunnel, Step.CLOSE, forwarded, node, ByteBuffer.allocate(0));
  }

  /// Returns the frame that the relay forwards to the destination.
  RelayFrame forwardedFrom(int origin) {
    return new RelayFrame(tunnel, step, true, origin, payload);
  }

  ByteBuffer encode() {
    MessageOutput out = Frame.begin();
    out.varint(1, step.number);
    out.flag(2, forwarded);
    out.varint(3, node);
    out.bytes(4, payload.array(), payload.arrayOffset() + payload.position(), payload.remaining());
    return Frame.seal(out, Frame.Kind.RELAY, tunnel);
  }

  static RelayFrame decode(Frame frame) throws IOException {
    MessageInput in = new MessageInput(frame.body());
    Step step = Step.CLOSE;
    boolean forwarded = false;
    int node = 0;
    ByteBuffer payload = ByteBuffer.allocate(0);
    while (in.next()) {
      switch (in.field()) {
        case 1 -> step = Step.of(in.count());
        case 2 -> forwarded = in.flag();
        case 3 -> node = in.count();
        case 4 -> payload = ByteBuffer.wrap(in.bytes());
        default -> {}
      }
    }
    return new RelayFrame(frame.id(), step, forwarded, node, payload);
  }
}

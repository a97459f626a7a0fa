package dev.evenkeel.engine.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Invites the node that opened a link to add a bulk lane and some keyed lanes to it.
///
/// @param token identifies the link, so that a late connection cannot join a newer one
record LaneOffer(long token, int keyedLanes) {
  /// The first frame on a connection that becomes a lane.
  ///
  /// @param node the sender's number
  record Join(int node, long token, int index) {
    ByteBuffer encode() {
      MessageOutput out = Frame.begin();
      out.varint(1, node);
      out.varint(2, index);
      return Frame.seal(out, Frame.Kind.JOIN, token);
    }

    static Join decode(Frame frame) throws IOException {
      MessageInput in = new MessageInput(frame.body());
      return new Join(field(in, 1), frame.id(), field(in, 2));
    }
  }

  int lanes() {
    return 1 + keyedLanes;
  }

  ByteBuffer encode() {
    MessageOutput out = Frame.begin();
    out.varint(1, keyedLanes);
    return Frame.seal(out, Frame.Kind.OFFER, token);
  }

  static LaneOffer decode(Frame frame) throws IOException {
    int keyedLanes = field(new MessageInput(frame.body()), 1);
    return new LaneOffer(frame.id(), Math.clamp(keyedLanes, 1, Lanes.KEYED_MAX));
  }

  private static int field(MessageInput in, int number) throws IOException {
    if (!in.next() || in.field() != number) {
      throw new IOException("field " + number + " of a lane frame is missing");
    }
    return in.count();
  }
}

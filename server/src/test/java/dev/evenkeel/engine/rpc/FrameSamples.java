package dev.evenkeel.engine.rpc;

import dev.evenkeel.cluster.message.NodeMessageCodec;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.formats.Decoded;
import dev.evenkeel.formats.Sample;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// Decodes the frames that nodes exchange for the golden files.
public final class FrameSamples {
  private FrameSamples() {}

  public static Decoded frame(byte[] bytes) throws IOException {
    Frame frame = Frame.parse(ByteBuffer.wrap(bytes));
    byte[] body = Arrays.copyOfRange(bytes, Frame.HEADER_BYTES, bytes.length);
    MessageInput in = MessageInput.of(body);
    return switch (frame.kind()) {
      case HELLO -> {
        Hello hello = Hello.decode(in);
        // The short hello of release 0.2.0 is only read, in order to reject its sender.
        yield hello.versionMax() == Feature.UNRECORDED
            ? new Decoded(List.of(frame.kind(), frame.id(), hello))
            : decoded(frame, bytes, hello, hello::encode);
      }
      case REJECTION -> {
        HandshakeRejection rejection = Handshake.decode(in);
        yield decoded(frame, bytes, rejection, out -> Handshake.encode(rejection, out));
      }
      case MESSAGE, REQUEST, RESPONSE ->
          new Decoded(List.of(frame.kind(), frame.id(), new Sample("message", body)))
              .writes(bytes, () -> seal(frame, out -> encodeMessage(body, out)));
      case FAILURE -> {
        CallOutcome.Reason reason = CallOutcome.Reason.of(in.next() ? in.count() : 0);
        yield decoded(frame, bytes, reason, out -> out.varint(1, reason.number()));
      }
      case PING -> decoded(frame, bytes, body, _ -> {});
      case OFFER -> {
        LaneOffer offer = LaneOffer.decode(frame);
        yield new Decoded(List.of(frame.kind(), offer)).writes(bytes, () -> bytes(offer.encode()));
      }
      case JOIN -> {
        LaneOffer.Join join = LaneOffer.Join.decode(frame);
        yield new Decoded(List.of(frame.kind(), join)).writes(bytes, () -> bytes(join.encode()));
      }
      case RELAY -> {
        RelayFrame relay = RelayFrame.decode(frame);
        yield new Decoded(List.of(frame.kind(), relay)).writes(bytes, () -> bytes(relay.encode()));
      }
    };
  }

  private static Decoded decoded(Frame frame, byte[] bytes, Object value, Body body) {
    return new Decoded(List.of(frame.kind(), frame.id(), value))
        .writes(bytes, () -> seal(frame, body));
  }

  private interface Body {
    void write(MessageOutput out) throws IOException;
  }

  private static void encodeMessage(byte[] body, MessageOutput out) throws IOException {
    NodeMessageCodec codec = new NodeMessageCodec();
    codec.encode(codec.decode(MessageInput.of(body)), out);
  }

  private static byte[] seal(Frame frame, Body body) throws IOException {
    MessageOutput out = Frame.begin();
    body.write(out);
    return bytes(Frame.seal(out, frame.kind(), frame.id()));
  }

  /// Returns a copy of the buffer's remaining bytes.
  public static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(buffer.position(), bytes);
    return bytes;
  }
}

package dev.evenkeel.cluster.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import dev.evenkeel.formats.Golden;
import dev.evenkeel.formats.Sample;
import dev.evenkeel.simulation.TestSeed;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the wire format of messages between nodes. Reproduce a failure with `-Dseed=…`.
@Tag("seeded")
class NodeMessageCodecTest {
  private static final int FLIPS = 1_000;
  private static final long GROUP = 0x0102030405060708L;

  private final NodeMessageCodec codec = new NodeMessageCodec();
  private final long seed = TestSeed.VALUE;

  private static List<byte[]> messages() {
    return Golden.all().stream()
        .map(Golden::sample)
        .filter(sample -> sample.format().equals("message"))
        .map(Sample::bytes)
        .toList();
  }

  private byte[] encode(NodeMessage message) {
    MessageOutput out = new MessageOutput();
    codec.encode(message, out);
    return out.toBytes();
  }

  private NodeMessage decode(byte[] bytes) throws IOException {
    return codec.decode(MessageInput.of(bytes));
  }

  @Test
  void fieldsOfLaterVersionsAreSkipped() throws IOException {
    MessageOutput out = new MessageOutput();
    codec.encode(new PlacementMessage.Drop(GROUP), out);
    out.text(99, "something new");
    assertThat(decode(out.toBytes())).isEqualTo(new PlacementMessage.Drop(GROUP));
  }

  @Test
  void declinedWithoutAReasonIsNotReadAsConfirmed() throws IOException {
    assertThat(decode(encode(new PlacementMessage.Declined(""))))
        .isInstanceOf(PlacementMessage.Declined.class);
  }

  @Test
  void rejectsUnknownKinds() {
    for (int kind : new int[] {0, PlacementMessageCodec.MAY_REMOVE_REPLICA + 1}) {
      MessageOutput out = new MessageOutput();
      out.varint(1, kind);
      assertThatThrownBy(() -> decode(out.toBytes()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("kind " + kind);
    }
    assertThatThrownBy(() -> decode(new byte[0])).isInstanceOf(IOException.class);
  }

  @Test
  void rejectsMessagesWithoutBodyOrConfiguration() {
    int rejected = 0;
    for (int kind = 1; kind <= ReplicaMessageCodec.SNAPSHOT_CHUNK; kind++) {
      MessageOutput out = new MessageOutput();
      out.varint(1, kind);
      out.fixed64(2, GROUP);
      try {
        decode(out.toBytes());
      } catch (IOException e) {
        rejected++;
      }
    }
    // The rejected kinds need a body or a configuration, or are no longer in use.
    assertThat(rejected).isEqualTo(11);
  }

  @Test
  void rejectsConfigurationOfTheWrongRecordType() {
    MessageOutput out = new MessageOutput();
    out.varint(1, RoutingMessageCodec.ROUTE_UPDATE);
    out.bytes(4, HexFormat.of().parseHex("0101000000000000000000"));
    assertThatThrownBy(() -> decode(out.toBytes())).isInstanceOf(IOException.class);
  }

  /// A message cut exactly between two fields may still decode, with defaults for the missing
  /// fields.
  @Test
  void truncatedMessagesAreRejectedOrValid() throws IOException {
    int rejected = 0;
    for (byte[] bytes : messages()) {
      for (int length = 0; length < bytes.length; length++) {
        rejected += decodes(Arrays.copyOf(bytes, length)) ? 0 : 1;
      }
    }
    assertThat(rejected).isPositive();
  }

  @Test
  void corruptMessagesAreRejectedOrValid() throws IOException {
    Random random = new Random(seed);
    int read = 0;
    for (byte[] bytes : messages()) {
      for (int i = 0; i < FLIPS; i++) {
        byte[] damaged = bytes.clone();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
          damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
        }
        read += decodes(damaged) ? 1 : 0;
      }
    }
    assertThat(read).as("mutated inputs that still decode as messages").isPositive();
  }

  /// Whether the bytes decode. Only an [IOException] may be thrown, and a decoded message must
  /// survive another round trip.
  private boolean decodes(byte[] bytes) throws IOException {
    NodeMessage message;
    try {
      message = decode(bytes);
    } catch (IOException _) {
      return false;
    }
    byte[] again = encode(message);
    assertThat(encode(decode(again))).as("-Dseed=%d", seed).isEqualTo(again);
    return true;
  }
}

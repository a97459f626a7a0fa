package dev.evenkeel.cluster.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.simulation.TestSeed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the wire format of requests and outcomes. Reproduce a failure with `-Dseed=…`.
@Tag("seeded")
class MessageCodecTest {
  private static final int FLIPS = 2_000;

  private final long seed = TestSeed.VALUE;

  /// Decodes a message and encodes it again.
  private interface RoundTrip {
    byte[] of(byte[] bytes) throws IOException;
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Message(String name, byte[] bytes, RoundTrip roundTrip) {}

  private static List<Message> messages() {
    List<Message> all = new ArrayList<>();
    Messages.requests()
        .forEach((name, request) ->
            all.add(
                new Message(
                    name,
                    RequestCodec.encode(request),
                    bytes -> RequestCodec.encode(RequestCodec.decode(bytes)))));
    Messages.outcomes()
        .forEach((name, outcome) ->
            all.add(
                new Message(
                    name,
                    OutcomeCodec.encode(outcome),
                    bytes -> OutcomeCodec.encode(OutcomeCodec.decode(bytes)))));
    return all;
  }

  @Test
  void requestsSurviveARoundTrip() throws IOException {
    for (Map.Entry<String, Request> request : Messages.requests().entrySet()) {
      assertThat(RequestCodec.decode(RequestCodec.encode(request.getValue())))
          .as(request.getKey())
          .usingRecursiveComparison()
          .isEqualTo(request.getValue());
    }
  }

  @Test
  void decodedWritesBehaveLikeTheOriginals() throws IOException {
    for (Request request : Messages.requests().values()) {
      if (request instanceof Request.Write(long _, ItemWrite write)
          && RequestCodec.decode(RequestCodec.encode(request))
              instanceof Request.Write(long _, ItemWrite decoded)) {
        assertThat(decoded.storedKey()).isEqualTo(write.storedKey());
        assertThat(decoded.mayChange(null)).isEqualTo(write.mayChange(null));
        assertThat(decoded.mayChange(Messages.ITEM)).isEqualTo(write.mayChange(Messages.ITEM));
        assertThat(decoded.applyTo(null)).isEqualTo(write.applyTo(null));
        assertThat(decoded.applyTo(Messages.ITEM)).isEqualTo(write.applyTo(Messages.ITEM));
      }
    }
  }

  @Test
  void outcomesSurviveARoundTrip() throws IOException {
    for (Outcome outcome : Messages.outcomes().values()) {
      Outcome decoded = OutcomeCodec.decode(OutcomeCodec.encode(outcome));
      if (outcome instanceof WriteOutcome.Rejected(ApiException error)
          && decoded instanceof WriteOutcome.Rejected(ApiException read)) {
        assertSame(read, error);
      } else if (outcome instanceof ReadRejected(ApiException error)
          && decoded instanceof ReadRejected(ApiException read)) {
        assertSame(read, error);
      } else {
        assertThat(decoded).isEqualTo(outcome);
      }
    }
  }

  private static void assertSame(ApiException read, ApiException error) {
    assertThat(read.kind()).isEqualTo(error.kind());
    assertThat(read.getMessage()).isEqualTo(error.getMessage());
    assertThat(read.members()).isEqualTo(error.members());
  }

  /// Compares AWS error names, because two kinds may share one.
  @Test
  void everyErrorKindSurvivesARoundTrip() throws IOException {
    for (ApiException.Kind kind : ApiException.Kind.values()) {
      WriteOutcome outcome = new WriteOutcome.Rejected(ApiException.of(kind, "m"));
      assertThat(OutcomeCodec.decode(OutcomeCodec.encode(outcome)))
          .isInstanceOfSatisfying(
              WriteOutcome.Rejected.class,
              rejected -> assertThat(rejected.error().kind().shape()).isEqualTo(kind.shape()));
    }
  }

  @Test
  void rejectsTruncatedAndPaddedMessages() {
    for (Message message : messages()) {
      for (int length = 0; length < message.bytes.length; length++) {
        byte[] cut = Arrays.copyOf(message.bytes, length);
        assertThatThrownBy(() -> message.roundTrip.of(cut)).isInstanceOf(IOException.class);
      }
      byte[] longer = Arrays.copyOf(message.bytes, message.bytes.length + 1);
      assertThatThrownBy(() -> message.roundTrip.of(longer)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void corruptMessagesAreRejectedOrValid() {
    int read = 0;
    Random random = new Random(seed);
    for (Message message : messages()) {
      for (int i = 0; i < FLIPS; i++) {
        byte[] damaged = message.bytes.clone();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
          damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
        }
        read += decodes(message.roundTrip, damaged) ? 1 : 0;
      }
    }
    assertThat(read).as("mutated inputs that still decode as messages").isPositive();
  }

  private boolean decodes(RoundTrip roundTrip, byte[] damaged) {
    byte[] encoded;
    try {
      encoded = roundTrip.of(damaged);
    } catch (IOException _) {
      return false;
    }
    // A message that decodes must also survive another round trip.
    try {
      assertThat(roundTrip.of(encoded)).as("-Dseed=%d", seed).isEqualTo(encoded);
    } catch (IOException e) {
      throw new AssertionError(
          "-Dseed=%d: %s".formatted(seed, HexFormat.of().formatHex(damaged)), e);
    }
    return true;
  }

  @Test
  void rejectsUnknownVersionsAndKinds() {
    byte[] request = RequestCodec.encode(Messages.requests().firstEntry().getValue());
    request[0] = 2;
    assertThatThrownBy(() -> RequestCodec.decode(request))
        .hasMessageContaining("unknown request format version 2");
    byte[] outcome = OutcomeCodec.encode(new ReadOutcome.Item(null));
    outcome[1] = 0x7f;
    assertThatThrownBy(() -> OutcomeCodec.decode(outcome))
        .hasMessageContaining("unknown outcome kind 127");
    outcome[0] = 2;
    assertThatThrownBy(() -> OutcomeCodec.decode(outcome))
        .hasMessageContaining("unknown outcome format version 2");
  }

  @Test
  void rejectsKeysThatDoNotMatchTheSchema() {
    ItemWrite write =
        new ItemWrite(Messages.PLAIN, Messages.SORT, null, null, ItemWrite.Change.Delete.INSTANCE);
    byte[] bytes = RequestCodec.encode(new Request.Write(1, write));
    assertThatThrownBy(() -> RequestCodec.decode(bytes))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("key type does not match");
  }
}

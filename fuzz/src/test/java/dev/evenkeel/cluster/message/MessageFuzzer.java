package dev.evenkeel.cluster.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.formats.Golden;
import dev.evenkeel.formats.Sample;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// Each input serves as a request, an outcome and a message between nodes.
@Tag("fuzz")
class MessageFuzzer {
  static Stream<byte[]> seeds() throws IOException {
    return Stream.of(
            Messages.requests().values().stream().map(RequestCodec::encode),
            Messages.outcomes().values().stream().map(OutcomeCodec::encode),
            Golden.all().stream()
                .map(Golden::sample)
                .filter(sample -> sample.format().equals("message"))
                .map(Sample::bytes))
        .flatMap(each -> each);
  }

  @MethodSource("seeds")
  @FuzzTest
  void onlyIoErrorsAreThrown(byte[] data) {
    List<Decoder> decoders =
        List.of(
            RequestCodec::decode,
            OutcomeCodec::decode,
            bytes -> new NodeMessageCodec().decode(MessageInput.of(bytes)));
    for (Decoder decoder : decoders) {
      try {
        assertThat(decoder.decode(data)).isNotNull();
      } catch (IOException e) {
        assertThat(e).message().isNotBlank();
      }
    }
  }

  private interface Decoder {
    Object decode(byte[] bytes) throws IOException;
  }
}

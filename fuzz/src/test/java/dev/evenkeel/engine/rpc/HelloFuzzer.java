package dev.evenkeel.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.data.model.Feature;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// Each input serves as a peer's first message, which is compared with an earlier one.
@Tag("fuzz")
class HelloFuzzer {
  private static final Hello KNOWN =
      new Hello(
          new Hello.Sender("local", NodeIdentity.of(1, 7), 3, 30, false, List.of(20L, 10L)),
          new ClusterIdentity(ClusterIdentity.Stage.MEMBER, "1fr2pa0", Feature.OLDEST),
          Feature.NEWEST,
          2);

  static Stream<byte[]> seeds() {
    MessageOutput out = new MessageOutput();
    KNOWN.encode(out);
    return Stream.of(out.toBytes());
  }

  @MethodSource("seeds")
  @FuzzTest
  void anAcceptedHelloCanBeCompared(byte[] data) {
    Hello hello;
    try {
      hello = Hello.decode(MessageInput.of(data));
    } catch (IOException e) {
      assertThat(e).message().isNotBlank();
      return;
    }
    assertThat(
            List.of(
                hello.sender().hasMissed(KNOWN.sender()), KNOWN.sender().hasMissed(hello.sender())))
        .contains(false);
    assertThat(
            List.of(
                hello.cluster().replaces(KNOWN.cluster()),
                KNOWN.cluster().replaces(hello.cluster())))
        .contains(false);
  }
}

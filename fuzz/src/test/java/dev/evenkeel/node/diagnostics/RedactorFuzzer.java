package dev.evenkeel.node.diagnostics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.fuzz.Seeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fuzz")
class RedactorFuzzer {
  static Stream<byte[]> seeds() {
    return Seeds.of(
        "cannot reach https://user:word@host:1/path?q=1 (java.lang.IllegalStateException: S[value=a]) {'a':1}");
  }

  @MethodSource("seeds")
  @FuzzTest
  void aSecretIsRemovedAtAnyPosition(byte[] data) {
    String text = new String(data, UTF_8);
    int at = Math.floorMod(text.hashCode(), text.length() + 1);
    String secret = "a-known-secret";
    assertThat(
            new Redactor(Stream.of(secret))
                .text(text.substring(0, at) + secret + text.substring(at)))
        .doesNotContain(secret);
  }
}

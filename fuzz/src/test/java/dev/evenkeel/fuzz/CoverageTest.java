package dev.evenkeel.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// Coverage-guided fuzzing: Jazzer mutates the choices that generate requests in order to reach new
/// code. `make fuzz` sets the duration. A finding is printed as the request that caused it.
@Tag("fuzz")
class CoverageTest {
  private static final int REQUESTS_MAX = 6;
  private static final int SEED_INPUTS = 200;
  private static final int BYTES = 300;

  private static final class Holder {
    static final FuzzedDatabase DATABASE = open();
  }

  private static FuzzedDatabase open() {
    try {
      return new FuzzedDatabase(false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The seed corpus. Each input has enough choices for a few complete requests.
  static Stream<byte[]> beginnings() {
    return IntStream.range(0, SEED_INPUTS)
        .mapToObj(seed -> {
          byte[] choices = new byte[BYTES];
          new Random(seed).nextBytes(choices);
          return choices;
        });
  }

  // Jazzer requires `@FuzzTest` to be the last annotation.
  @MethodSource("beginnings")
  @FuzzTest
  void everyRequestIsAnsweredAsTheModelDeclares(byte[] data) throws IOException {
    int[] next = {0};
    Choices choices = Choices.of(data, next);
    for (int i = 0; i < REQUESTS_MAX && next[0] < data.length; i++) {
      Holder.DATABASE.request(choices);
    }
  }
}

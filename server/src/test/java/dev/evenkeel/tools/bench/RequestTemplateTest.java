package dev.evenkeel.tools.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.Signer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestTemplateTest {
  private static final Instant MIDNIGHT = Instant.parse("2027-01-02T00:00:00Z");

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aRequestThatIsSealedAtMidnightHasOneTime(int readsBeforeMidnight) {
    AtomicInteger reads = new AtomicInteger();

    String request =
        seal(() -> MIDNIGHT.minusSeconds(reads.incrementAndGet() > readsBeforeMidnight ? 0 : 1));

    assertThat(request)
        .isIn(seal(InstantSource.fixed(MIDNIGHT)), seal(() -> MIDNIGHT.minusSeconds(1)));
  }

  private static String seal(InstantSource clock) {
    Signer signer = new Signer(new Credentials("id", "secret", null), "local", "localhost", clock);
    return new String(RequestTemplate.of(signer, "GetItem", "{}").seal(), ISO_8859_1);
  }
}

package dev.evenkeel.tools.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SignerTest {
  private static final Credentials KEY = new Credentials("id", "secret", null);
  private static final byte[] BODY = "{}".getBytes(UTF_8);

  private static Signer signer(InstantSource clock) {
    return new Signer(KEY, "local", "localhost:8000", clock);
  }

  @Test
  void signsAllPartsWithTheSameTimestamp() {
    for (int turn = 1; turn < 6; turn++) {
      AtomicInteger clockReads = new AtomicInteger();
      int readsBeforeTick = turn;
      // The clock moves to the next second while the request is being signed.
      Signer.Signed signed =
          signer(() ->
                  Instant.ofEpochSecond(clockReads.incrementAndGet() > readsBeforeTick ? 2 : 1))
              .sign("target", BODY);
      Instant second = Instant.ofEpochSecond(signed.stamp().endsWith("02Z") ? 2 : 1);
      assertThat(signed).isEqualTo(signer(InstantSource.fixed(second)).sign("target", BODY));
    }
  }
}

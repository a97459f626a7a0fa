package dev.evenkeel.frontend.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class IssuerTest {
  private final AccessKeys keys = AccessKeys.inMemory(RealEnvironment.CLOCK);
  private final Issuer issuer = new Issuer(keys, null);

  @Test
  void generationsOrderSecretsWhateverTheClocksShowed() throws IOException {
    keys.merge("iam.9.A 1 900 a\niam.10.B 1 200 b\niam.10.C 1 100 c\n");

    assertThat(issuer.current().id()).isEqualTo("iam.10.C");
    assertThat(issuer.old()).map(AccessKey::id).containsExactly("iam.9.A");
  }

  @Test
  void sessionsUseANewSecretOnlyAfterAMinute() throws IOException {
    keys.merge("iam.A 1 0 a\niam.1.B 1 1000 b\n");

    assertThat(issuer.forSession(Instant.ofEpochSecond(1_059)).id()).isEqualTo("iam.A");
    assertThat(issuer.forSession(Instant.ofEpochSecond(1_060)).id()).isEqualTo("iam.1.B");
  }
}

package dev.evenkeel.frontend.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.environment.Clock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SessionsTest implements Clock {
  private static final String SECRET = "0123456789abcdef";

  private final Map<String, AccessKey> keys =
      new HashMap<>(Map.of("AKIA1", new AccessKey("AKIA1", SECRET, Instant.EPOCH)));
  private final Sessions sessions = TestCredentials.sessions(keys::get, () -> true, this);
  private long micros = 1_764_000_000_000_000L;

  @Override
  public long monotonicNanos() {
    return 0;
  }

  @Override
  public long wallMicros() {
    return micros;
  }

  @Test
  void sessionEndsAfterTwelveHours() {
    SentRequest sent = sent("Cookie", cookie());
    assertThat(sessions.user(sent)).isEqualTo("AKIA1");
    advanceClock(Duration.ofHours(12).minusSeconds(1));
    assertThat(sessions.user(sent)).isEqualTo("AKIA1");
    advanceClock(Duration.ofSeconds(1));
    assertThat(sessions.user(sent)).isNull();
  }

  @Test
  void changingTheSecretInvalidatesSessions() {
    SentRequest sent = sent("Cookie", cookie());
    keys.put("AKIA1", new AccessKey("AKIA1", SECRET + "x", Instant.EPOCH));
    assertThat(sessions.user(sent)).isNull();
  }

  @Test
  void rejectsForgedCookies() {
    for (String value : new String[] {"", "AKIA1", "AKIA1..", "AKIA1.9999999999999.00", "é.1.0"}) {
      assertThat(sessions.user(sent("Cookie", "evenkeel-session=" + value))).as(value).isNull();
    }
  }

  @Test
  void rejectsSignInWithMalformedBody() {
    for (String body : new String[] {"", "[", "{\"id\":{\"a\":[1]}}", "{\"id\":\"AKIA1\"}", "7"}) {
      assertThatThrownBy(() -> signIn(body)).as(body).isInstanceOf(ApiException.class);
    }
  }

  private String cookie() {
    String cookie =
        signIn("{\"secret\":\"" + SECRET + "\",\"more\":[1],\"id\":\"AKIA1\"}").cookie();
    return cookie.substring(0, cookie.indexOf(';'));
  }

  private Sessions.NewSession signIn(String body) {
    return sessions.signIn(sent("Host", "h"), body.getBytes(StandardCharsets.UTF_8));
  }

  private static SentRequest sent(String header, String value) {
    return new SentRequest("POST", "/console/api", "").with(header, value);
  }

  private void advanceClock(Duration time) {
    micros += time.toNanos() / 1_000;
  }
}

package dev.evenkeel.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.TestCredentials;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A server without access keys serves only loopback origins and those that the operator lists.
class AllowedOriginsTest {
  private static final String ALLOW_ORIGIN = "access-control-allow-origin";
  private static final List<String> ROUTES =
      List.of(
          "POST /",
          "POST /admin/v1/drain",
          "POST /ttl/sweep?table=tab",
          "POST /console/api",
          "POST /console/session",
          "GET /console/",
          "GET /",
          "GET /health",
          "GET /status",
          "GET /metrics",
          "OPTIONS /");

  private static HttpHarness harness(String... listed) {
    return new HttpHarness(
        HttpHarness.limits(4, 1 << 20),
        TestCredentials.ANY_CALLER,
        new AllowedOrigins(Set.of(listed)));
  }

  /// The `Host` header matches the origin, as it does for the console and after DNS rebinding.
  private static HttpReply send(HttpHarness harness, String route, String origin) {
    harness.send(
        "%s HTTP/1.1\r\nHost: %s\r\nOrigin: %s\r\nX-Amz-Target: %sEcho\r\nContent-Length: 0\r\n\r\n"
            .formatted(route, origin.replaceFirst(".*//", ""), origin, FakeDispatcher.PREFIX));
    return harness.takeOne();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://evil.test",
        "null",
        "http://localhost.evil.test",
        "http://127.0.0.1.evil.test:8000",
        "http://evil-localhost",
        "http://localhost@evil.test",
        "http://10.0.0.1",
        "https://app.test:8443",
        "http://app.test",
        "https://app.test.evil.test"
      })
  void otherOriginIsRejectedOnEveryRoute(String origin) {
    HttpHarness harness = harness("https://app.test");
    for (String route : ROUTES) {
      HttpReply response = send(harness, route, origin);
      assertThat(response.status()).as(route).isEqualTo(403);
      assertThat(response.text()).contains("--cors-origin");
      assertThat(response.headers()).doesNotContainKey(ALLOW_ORIGIN);
    }
    assertThat(harness.dispatcher.bodies).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://localhost",
        "https://localhost:3000",
        "http://127.0.0.1:8000",
        "http://127.1.2.3",
        "http://[::1]:8000",
        "https://app.test"
      })
  void loopbackAndListedOriginsAreServed(String origin) {
    HttpHarness harness = harness("https://app.test");
    for (String route : List.of("POST /", "POST /console/api", "GET /health", "OPTIONS /")) {
      HttpReply response = send(harness, route, origin);
      assertThat(response.status()).as(route).isEqualTo(200);
      assertThat(response.headers()).containsKey(ALLOW_ORIGIN);
    }
  }

  @Test
  void wildcardAllowsEveryOrigin() {
    assertThat(send(harness("*"), "POST /", "null").status()).isEqualTo(200);
  }

  @Test
  void originIsCheckedOnlyWhileThereAreNoKeys() {
    HttpHarness harness = harness();
    harness.keys.put("AKIA1", new AccessKey("AKIA1", "s".repeat(40), Instant.EPOCH));
    assertThat(send(harness, "OPTIONS /", "https://app.test").status()).isEqualTo(200);
    harness.keys.clear();
    assertThat(send(harness, "OPTIONS /", "https://app.test").status()).isEqualTo(403);
  }
}

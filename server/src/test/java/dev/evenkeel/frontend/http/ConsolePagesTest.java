package dev.evenkeel.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.auth.AccessKey;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// Tests the console's routes, with both same-origin and cross-origin requests.
class ConsolePagesTest {
  private static final String SECRET = "0123456789abcdef";
  private static final String SIGN_IN = "{\"id\":\"AKIA1\",\"secret\":\"" + SECRET + "\"}";

  private final HttpHarness harness = new HttpHarness();

  @Test
  void servesFilesWithTheirMediaTypes() {
    assertThat(get("/console").header("Location")).isEqualTo("/console/");
    HttpReply page = get("/console/");
    assertThat(page.text()).contains("main.js");
    assertThat(page.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
    assertThat(page.header("Content-Security-Policy")).contains("script-src 'self'");
    assertThat(get("/console/vendor/preact.js").header("Content-Type")).startsWith("text/java");
  }

  @Test
  void nothingElseIsServed() {
    for (String path :
        new String[] {"nothing.js", "../http/Pages.class", "ConsoleFiles.class", "x"}) {
      assertThat(get("/console/" + path).status()).as(path).isEqualTo(404);
    }
    assertThat(get("/consoles").status()).isEqualTo(404);
  }

  @Test
  void withoutKeysItsOperationsNeedNoSession() {
    assertThat(call("").text()).isEqualTo("body");
    assertThat(call("Origin: http://localhost:3000\r\n").text()).contains("cross-origin requests");
    assertThat(get("/console/session").text()).contains("\"keys\":false,\"user\":\"\"");
  }

  @Test
  void withKeysItsOperationsNeedASessionThatEndsWithItsKey() {
    AccessKey key = new AccessKey("AKIA1", SECRET, Instant.EPOCH);
    harness.keys.put(key.id(), key);
    assertThat(call("").text()).contains("MissingAuthenticationTokenException");
    assertThat(session("POST", SIGN_IN.replace("abc", "abd"), "").status()).isEqualTo(403);
    HttpReply signedIn = session("POST", SIGN_IN, "");
    assertThat(signedIn.text()).contains("\"user\":\"AKIA1\"").doesNotContain(SECRET);
    String cookie = signedIn.header("Set-Cookie");
    assertThat(cookie).contains("HttpOnly", "SameSite=Strict").doesNotContain(SECRET);
    String sent = "Cookie: theme=dark; " + cookie.substring(0, cookie.indexOf(';')) + "\r\n";
    assertThat(call(sent).text()).isEqualTo("body");
    assertThat(call(sent.replace("AKIA1.", "AKIA1.9")).text()).contains("Missing");

    harness.keys.clear();
    harness.keys.put("AKIA2", new AccessKey("AKIA2", SECRET, Instant.EPOCH));
    assertThat(call(sent).text()).contains("MissingAuthenticationTokenException");
  }

  @Test
  void signingOutClearsTheCookie() {
    assertThat(session("DELETE", "", "").header("Set-Cookie")).contains("session=;", "Max-Age=0");
  }

  @Test
  void rejectsCrossOriginRequests() {
    harness.keys.put("AKIA1", new AccessKey("AKIA1", SECRET, Instant.EPOCH));
    assertThat(session("POST", SIGN_IN, "Origin: http://h\r\n").status()).isEqualTo(200);
    for (String origin : new String[] {"http://h:3000", "https://elsewhere", "null"}) {
      assertThat(call("Origin: " + origin + "\r\n").text()).contains("AccessDenied");
      assertThat(session("POST", SIGN_IN, "Origin: " + origin + "\r\n").status()).isEqualTo(403);
    }
  }

  private HttpReply get(String path) {
    return request("GET", path, "", "");
  }

  private HttpReply session(String method, String body, String headers) {
    return request(method, "/console/session", body, headers);
  }

  private HttpReply call(String headers) {
    String target = "X-Amz-Target: " + FakeDispatcher.PREFIX + "Echo\r\n";
    return request("POST", "/console/api", "body", target + headers);
  }

  /// Sends a request on the keep-alive connection and returns its response.
  private HttpReply request(String method, String path, String body, String headers) {
    String head = method + " " + path + " HTTP/1.1\r\nHost: h\r\n" + headers;
    harness.send(head + "Content-Length: " + body.length() + "\r\n\r\n" + body);
    return harness.takeOne();
  }
}

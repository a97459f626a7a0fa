package dev.evenkeel.tools.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.CredentialSource;
import dev.evenkeel.platform.runtime.Proxies;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpServiceTest {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final String address = "127.0.0.1:" + server.getAddress().getPort();

  HttpServiceTest() throws IOException {
    server.createContext("/", HttpServiceTest::serve);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private static void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean isExpired =
          "old".equals(exchange.getRequestHeaders().getFirst("X-Amz-Security-Token"));
      String echo =
          exchange.getRequestURI()
              + " "
              + exchange.getRequestHeaders().getFirst("Proxy-Authorization");
      exchange.sendResponseHeaders(isExpired ? 400 : 200, 0);
      exchange
          .getResponseBody()
          .write((isExpired ? "{\"__type\":\"ExpiredTokenException\"}" : echo).getBytes(UTF_8));
    }
  }

  private static HttpService service(String url, Map<String, String> variables) throws IOException {
    URI endpoint = URI.create(url);
    CredentialSource keys =
        new CredentialSource(
            variables,
            name -> Profile.settings(variables, name),
            null,
            new CredentialSource.Server(endpoint, "local", false, List.of()));
    return new HttpService(
        Signer.Service.KINESIS, Set.of(), endpoint, keys, Trust.DEFAULT, new Proxies(variables));
  }

  private static int status(HttpService service) {
    try {
      return service.call("local", "PutRecords", new byte[0]).status();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aSessionThatIsRenewedInTheCredentialsFileIsReadAgain(@TempDir Path home) throws Exception {
    String profile = "[default]\naws_access_key_id=id\naws_secret_access_key=s\naws_session_token=";
    Path file = Files.writeString(home.resolve("credentials"), profile + "old");
    try (HttpService service =
        service("http://" + address, Map.of("AWS_SHARED_CREDENTIALS_FILE", file.toString()))) {
      assertThat(status(service)).isEqualTo(400);
      Files.writeString(file, profile + "new");
      Await.until(Duration.ofSeconds(10), "the new token is sent", () -> status(service) == 200);
    }
  }

  @Test
  void callsThroughTheProxyWithItsPassword() throws Exception {
    try (HttpService service =
        service("http://kinesis.invalid/", Map.of("HTTP_PROXY", "http://me:a%40b@" + address))) {
      assertThat(service.call("local", "PutRecords", new byte[0]).body())
          .isEqualTo("http://kinesis.invalid/ Basic bWU6YUBi");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://kinesis.invalid, HTTP",
    "https://notinside.invalid, HTTP",
    "https://a.inside.invalid, DIRECT",
    "https://inside.invalid:8443, DIRECT",
    "https://127.0.0.1, DIRECT",
    "http://kinesis.invalid, DIRECT"
  })
  void selectsTheProxyBySchemeAndHost(URI url, Proxy.Type expected) throws IOException {
    Proxies proxies = new Proxies(Map.of("https_proxy", address, "NO_PROXY", "x, .inside.invalid"));
    assertThat(proxies.select(url).getFirst().type()).isEqualTo(expected);
  }

  @Test
  void anInvalidProxyIsReportedWithoutItsPassword() {
    assertThatThrownBy(() -> new Proxies(Map.of("HTTPS_PROXY", "http://me:top secret@proxy")))
        .hasMessageStartingWith("HTTPS_PROXY must be a URL")
        .hasMessageNotContaining("secret");
  }
}

package dev.evenkeel.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the exit status and output of `evenkeel health`.
class HealthCommandTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private HttpServer node;
  private int status = 200;

  @BeforeEach
  void startNode() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/health",
        exchange -> {
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    node.start();
  }

  @AfterEach
  void stopNode() {
    node.stop(0);
  }

  private int ask(Map<String, String> variables, String... arguments) {
    Surroundings surroundings =
        new Surroundings(
            variables, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    return Program.run(arguments, new FakeLauncher(Path.of("unused")), surroundings);
  }

  private Map<String, String> variables() {
    String port = Integer.toString(node.getAddress().getPort());
    return Map.of("EVENKEEL_PORT", port, "EVENKEEL_BIND", "0.0.0.0");
  }

  @Test
  void theNodeOfTheSettingsIsAskedAndNothingIsSaidWhenItServes() {
    assertThat(ask(variables(), "health")).isZero();
    assertThat(out.size() + err.size()).isZero();
  }

  @Test
  void aNodeThatDoesNotServeYetIsNotHealthy() {
    status = 503;
    assertThat(ask(variables(), "health")).isEqualTo(1);
    assertThat(err.toString(UTF_8)).contains("503").containsOnlyOnce("\n");
  }

  @Test
  void aNodeThatIsNotThereIsNotHealthy() {
    Map<String, String> variables = variables();
    node.stop(0);
    assertThat(ask(variables, "health")).isEqualTo(1);
    assertThat(err.toString(UTF_8)).startsWith("evenkeel: cannot reach a node at http://127.0.0.1:");
  }

  @Test
  void aPortThatIsChosenAtTheStartHasToBeNamed() {
    assertThat(ask(Map.of("EVENKEEL_PORT", "0"), "health")).isEqualTo(2);
    assertThat(err.toString(UTF_8)).contains("--endpoint");
    String endpoint = "http://127.0.0.1:" + node.getAddress().getPort();
    assertThat(ask(Map.of(), "health", "--endpoint", endpoint)).isZero();
  }
}

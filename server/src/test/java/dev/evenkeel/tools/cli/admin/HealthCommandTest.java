package dev.evenkeel.tools.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.tools.cli.FakeLauncher;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  private int run(Map<String, String> variables, String... arguments) {
    CommandContext context =
        new CommandContext(
            variables, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    return RootCommand.run(arguments, new FakeLauncher(Path.of("unused")), context);
  }

  private Map<String, String> variables() {
    String port = Integer.toString(node.getAddress().getPort());
    return Map.of("EVENKEEL_PORT", port, "EVENKEEL_BIND", "0.0.0.0");
  }

  @Test
  void checksConfiguredNodeAndPrintsNothingIfHealthy() {
    assertThat(run(variables(), "health")).isZero();
    assertThat(out.size() + err.size()).isZero();
  }

  @Test
  void aNodeThatDoesNotServeYetIsNotHealthy() {
    status = 503;
    assertThat(run(variables(), "health")).isEqualTo(1);
    assertThat(err.toString(UTF_8)).contains("503").containsOnlyOnce("\n");
  }

  @Test
  void unreachableNodeIsNotHealthy() {
    Map<String, String> variables = variables();
    node.stop(0);
    assertThat(run(variables, "health")).isEqualTo(1);
    assertThat(err.toString(UTF_8))
        .startsWith("evenkeel: cannot reach a node at http://127.0.0.1:");
  }

  @Test
  void serverConfigurationOverridesEndpointVariables(@TempDir Path directory) throws IOException {
    String port = Integer.toString(node.getAddress().getPort());
    String file =
        Files.writeString(directory.resolve("node.properties"), "port=" + port).toString();
    for (String name : List.of("AWS_ENDPOINT_URL", "EVENKEEL_ENDPOINT")) {
      assertThat(run(Map.of(name, "unused", "EVENKEEL_PORT", port), "health")).isZero();
      assertThat(run(Map.of(name, "unused", "EVENKEEL_CONFIG", file), "health")).isZero();
      assertThat(run(Map.of(name, "unused"), "health", "--config", file)).isZero();
    }
  }

  @Test
  void toleratesAPathAndUnreadableCredentials(@TempDir Path directory) {
    String endpoint = "http://127.0.0.1:" + node.getAddress().getPort() + "/health";
    Map<String, String> variables =
        Map.of("AWS_CONFIG_FILE", directory.toString(), "EVENKEEL_PORT", "0");
    assertThat(run(variables, "health", "--endpoint", endpoint)).isZero();
    assertThat(run(variables, "health", "--endpoint", endpoint, "--profile", "ops")).isOne();
  }

  @Test
  void portZeroRequiresAnEndpoint() {
    assertThat(run(Map.of("EVENKEEL_PORT", "0"), "health")).isEqualTo(2);
    assertThat(err.toString(UTF_8)).contains("--endpoint");
    String endpoint = "http://127.0.0.1:" + node.getAddress().getPort();
    assertThat(run(Map.of(), "health", "--endpoint", endpoint)).isZero();
  }
}

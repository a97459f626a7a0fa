package dev.evenkeel.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lints and type-checks the web console, and tests it in a real browser. The checks are in the
/// `console` directory.
@Tag("extended")
class ConsoleTest {
  private static final Path CHECKS = Path.of("..", "console").toAbsolutePath().normalize();

  // These timeouts only catch hangs. They must be long enough for a busy machine.
  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration RUN_TIMEOUT = Duration.ofMinutes(10);

  @TempDir private Path directory;

  @BeforeEach
  void installPackages() throws IOException, InterruptedException {
    if (!Files.exists(CHECKS.resolve("node_modules", ".package-lock.json"))) {
      Tool.in(directory)
          .require(
              "npm cannot fetch the console's checks",
              FETCH_TIMEOUT,
              npm("ci", "--ignore-scripts", "--no-audit", "--no-fund"));
    }
  }

  @Test
  void passesLintAndTypeChecks() throws IOException, InterruptedException {
    run("lint");
    run("types");
  }

  @Test
  void passesBrowserTests() throws IOException, InterruptedException {
    assertPasses("test:others");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void passesLongBrowserTests() throws IOException, InterruptedException {
    assertPasses("test:long");
  }

  private void assertPasses(String script) throws IOException, InterruptedException {
    String output = run(script);
    assertThat(output).contains("# fail 0");
    assumeTrue(
        output.contains("# skipped 0"),
        () -> output.lines().filter(line -> line.contains("# SKIP")).findFirst().orElse(output));
  }

  private String run(String script) throws IOException, InterruptedException {
    return Tool.in(directory)
        .with("EVENKEEL_ENDPOINT", Endpoint.uri().toString())
        .with("EVENKEEL_COMMAND", String.join("\n", serverCommand()))
        .run(RUN_TIMEOUT, npm("run", "--silent", script))
        .orFail()
        .output();
  }

  /// Returns the command with which the tests start their own servers.
  private List<String> serverCommand() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx512m",
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "--enable-native-access=ALL-UNNAMED",
        "-Djava.io.tmpdir=" + directory,
        "-cp",
        System.getProperty("java.class.path"),
        "dev.evenkeel.node.Main");
  }

  private static List<String> npm(String... command) {
    List<String> words = new ArrayList<>(List.of("npm", "--prefix", CHECKS.toString()));
    words.addAll(List.of(command));
    return words;
  }
}

package dev.evenkeel.conformance;

import static org.assertj.core.api.Assertions.assertThat;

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

/// Lints and type-checks the web console's data browser, and tests it in a real browser. The checks
/// are in the `console` directory.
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
    assertThat(run("test")).contains("# fail 0");
  }

  private String run(String script) throws IOException, InterruptedException {
    return Tool.in(directory)
        .with("EVENKEEL_ENDPOINT", Endpoint.uri().toString())
        .run(RUN_TIMEOUT, npm("run", "--silent", script))
        .orFail()
        .output();
  }

  private static List<String> npm(String... command) {
    List<String> words = new ArrayList<>(List.of("npm", "--prefix", CHECKS.toString()));
    words.addAll(List.of(command));
    return words;
  }
}

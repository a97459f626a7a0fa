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

/// The data browser: its source is checked as the server's is, and a real browser uses the page.
/// What is run is in the folder `console`.
@Tag("extended")
class ConsoleTest {
  private static final Path CHECKS = Path.of("..", "console").toAbsolutePath().normalize();

  // These end what hangs; a busy machine must not meet them.
  private static final Duration FETCH = Duration.ofMinutes(5);
  private static final Duration RUN = Duration.ofMinutes(10);

  @TempDir private Path folder;

  @BeforeEach
  void installed() throws IOException, InterruptedException {
    if (!Files.exists(CHECKS.resolve("node_modules", ".package-lock.json"))) {
      Tool.in(folder)
          .require(
              "npm cannot fetch the console's checks",
              FETCH,
              npm("ci", "--ignore-scripts", "--no-audit", "--no-fund"));
    }
  }

  @Test
  void sourceIsInOrder() throws IOException, InterruptedException {
    run("lint");
    run("types");
  }

  @Test
  void pageDoesWhatPeopleWant() throws IOException, InterruptedException {
    assertThat(run("test")).contains("# fail 0");
  }

  private String run(String script) throws IOException, InterruptedException {
    return Tool.in(folder)
        .with("EVENKEEL_ENDPOINT", Endpoint.uri().toString())
        .run(RUN, npm("run", "--silent", script))
        .orFail()
        .output();
  }

  private static List<String> npm(String... command) {
    List<String> words = new ArrayList<>(List.of("npm", "--prefix", CHECKS.toString()));
    words.addAll(List.of(command));
    return words;
  }
}

package dev.evenkeel.conformance.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the non-Java examples, each in its own directory with `evenkeel` on `PATH`, and checks that
/// the documentation quotes them exactly.
@Tag("extended")
class ExamplesTest {
  private static final Path EXAMPLES = Path.of("src", "test", "applications", "examples");
  private static final Path PROGRAM = Path.of("src", "test", "applications", "bin");
  private static final Path BUILT = Path.of("target", "examples");
  private static final Path PAGE = Path.of("..", "docs", "get-started", "testing-with-evenkeel.md");

  // These timeouts only catch hangs. They must be long enough for a busy machine.
  private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration RUN_TIMEOUT = Duration.ofMinutes(20);

  @TempDir private Path scratch;

  private Tool tool() {
    return Tool.in(scratch)
        .with("PATH", PROGRAM.toAbsolutePath() + ":" + System.getenv("PATH"))
        .with("AWS_EC2_METADATA_DISABLED", "true");
  }

  /// Copies an example to the build directory, where its dependencies are kept between runs.
  private static String copy(String name) throws IOException {
    Path directory = Files.createDirectories(BUILT.resolve(name));
    try (Stream<Path> files = Files.list(EXAMPLES.resolve(name))) {
      for (Path file : files.toList()) {
        Files.copy(
            file, directory.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    return directory.toAbsolutePath().toString();
  }

  @Test
  void pytest() throws Exception {
    Tool tool = tool();
    tool.require(
        "there is no pytest with boto3",
        CHECK_TIMEOUT,
        List.of("python3", "-c", "import boto3, pytest"));
    tool.with("PYTHONDONTWRITEBYTECODE", "1");
    assertThat(
            tool.run(
                    RUN_TIMEOUT,
                    List.of("python3", "-m", "pytest", "-p", "no:cacheprovider", copy("pytest")))
                .orFail()
                .output())
        .contains("2 passed");
  }

  @Test
  void jest() throws Exception {
    Tool tool = tool();
    tool.require(
        "there is no Node.js 20 or later",
        CHECK_TIMEOUT,
        List.of("node", "-e", "if (parseInt(process.versions.node) < 20) throw process.version"));
    String directory = copy("jest");
    if (tool.run(CHECK_TIMEOUT, List.of("npm", "--prefix", directory, "ls", "--all")).exitCode()
        != 0) {
      tool.require(
          "npm cannot fetch Jest",
          FETCH_TIMEOUT,
          List.of("npm", "--prefix", directory, "ci", "--no-audit", "--no-fund"));
    }
    assertThat(
            tool.run(RUN_TIMEOUT, List.of("npm", "--prefix", directory, "test")).orFail().errors())
        .contains("1 passed");
  }

  @Test
  void shell() throws Exception {
    assertThat(
            tool()
                .run(
                    RUN_TIMEOUT,
                    List.of("bash", EXAMPLES.resolve("shell.sh").toAbsolutePath().toString()))
                .orFail()
                .output())
        .contains("\"status\":\"ready\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "java/example/PlacesTest.java",
        "applications/examples/pytest/conftest.py",
        "applications/examples/pytest/test_places.py",
        "applications/examples/jest/evenkeel.js",
        "applications/examples/jest/places.test.js",
        "applications/examples/shell.sh",
      })
  void documentationQuotesExample(String file) throws IOException {
    assertThat(Files.readString(PAGE))
        .contains(Files.readString(Path.of("src", "test").resolve(file)).strip());
  }
}

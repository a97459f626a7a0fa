package dev.evenkeel.conformance.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import dev.evenkeel.conformance.packages.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the non-Java examples, each in its own directory with `evenkeel` on `PATH`, and checks that
/// the documentation quotes them exactly.
@Tag("extended")
class ExamplesTest {
  private static final Path EXAMPLES = Path.of("src", "test", "applications", "examples");
  private static final Path PROGRAM = Path.of("src", "test", "applications", "bin");
  private static final Path PAGE = Path.of("..", "docs", "develop", "testing-with-evenkeel.md");

  // This timeout only catches hangs. It must be long enough for a busy machine.
  private static final Duration RUN_TIMEOUT = Duration.ofMinutes(20);

  @TempDir private Path scratch;

  private Tool tool() {
    return Tool.in(scratch)
        .with("PATH", PROGRAM.toAbsolutePath() + ":" + System.getenv("PATH"))
        .with("AWS_EC2_METADATA_DISABLED", "true");
  }

  /// Uses the launchers' sources. `make dist-test` runs the same examples with the packages.
  @ParameterizedTest
  @Tag("slow")
  @Tag("long")
  @CsvSource({"jest, npm", "vitest, npm", "pytest, python"})
  void testRunner(String runner, String launcher, @TempDir Path project) throws Exception {
    Tool tool =
        tool().with("EVENKEEL_PROGRAM", PROGRAM.resolve("evenkeel").toAbsolutePath().toString());
    Project.test(tool, runner, project, Path.of("..", "clients", launcher));
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void shop() throws Exception {
    testWithNode("shop");
  }

  @Test
  void sweepsAndRacesFindEveryBugOfTheOrderService() throws Exception {
    testWithNode("orders");
  }

  private void testWithNode(String example) throws Exception {
    tool()
        .require(
            "it needs Node.js 26",
            RUN_TIMEOUT,
            List.of(Path.of("src/test/packages/project").toRealPath().toString(), "jest"));
    tool()
        .with("EVENKEEL_PROGRAM", PROGRAM.resolve("evenkeel").toAbsolutePath().toString())
        .run(
            RUN_TIMEOUT,
            List.of(
                "npm",
                "--prefix",
                Path.of("..", "examples", example).toRealPath().toString(),
                "install-ci-test",
                "--prefer-offline",
                "--no-audit"))
        .orFail();
  }

  @Test
  void helperForGoSweepsAndRaces() throws Exception {
    String module = EXAMPLES.resolve("go").toAbsolutePath().toString();
    Tool tool = tool().with("GOTOOLCHAIN", "local").with("CGO_ENABLED", "0");
    tool.require("it needs Go 1.26", RUN_TIMEOUT, List.of("go", "-C", module, "list"));
    tool.run(RUN_TIMEOUT, List.of("bash", module + "/test.sh")).orFail();
    assertThat(Files.readString(PAGE.resolveSibling("sweeps-from-other-languages.md")))
        .contains(Files.readString(Path.of(module, "evenkeel_test.go")));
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
        "applications/examples/pytest/pytest.ini",
        "applications/examples/pytest/test_places.py",
        "applications/examples/jest/jest.config.js",
        "applications/examples/vitest/vitest.config.js",
        "applications/examples/jest/places.test.js",
        "applications/examples/shell.sh",
      })
  void documentationQuotesExample(String file) throws IOException {
    assertThat(Files.readString(PAGE))
        .contains(Files.readString(Path.of("src", "test").resolve(file)).strip());
  }
}

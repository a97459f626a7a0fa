package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Locates the packages built by `make dist` and the scripts that create an isolated environment
/// for each.
final class Dist {
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final Path DIRECTORY = Path.of("../dist").toAbsolutePath().normalize();
  private static final Path SCRIPTS = Path.of("src/test/packages").toAbsolutePath();

  private Dist() {}

  /// Returns the package whose file name has the given suffix. Skips the test if there is none.
  static Path packageEndingWith(String suffix) throws IOException {
    assumeTrue(Files.isDirectory(DIRECTORY), "skipped, because 'make dist' has not been run");
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      List<Path> found = files.filter(file -> file.toString().endsWith(suffix)).toList();
      assumeTrue(found.size() == 1, "skipped, because dist/ has not one *" + suffix + ": " + found);
      return found.getFirst();
    }
  }

  /// Returns the version of the packages.
  static String version() throws IOException {
    return packageEndingWith("-image.tar").getFileName().toString().split("-", -1)[1];
  }

  /// Checks the files that every package must have in its installation directory.
  static void assertHasNoticesAndMonitoring(Path installation) throws IOException {
    String shipped = Files.readString(installation.resolve("THIRD-PARTY.txt"));
    try (Stream<Path> notices = Files.list(Path.of("../packaging/notices"))) {
      assertThat(notices)
          .isNotEmpty()
          .allSatisfy(notice -> assertThat(shipped).contains(Files.readString(notice)));
    }
    for (String file : List.of("monitoring/alerts.yml", "monitoring/dashboard.json")) {
      assertThat(installation.resolve(file)).hasSameBinaryContentAs(Path.of("..", file));
    }
  }

  static String script(String name) {
    return SCRIPTS.resolve(name).toString();
  }

  /// Skips the test unless this process can create mount and PID namespaces.
  static void requireNamespaces(Tool tool) throws IOException, InterruptedException {
    tool.require(
        "it needs Linux and root",
        TIMEOUT,
        List.of("unshare", "--mount", "--pid", "--fork", "true"));
  }
}

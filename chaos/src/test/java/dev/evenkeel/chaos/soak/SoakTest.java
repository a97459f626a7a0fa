package dev.evenkeel.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.tools.gameday.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The entry point of `make soak-guarantees`.
@Tag("soak")
class SoakTest {
  static final Path DIRECTORY = Path.of("target", "soak").toAbsolutePath();

  @Test
  void guaranteesHold() throws Exception {
    DirectoryTrees.delete(DIRECTORY);
    Files.createDirectories(DIRECTORY);
    long seed = Long.getLong("soak.seed", new Random().nextInt(1_000_000));
    Result result;
    try (Soak soak = new Soak(DIRECTORY, seed)) {
      result = soak.run(Duration.ofMinutes(Integer.getInteger("soak.minutes", 60)), seed);
    }
    Files.writeString(DIRECTORY.resolve("report.html"), result.reportOfChecks());
    assertNoneFailed(result.checks(), DIRECTORY.resolve("guarantees.txt"));
  }

  static void assertNoneFailed(List<Result.Check> checks, Path report) throws IOException {
    Files.write(
        report,
        checks.stream()
            .map(each -> each.verdict() + ": " + each.name() + ": " + each.detail().strip())
            .toList());
    assertThat(checks)
        .as("the checks in %s", report)
        .filteredOn(each -> each.verdict() == Result.Verdict.FAILED)
        .isEmpty();
  }
}

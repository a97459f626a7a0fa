package dev.evenkeel.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.tools.gameday.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The entry point of `make soak`. Its files stay in `chaos/target/soak`.
@Tag("soak")
class SoakTest {
  @Test
  void guaranteesHoldAndNothingGrows() throws Exception {
    Path directory = Path.of("target", "soak").toAbsolutePath();
    DirectoryTrees.delete(directory);
    Files.createDirectories(directory);
    long seed = Long.getLong("soak.seed", new Random().nextInt(1_000_000));
    Result result;
    try (Soak soak = new Soak(directory, seed)) {
      result = soak.run(Duration.ofMinutes(Integer.getInteger("soak.minutes", 60)), seed);
    }
    Path report = Files.writeString(directory.resolve("report.html"), result.reportOfChecks());
    result
        .checks()
        .forEach(
            each -> System.out.printf("%s: %s: %s%n", each.verdict(), each.name(), each.detail()));
    assertThat(result.checks())
        .as("the checks in %s", report)
        .filteredOn(each -> each.verdict() == Result.Verdict.FAILED)
        .isEmpty();
  }
}

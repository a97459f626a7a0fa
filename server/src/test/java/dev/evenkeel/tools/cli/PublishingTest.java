package dev.evenkeel.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the parts of publishing that cannot be rehearsed against the registries.
class PublishingTest {
  /// All packages have a publisher. Like npm, this needs the caller's own output to authenticate.
  private static final String NPM =
      """
      #!/usr/bin/env bash
      [[ $1 == view ]] && exit 0
      [[ -f /dev/stdout && $2 == list ]] || exit 1
      echo "$3 trusts owner/name"
      """;

  @ParameterizedTest
  @CsvSource({"y, 0, npm is ready", "n, 1, trusts owner/name"})
  void aRepeatedSetupLeavesTheTerminalToNpm(
      String answer, int status, String text, @TempDir Path directory) throws Exception {
    Files.setPosixFilePermissions(
        Files.writeString(directory.resolve("npm"), NPM),
        PosixFilePermissions.fromString("rwx------"));
    Path output = directory.resolve("output");
    ProcessBuilder script =
        new ProcessBuilder("../packaging/set-up-publishing", "owner/name")
            .redirectInput(
                Files.writeString(directory.resolve("input"), (answer + "\n").repeat(4)).toFile())
            .redirectOutput(output.toFile());
    script.environment().merge("PATH", directory.toString(), (path, first) -> first + ":" + path);

    assertThat(script.start().waitFor()).isEqualTo(status);
    assertThat(output).content().contains(text);
  }

  @Test
  void theBuildJobInstallsTheLibraryThatNodeNeeds() {
    assertThat(Path.of("../.github/workflows/release.yml"))
        .content()
        .containsPattern("apt-get install .* libatomic1 ");
  }
}

package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a broken build fails the game days that [GameDayTest] and [LongGameDayTest] pass.
@Tag("slow")
@Tag("mutants")
class FailedGameDayTest {
  @TempDir private Path directory;

  @Test
  void theSamePowerOffsFailABuildThatSkipsFsync() throws Exception {
    Path executable = launcher(BadBuild.SKIPS_FSYNC.compile(directory), "");

    assertThat(
            GameDays.run(
                directory,
                1,
                GameDays.POWER_OFFS,
                "--hold",
                "2s",
                "--timeout",
                "2m",
                "--executable",
                executable.toString()))
        .contains("The game day failed", "the nodes' data and logs remain in");
    assertThat(directory.resolve("report.html")).content().contains("badge failed");
  }

  @Test
  void aRecoveryThatFailsFailsTheGameDay() throws Exception {
    Path executable = launcher(Executable.CURRENT, "[ $1 = start ] || { echo broken; exit 1; }");

    assertThat(
            GameDays.run(
                directory,
                1,
                "lose-quorum",
                "--hold",
                "1s",
                "--rate",
                "20",
                "--executable",
                executable.toString()))
        .contains("'evenkeel recover' failed: broken", "The game day failed");
  }

  private Path launcher(Executable build, String firstLine) throws Exception {
    String command =
        build.command(directory).stream()
            .map(word -> "'" + word + "'")
            .collect(Collectors.joining(" "));
    Path executable =
        Files.writeString(
            directory.resolve("evenkeel"),
            "#!/bin/sh\n" + firstLine + "\nexec " + command + " \"$@\"\n");
    return Files.setPosixFilePermissions(executable, PosixFilePermissions.fromString("rwx------"));
  }
}

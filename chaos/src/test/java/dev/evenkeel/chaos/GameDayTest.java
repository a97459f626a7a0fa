package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `evenkeel gameday` on its own local cluster. `-Dchaos.long=true` runs 30 power-offs.
@Tag("chaos")
class GameDayTest {
  private static final String POWER_OFFS =
      "power-off:" + (Boolean.getBoolean("chaos.long") ? 30 : 5);

  @TempDir private Path directory;

  @BeforeEach
  void requireCompiler() throws Exception {
    VolatileDisks.library();
  }

  @Test
  void aShortGameDayPassesAndLeavesOnlyItsReport() throws Exception {
    assertThat(run(0, "power-off", "freeze", "--hold", "1s", "--rate", "60"))
        .contains("power off nodes", "The game day passed");
    assertThat(directory.resolve("report.html"))
        .content()
        .contains("<svg", "Freeze node")
        .doesNotContain("<script", "http");
    assertThat(directory).isDirectoryNotContaining("glob:**/evenkeel-gameday-*");
  }

  @Test
  void everyFaultTakesEffectAndLosesNothing() throws Exception {
    assertThat(run(0, "--hold", "12s"))
        .contains("all 7 faults", "the cluster reported that the archive has a problem")
        .containsPattern("; [1-9][0-9,]* of [0-9,]+ extra writes were throttled");
    List<String> rows =
        List.of(Files.readString(directory.resolve("report.html")).split("<tr>", -1));
    for (String fault :
        List.of("Power off", "Lose zone", "Freeze", "Cut the link", "Fill the disk")) {
      assertThat(rows)
          .filteredOn(row -> row.contains("fault-name'>" + fault))
          .singleElement()
          .asString()
          .contains("<details>");
    }
  }

  @Test
  void losingARegionLosesOnlyItsUnsentWrites() throws Exception {
    assertThat(run(0, "lose-region", "--hold", "3s", "--rate", "60"))
        .contains("The game day passed");
  }

  @Test
  void recoveringTheLastNodeTwiceLosesNothing() throws Exception {
    assertThat(run(0, "lose-quorum:2", "--hold", "3s", "--rate", "60"))
        .contains("formed a new cluster", "The game day passed");
  }

  @Test
  void powerOffsLoseNothing() throws Exception {
    assertThat(run(0, POWER_OFFS, "--hold", "2s")).containsPattern("unsynced: [1-9]");
  }

  @Test
  void theSamePowerOffsFailABuildThatSkipsFsync() throws Exception {
    Path executable = launcher(BadBuild.SKIPS_FSYNC.compile(directory), "");

    assertThat(
            run(
                1,
                POWER_OFFS,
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
    Path executable =
        launcher(Executable.CURRENT.shortLived(), "[ $1 = start ] || { echo broken; exit 1; }");

    assertThat(
            run(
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

  private String run(int status, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(Executable.CURRENT.shortLived().command(directory));
    command.addAll(
        List.of("gameday", "--seed", "1", "--report", directory.resolve("report.html").toString()));
    command.addAll(List.of(arguments));
    Executable.Result result = Executable.run(command, Map.of());
    result.output().lines().forEach(line -> System.out.println("chaos: " + line));
    assertThat(result.status()).as(result.output()).isEqualTo(status);
    return result.output();
  }
}

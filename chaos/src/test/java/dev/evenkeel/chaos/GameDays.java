package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs `evenkeel gameday` on its own local cluster.
final class GameDays {
  static final String POWER_OFFS = "power-off:" + (Boolean.getBoolean("chaos.long") ? 30 : 5);

  private GameDays() {}

  /// Checks the exit status and returns the output. The report is `report.html` in the directory.
  static String run(Path directory, int status, String... arguments) throws Exception {
    // Skips the test if there is no C compiler.
    VolatileDisks.library();
    List<String> command = new ArrayList<>(Executable.CURRENT.command(directory));
    command.addAll(
        List.of("gameday", "--seed", "1", "--report", directory.resolve("report.html").toString()));
    command.addAll(List.of(arguments));
    Executable.Result result = Executable.run(command, Map.of());
    result.output().lines().forEach(line -> System.out.println("chaos: " + line));
    assertThat(result.status()).as(result.output()).isEqualTo(status);
    return result.output();
  }
}

package dev.evenkeel.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTest {
  @TempDir private Path directory;

  private Path program(String subdirectory) throws IOException {
    Path program = Files.createDirectories(directory.resolve(subdirectory)).resolve("evenkeel");
    Files.createFile(program);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return program;
  }

  @Test
  void propertyWinsOverVariableAndVariableOverPath() throws Exception {
    Path first = program("a");
    Path second = program("b");
    Path third = program("c");
    Map<String, String> path =
        Map.of("PATH", directory.resolve("none") + File.pathSeparator + third.getParent());
    Map<String, String> both =
        Map.of("PATH", path.get("PATH"), "EVENKEEL_PROGRAM", second.toString());
    assertThat(Program.find(first.toString(), both)).isEqualTo(first);
    assertThat(Program.find(null, both)).isEqualTo(second);
    assertThat(Program.find("", path)).isEqualTo(third);
  }

  @Test
  void acceptsInstallationDirectory() throws Exception {
    Path program = program("evenkeel-1.0");
    assertThat(Program.find(directory.resolve("evenkeel-1.0").toString(), Map.of()))
        .isEqualTo(program);
  }

  @Test
  void missingExecutableErrorExplainsFix() {
    assertThatIllegalStateException()
        .isThrownBy(() -> Program.find(null, Map.of("PATH", directory.toString())))
        .withMessageContaining("evenkeel executable was not found on PATH")
        .withMessageContaining("evenkeel.program")
        .withMessageContaining("EVENKEEL_PROGRAM");
    assertThatIllegalStateException()
        .isThrownBy(() -> Program.find(null, Map.of("EVENKEEL_PROGRAM", directory.toString())))
        .withMessage(
            "The environment variable EVENKEEL_PROGRAM points to %s, but the evenkeel executable"
                + " was not found there",
            directory);
  }
}

package dev.evenkeel.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    assertThat(Program.find(first.toString(), both, null)).containsExactly(first.toString());
    assertThat(Program.find(null, both, null)).containsExactly(second.toString());
    assertThat(Program.find("", path, null)).containsExactly(third.toString());
  }

  @Test
  void bundledServerIsExtractedOnceAndWinsOnlyOverPath() throws Exception {
    Path jar = directory.resolve("a program.jar");
    try (FileSystem contents = FileSystems.newFileSystem(jar, Map.of("create", true))) {
      Path root =
          Objects.requireNonNull(
              Files.createDirectories(contents.getPath("dev/evenkeel/program/lib")).getParent());
      Files.writeString(root.resolve("run"), "script");
      Files.writeString(root.resolve("lib/a.jar"), "library");
    }
    URL bundled = URI.create("jar:" + jar.toUri() + "!/" + BundledProgram.SCRIPT).toURL();
    Path other = program("a");
    Map<String, String> variables =
        Map.of(
            "PATH",
            Objects.requireNonNull(other.getParent()).toString(),
            "XDG_CACHE_HOME",
            directory.toString());

    List<String> command = Program.find(null, variables, bundled);

    assertThat(Path.of(command.get(1))).hasContent("script");
    assertThat(Path.of(command.getLast(), "lib/a.jar")).hasContent("library");
    assertThat(Program.find(null, variables, bundled)).isEqualTo(command);
    assertThat(directory.resolve("evenkeel/builds").toFile().list()).hasSize(1);
    assertThat(Program.find(other.toString(), variables, bundled))
        .containsExactly(other.toString());
  }

  @Test
  void acceptsInstallationDirectory() throws Exception {
    Path program = program("evenkeel-1.0");
    assertThat(Program.find(directory.resolve("evenkeel-1.0").toString(), Map.of(), null))
        .containsExactly(program.toString());
  }

  @Test
  void missingExecutableErrorExplainsFix() {
    assertThatIllegalStateException()
        .isThrownBy(() -> Program.find(null, Map.of("PATH", directory.toString()), null))
        .withMessageContaining("evenkeel executable was not found on PATH")
        .withMessageContaining("evenkeel.program")
        .withMessageContaining("EVENKEEL_PROGRAM");
    assertThatIllegalStateException()
        .isThrownBy(
            () -> Program.find(null, Map.of("EVENKEEL_PROGRAM", directory.toString()), null))
        .withMessage(
            "The environment variable EVENKEEL_PROGRAM points to %s, but the evenkeel executable"
                + " was not found there",
            directory);
  }
}

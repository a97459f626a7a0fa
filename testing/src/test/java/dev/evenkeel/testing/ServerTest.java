package dev.evenkeel.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the lifecycle of the server process, using a shell script in place of the executable.
class ServerTest {
  @TempDir private Path directory;

  @BeforeEach
  void requireShell() {
    assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "no /bin/sh on this machine");
  }

  private List<String> program(String script) throws IOException {
    Path program = Files.writeString(directory.resolve("evenkeel"), "#!/bin/sh\n" + script);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return List.of(program.toString());
  }

  @Test
  void runsWithTemporarySettingsUntilStopped() throws Exception {
    Path seen = directory.resolve("seen");
    Server server =
        Server.start(
            program(
                """
                echo "${5}" >%1$s
                echo "for $EVENKEEL_STARTED_BY" >>%1$s
                echo "$@" >>%1$s
                for last; do :; done
                echo http://127.0.0.1:4711 >"$last.new"
                mv "$last.new" "$last"
                exec sleep 1000
                """
                    .formatted(seen)),
            List.of("--port", "4711"));
    assertThat(server.evenkeel().endpoint()).isEqualTo(URI.create("http://127.0.0.1:4711"));
    assertThat(server.isAlive()).isTrue();
    assertThat(Files.readString(seen))
        .contains("for " + ProcessHandle.current().pid() + "\n")
        .containsPattern(
            "start --port 4711 --data-dir \\S+ --config \\S+ --in-memory --exit-with-parent --ready-file ");
    Path workDirectory = Path.of(Files.readAllLines(seen).get(0)).getParent();
    assertThat(workDirectory).isDirectory();
    server.stop();
    assertThat(server.isAlive()).isFalse();
    assertThat(workDirectory).doesNotExist();
  }

  @Test
  void startupFailureIncludesLog() throws IOException {
    List<String> program = program("echo 'evenkeel: there is no JDK' >&2; exit 1\n");
    assertThatIllegalStateException()
        .isThrownBy(() -> Server.start(program, List.of()))
        .withMessage("%s exited during startup:\nevenkeel: there is no JDK", program.getFirst());
  }
}

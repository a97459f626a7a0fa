package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the count of crashes survives in a real data directory.
@Tag("chaos")
class CrashLoopTest {
  @Test
  void workThatRanAtThreeCrashesIsPausedUntilAnOperatorResumesIt(@TempDir Path directory)
      throws Exception {
    for (int crash = 0; crash < 3; crash++) {
      try (ServerProcess server = ServerProcess.start(directory, ServerProcess.freePort())) {
        if (crash == 0) {
          try (Connection connection = server.connect()) {
            Scrubs.fill(connection, 500);
          }
        }
        Scrubs.awaitClean(server::connect);
      }
    }

    try (ServerProcess server = ServerProcess.start(directory, ServerProcess.freePort())) {
      assertThat(run(server, "jobs"))
          .containsPattern(
              "scrub work is paused on node 1, because it was running at 3 crashes.*next attempt at");
      run(server, "jobs", "--pace", "normal");
      assertThat(run(server, "jobs")).doesNotContain("crashes");
    }
  }

  private static String run(ServerProcess server, String... command) throws Exception {
    return Executable.CURRENT.run(Map.of("EVENKEEL_ENDPOINT", server.endpoint()), command).output();
  }
}

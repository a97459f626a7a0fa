package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a process started on a copy of a running node's data directory does not join the
/// cluster. The copy is missing the promises that the node has made since.
@Tag("chaos")
class CopiedDirectoryTest {
  /// A rejected node waits eight seconds before it exits. The remainder allows for startup.
  private static final Duration STOP_LIMIT = Duration.ofSeconds(60);

  @TempDir private Path directory;

  @Test
  void copyExitsWithReasonWhetherOrNotTheOriginalIsRunning() throws Exception {
    RegionRun.of(
        CopiedDirectoryTest.class,
        new RegionProcesses(directory),
        CheckedLoad::registers,
        faults -> {
          faults.awaitFullyReplicated();
          RegionProcesses region = faults.region();
          int node = region.leader();
          Path original = region.directory(node);
          Path beside = directory.resolve("beside");
          Path older = directory.resolve("older");
          region.node(node).pause(true);
          try {
            copy(original, beside);
            copy(original, older);
          } finally {
            region.node(node).pause(false);
          }
          faults.awaitWrites();

          try (ServerProcess clone = region.launchDuplicate(node, beside)) {
            assertExits(clone, "two processes run as node " + (node + 1));
          }
          faults.awaitWrites();
          assertThat(region.peers(node)).as("the original node keeps running").hasSize(2);

          region.kill(node);
          region.restart(node);
          faults.awaitFullyReplicated();
          faults.awaitWrites();
          region.kill(node);
          // The peers must remember the last start across their own restarts.
          for (int peer : List.of((node + 1) % 3, (node + 2) % 3)) {
            region.kill(peer);
            region.restart(peer);
          }
          Path backup = directory.resolve("away");
          Files.move(original, backup);
          Files.move(older, original);
          // The first start has the count that the peers know, and the second a higher one.
          for (int start = 0; start < 2; start++) {
            try (ServerProcess old = region.launch(node)) {
              assertExits(old, "it runs on an old copy of its data directory");
            }
          }
          faults.awaitWrites();

          region.wipe(node);
          Files.move(backup, original);
          region.restart(node);
          faults.awaitFullyReplicated();
          faults.awaitWrites();
        });
  }

  private static void assertExits(ServerProcess process, String reason) throws Exception {
    boolean ended = process.exitsWithin(STOP_LIMIT);
    String output = process.errors();
    assertThat(ended).as("it stops; it says: %s", output).isTrue();
    assertThat(process.exitCode()).isNotZero();
    assertThat(output).contains(reason).doesNotContain("Exception");
    assertThat(output.lines().toList().getLast()).as("the last line").contains(reason);
  }

  /// Copies a directory. The process must be paused, so that no file changes during the copy.
  private static void copy(Path directory, Path copy) throws Exception {
    List<String> command = List.of("cp", "-r", directory.toString(), copy.toString());
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
  }
}

package dev.evenkeel.chaos;

import static dev.evenkeel.chaos.Executable.CURRENT;
import static dev.evenkeel.chaos.Machines.assertServes;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Starts a node on the volume of the node with the same number in another cluster.
/// `MisplacedDirectoryTest` simulates the usual case.
@Tag("chaos")
@Tag("deep")
class ForeignVolumeTest {
  private static final int[] OURS = {1, 2, 3};
  private static final int[] THEIRS = {4, 5, 6};

  @TempDir private Path directory;

  @ParameterizedTest(name = "release 0.2.0: {0}, nodes: {1}")
  @CsvSource({"false, 1", "true, 3", "true, 1"})
  void nodeExitsAndNeitherClusterChanges(boolean isOld, int size) throws Exception {
    Executable theirBuild = isOld ? Executable.withoutClusterIds() : CURRENT;
    int[] theirAddresses = Arrays.copyOf(THEIRS, size);
    try (Machines machines = new Machines(directory)) {
      List<ServerProcess> theirs = machines.cluster(theirBuild, "theirs", theirAddresses);
      Machines.label(theirs.getFirst(), "theirs");
      theirs.forEach(ServerProcess::kill);
      List<ServerProcess> ours = machines.cluster(CURRENT, "ours", OURS);
      Machines.label(ours.getFirst(), "ours");
      ours.getFirst().kill();
      Map<String, String> before = identity(machines.directory("theirs-1"));

      ServerProcess misplaced = machines.listed(CURRENT, "theirs-1", 1, OURS);

      assertThat(misplaced.exitsWithin(Machines.LIMIT)).as(misplaced.errors()).isTrue();
      assertThat(misplaced.exitCode()).isNotZero();
      assertThat(misplaced.errors()).doesNotContain("Exception", "AssertionError");
      assertThat(misplaced.errors().lines().toList().getLast())
          .contains("belongs to cluster", "--data-dir");
      assertThat(identity(machines.directory("theirs-1"))).isEqualTo(before);
      assertServes(ours.get(1), "ours");
      assertServes(ours.get(2), "ours");
      assertServes(machines.listed(CURRENT, "ours-1", 1, OURS).started(), "ours");
      assertServes(machines.cluster(theirBuild, "theirs", theirAddresses).getFirst(), "theirs");
    }
  }

  /// Omits the log, the store and the start count, which every start rewrites, and the empty file
  /// by which triggers detect a copy, which every start creates.
  private static Map<String, String> identity(Path volume) throws Exception {
    Map<String, String> files = DirectoryDigest.of(volume);
    files.keySet().removeIf(name -> name.matches("(log|store)/.*|node|fingerprint"));
    return files;
  }
}

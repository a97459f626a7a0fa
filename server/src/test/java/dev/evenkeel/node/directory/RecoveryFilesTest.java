package dev.evenkeel.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.control.startup.StartDecision;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how a data directory switches to the files of a recovery.
class RecoveryFilesTest {
  private static final ClusterId RECOVERED = ClusterId.parse("ab").recoveredBy("cd", 0);

  /// The renames of the switch, in order.
  private static final List<List<String>> MOVES =
      List.of(
          List.of("damaged-1", "recovery/old/damaged-1"),
          List.of("log", "recovery/old/log"),
          List.of("store", "recovery/old/store"),
          List.of("node", "recovery/old/node"),
          List.of("recovery/old", "before-recovery-cd"),
          List.of("recovery/store", "store"),
          List.of("recovery/node", "node"));

  @TempDir private Path home;

  private static void write(Path directory, String text, String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(directory.resolve(name).getParent());
      Files.writeString(directory.resolve(name), text);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  void interruptedSwitchResumes(int moves) throws Exception {
    try (DataDirectory directory = DataDirectory.open(home)) {
      RecoveryFiles files = new RecoveryFiles(directory);
      write(home, "old", "damaged-1/node", "log/file", "store/file", "node");
      for (String attempt : List.of("withdrawn", "new")) {
        write(files.begin(), attempt, "store/file", "node");
        files.hold();
        assertThatThrownBy(
                () -> new DirectoryStart(directory, SettingsFixture.of(home)).begin(_ -> {}))
            .hasMessageContaining("a recovery is in progress");
        files.confirm(RECOVERED);
      }
      Files.createDirectories(home.resolve("recovery/old"));
      for (List<String> move : MOVES.subList(0, moves)) {
        Files.move(home.resolve(move.getFirst()), home.resolve(move.getLast()));
      }
      assertThatThrownBy(files::requireRecoverable).hasMessageContaining("start it again");

      files.prepareStart();
      files.prepareStart();
      for (String name : List.of("store/file", "node")) {
        assertThat(home.resolve(name)).hasContent("new");
        assertThat(home.resolve("before-recovery-cd").resolve(name)).hasContent("old");
      }
      assertThat(home.resolve("log")).doesNotExist();
      assertThat(files.quarantined()).isEmpty();
      assertThat(directory.affiliation(true).identity())
          .isEqualTo(new ClusterIdentity(ClusterIdentity.Stage.MEMBER, "abr1pcd", Feature.OLDEST));
    }
  }

  @Test
  void formerMemberDoesNotStart() throws Exception {
    try (DataDirectory directory = DataDirectory.open(home)) {
      write(home, "the message of release 0.4.0", "replaced");
      StartDecision decision = new DirectoryStart(directory, SettingsFixture.of(home)).decide();
      assertThatThrownBy(decision::requireStartable).hasMessageContaining("may hold NEWER DATA");
    }
  }
}

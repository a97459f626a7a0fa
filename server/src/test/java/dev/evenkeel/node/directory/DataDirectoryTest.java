package dev.evenkeel.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.platform.file.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  @TempDir private Path root;

  @Test
  void missingDirectoryIsCreatedAndMarked() throws Exception {
    Path path = root.resolve("a/b");
    try (DataDirectory directory = DataDirectory.open(path)) {
      assertThat(directory.path()).isEqualTo(path.toAbsolutePath());
      assertThat(path.resolve(DataDirectory.MARKER))
          .hasContent("evenkeel data directory, format 1");
    }
  }

  @Test
  void reopensExistingDirectory() throws Exception {
    DataDirectory.open(root).close();
    Files.writeString(root.resolve("whatever"), "data");
    DataDirectory.open(root).close();
  }

  @Test
  void acceptsDirectoryWithOnlyKeys() throws Exception {
    Files.createDirectories(root.resolve(DataDirectory.KEYS));
    DataDirectory.open(root).close();
  }

  @Test
  void acceptsInterruptedInitialization() throws Exception {
    Files.writeString(root.resolve(DataDirectory.LOCK), "4711");
    Files.writeString(root.resolve(DataDirectory.MARKER + ".new"), "even");
    DataDirectory.open(root).close();
  }

  @Test
  void rejectsForeignDirectoryWithoutChangingIt() throws IOException {
    Files.writeString(root.resolve("diary.txt"), "dear");
    assertRejected(root, "is not empty and is not an Evenkeel data directory");
    assertThat(root).isDirectoryNotContaining(file -> !file.endsWith("diary.txt"));
  }

  @Test
  void rejectsLockedDirectoryAndNamesHolder() throws Exception {
    try (DataDirectory held = DataDirectory.open(root)) {
      assertRejected(
          held.path(), "is in use by another process (" + ProcessHandle.current().pid() + ")");
    }
    DataDirectory.open(root).close();
  }

  @Test
  void doesNotNameAnEndedServerAsTheHolderOfAReadersLock() throws Exception {
    DataDirectory.open(root).close();
    Files.writeString(root.resolve("lock"), Integer.toString(Integer.MAX_VALUE));
    try (LockFile reader = LockFile.openShared(root.resolve("lock"))) {
      assertThat(reader.tryLock()).isTrue();
      assertThatExceptionOfType(CommandException.class)
          .isThrownBy(() -> DataDirectory.open(root).close())
          .withMessageEndingWith("is in use by another process");
    }
  }

  @Test
  void rejectsNewerFormatWithoutChangingAnything() throws IOException {
    Files.writeString(root.resolve(DataDirectory.MARKER), "evenkeel data directory, format 99\n");
    assertRejected(root, "'evenkeel data directory, format 99'; this version of Evenkeel reads");
    assertThat(root).isDirectoryNotContaining(file -> !file.endsWith(DataDirectory.MARKER));
  }

  @Test
  void keepsTheFirstFormatUntilANewerVersionIsRequired() throws Exception {
    try (DataDirectory directory = DataDirectory.open(root)) {
      Affiliation affiliation = directory.affiliation(true);
      assertThat(affiliation.identity()).isEqualTo(ClusterIdentity.UNIDENTIFIED);
      affiliation.confirm("00ab");
      affiliation.save();
      assertThat(root.resolve(DataDirectory.MARKER)).content().endsWith("format 1\n");
      assertThat(root.resolve("cluster")).hasContent("member 00ab");

      affiliation.require(3);
      affiliation.save();
      assertThat(root.resolve(DataDirectory.MARKER)).content().endsWith("format 3\n");
      assertThat(directory.affiliation(true).identity()).isEqualTo(affiliation.identity());
    }
  }

  @Test
  void belongsToNoClusterWithoutData() throws Exception {
    Files.writeString(root.resolve(DataDirectory.MARKER), "evenkeel data directory, format 3\n");
    Files.writeString(root.resolve("cluster"), "member 00ab\n");
    try (DataDirectory directory = DataDirectory.open(root)) {
      assertThat(directory.affiliation(false).identity()).isEqualTo(ClusterIdentity.NEW);
      assertThat(directory.affiliation(true).identity()).isEqualTo(ClusterIdentity.NEW);
    }
  }

  @Test
  void rejectsRegularFile() throws IOException {
    Path file = Files.writeString(root.resolve("file"), "");
    assertRejected(file, "cannot use data directory " + file + ": " + file + " is not a directory");
    assertRejected(file.resolve("below"), "cannot use data directory");
  }

  private static void assertRejected(Path path, String message) {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> DataDirectory.open(path))
        .withMessageContaining(message);
  }
}

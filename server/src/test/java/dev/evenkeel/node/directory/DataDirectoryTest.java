package dev.evenkeel.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.evenkeel.config.CommandException;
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
  void rejectsOtherFormat() throws IOException {
    Files.writeString(root.resolve(DataDirectory.MARKER), "evenkeel data directory, format 2\n");
    assertRejected(root, "'evenkeel data directory, format 2'; this version of Evenkeel reads");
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

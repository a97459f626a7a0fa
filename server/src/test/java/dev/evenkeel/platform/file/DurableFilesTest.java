package dev.evenkeel.platform.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
  @TempDir Path directory;

  @Test
  void aFailedReplacementLeavesOnlyThePreviousFile() throws IOException {
    Path file = Files.writeString(directory.resolve("state"), "old");
    assertThatThrownBy(() ->
            DurableFiles.replace(
                file,
                null,
                next -> {
                  Files.writeString(next, "ne");
                  throw new IOException("full");
                }))
        .hasMessage("full");
    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("state");
  }

  @Test
  void aLeftoverDoesNotMakeAPrivateFileReadable() throws IOException {
    Path file = directory.resolve("key");
    Files.writeString(directory.resolve("key.new"), "a longer leftover");
    DurableFiles.replace(file, DurableFiles.PRIVATE, next -> Files.writeString(next, "secret"));
    assertThat(file).hasContent("secret");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }
}

package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GradualFilesTest {
  private static final int STEP = GradualFiles.STEP_BYTES;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, STEP, 2 * STEP, 3 * STEP + 1})
  void writesEveryByte(int length) throws IOException {
    byte[] content = new byte[length];
    new Random(length).nextBytes(content);
    Path file = directory.resolve("file");
    GradualFiles.write(file, content);
    assertThat(Files.readAllBytes(file)).isEqualTo(content);
    GradualFiles.truncateAndDelete(file);
    assertThat(file).doesNotExist();
  }

  @Test
  void keepsTheContentOfLinkedFiles() throws IOException {
    Path file = Files.write(directory.resolve("file"), new byte[3 * STEP]);
    GradualFiles.delete(Files.createLink(directory.resolve("hard"), file));
    GradualFiles.truncateAndDelete(Files.createSymbolicLink(directory.resolve("symbolic"), file));
    assertThat(directory.toFile().list()).containsExactly("file");
    assertThat(file).hasSize(3L * STEP);
  }
}

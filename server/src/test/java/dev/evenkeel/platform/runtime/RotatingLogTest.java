package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotatingLogTest {
  @TempDir private Path directory;

  @Test
  void keepsABoundedNumberOfFiles() throws Exception {
    RotatingLog log = new RotatingLog(directory.resolve("log"), 4, 2);
    for (int line = 1; line <= 7; line++) {
      log.append(Integer.toString(line));
    }
    assertThat(directory.resolve("log")).hasContent("7");
    assertThat(directory.resolve("log.1")).hasContent("5\n6");
    assertThat(directory.resolve("log.2")).hasContent("3\n4");
    assertThat(directory.resolve("log.3")).doesNotExist();
  }

  @Test
  void aTornLineDoesNotSpoilTheNext() throws Exception {
    Path file = Files.writeString(directory.resolve("log"), "whole\nto");
    new RotatingLog(file, 100, 1).append("next");
    assertThat(file).hasContent("whole\nto\nnext");
  }
}

package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Finds an outdated [BadBuild] in `make test`, long before a chaos test needs it.
class BadBuildTest {
  @ParameterizedTest
  @MethodSource("dev.evenkeel.chaos.BadBuild#all")
  void compiles(BadBuild build, @TempDir Path directory) throws IOException {
    build.compile(directory);
    assertThat(directory).isDirectoryRecursivelyContaining("glob:**.class");
  }
}

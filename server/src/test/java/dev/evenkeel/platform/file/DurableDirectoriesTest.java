package dev.evenkeel.platform.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which newly created directories would survive a power loss.
class DurableDirectoriesTest {
  @TempDir Path top;

  /// The directories whose names would survive a power loss.
  private final Set<Path> durable = new HashSet<>();

  private Path deepest = Path.of("");
  private List<Path> created = List.of();

  @BeforeEach
  void setUp() throws IOException {
    Files.createFile(top.resolve("a-file-of-its-owner"));
    deepest = top.resolve("a/b/c");
    created = List.of(top.resolve("a"), top.resolve("a/b"), deepest);
  }

  private void sync(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      entries.filter(Files::isDirectory).forEach(durable::add);
    }
  }

  /// Simulates a process that crashes just before sync number `syncs` + 1.
  private void crashAfter(int syncs) {
    int[] remaining = {syncs};
    assertThatThrownBy(() ->
            DurableDirectories.create(
                deepest,
                directory -> {
                  if (remaining[0]-- == 0) {
                    throw new IOException("killed");
                  }
                  sync(directory);
                }))
        .hasMessage("killed");
  }

  private void clear() throws IOException {
    durable.clear();
    for (Path each : created.reversed()) {
      Files.deleteIfExists(each);
    }
  }

  @Test
  void allCreatedDirectoriesAreDurable() throws IOException {
    DurableDirectories.create(deepest, this::sync);
    assertThat(deepest).isDirectory();
    assertThat(durable).containsAll(created);
  }

  @Test
  void restartAfterCrashMakesDirectoriesDurable() throws IOException {
    for (int first = 0; first < created.size(); first++) {
      for (int second = 0; second < created.size() - first; second++) {
        crashAfter(first);
        crashAfter(second);
        DurableDirectories.create(deepest, this::sync);
        assertThat(durable).as("killed after " + first + " and " + second).containsAll(created);
        clear();
      }
    }
  }

  @Test
  void directoryStaysEmptyUntilItsNameIsDurable() throws IOException {
    for (int syncs = 0; syncs < created.size(); syncs++) {
      crashAfter(syncs);
      assertThat(created.stream().filter(Files::exists).filter(each -> !durable.contains(each)))
          .containsExactly(created.get(syncs));
      clear();
    }
  }

  @Test
  void syncsOnlyTheParentIfAncestorsAreNotEmpty() throws IOException {
    DurableDirectories.create(deepest, this::sync);
    durable.clear();
    DurableDirectories.create(deepest, this::sync);
    assertThat(durable).containsExactly(deepest);
  }

  @Test
  void createsDirectoriesWithRealSync() throws IOException {
    DurableDirectories.create(deepest);
    assertThat(deepest).isDirectory();
  }
}

package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.file.DirectoryTrees;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Starts a server with each file of its data directory missing, empty, truncated and unreadable.
/// The server must serve every item, or name the file if no zone has a copy of it.
@Tag("slow")
@Tag("long")
class EveryFileLostTest {
  private static final Set<String> REJECTED =
      Set.of(
          "evenkeel.format MISSING",
          "evenkeel.format EMPTY",
          "evenkeel.format UNREADABLE",
          "audit.log UNREADABLE",
          "cluster EMPTY",
          "cluster UNREADABLE",
          "lock UNREADABLE",
          "keys/access-keys.json MISSING",
          "keys/access-keys.json EMPTY",
          "keys/access-keys.json UNREADABLE",
          "keys/master.key MISSING",
          "keys/master.key EMPTY",
          "keys/master.key UNREADABLE");

  private enum Loss {
    MISSING,
    EMPTY,
    TRUNCATED,
    UNREADABLE
  }

  @TempDir private Path directory;

  @TestFactory
  Stream<DynamicTest> servesEveryItemOrNamesTheFile() throws Exception {
    StoppedServer server = new StoppedServer(directory);
    return StoppedServer.files(server.data).stream()
        .map(server.data::relativize)
        .filter(file -> !file.startsWith("zone-b") && !file.startsWith("zone-c"))
        .flatMap(file ->
            Stream.of(Loss.values())
                .map(loss ->
                    DynamicTest.dynamicTest(file + " " + loss, () -> check(server, file, loss))));
  }

  private void check(StoppedServer server, Path file, Loss loss) throws Exception {
    Path copy = directory.resolve("copy");
    DirectoryTrees.delete(copy);
    server.copyTo(copy);
    Files.delete(copy.resolve(file));
    switch (loss) {
      case MISSING -> {}
      case EMPTY -> Files.createFile(copy.resolve(file));
      case TRUNCATED -> {
        byte[] content = Files.readAllBytes(server.data.resolve(file));
        // A log segment is mostly unused.
        Files.write(
            copy.resolve(file), Arrays.copyOf(content, Math.min(content.length / 2, 100_000)));
      }
      // Permissions would not stop root.
      case UNREADABLE -> Files.createDirectory(copy.resolve(file));
    }
    if (REJECTED.contains(file + " " + (loss == Loss.TRUNCATED ? Loss.EMPTY : loss))) {
      assertThatThrownBy(() -> server.start(copy).close())
          .isInstanceOf(CommandException.class)
          .hasMessageContaining(file.toString());
      return;
    }
    try (var _ = server.start(copy)) {
      assertThat(server.run("export", "things")).hasLineCount(StoppedServer.ITEMS);
      assertThat(server.run("export", "things", "--eventual")).hasLineCount(StoppedServer.ITEMS);
      server.run("put", "things", "{\"p\":-1}");
    }
  }
}

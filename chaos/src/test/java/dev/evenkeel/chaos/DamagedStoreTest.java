package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the repair of damage that a compaction or a scrub finds in a single-process region.
@Tag("chaos")
class DamagedStoreTest {
  @TempDir private Path data;

  /// Each graceful stop adds a file to level 0, and eight such files start a compaction.
  @Test
  void damageFoundByACompactionIsRepaired() throws Exception {
    DamagedServer region = new DamagedServer(Executable.CURRENT, data);
    Map<String, String> contents = region.fill(3);
    Path home = data.resolve("zone-a");
    DamagedServer.damage(home, 0.5);

    for (int run = 0; run < 10; run++) {
      try (ServerProcess server = region.start(3);
          Connection connection = server.connect()) {
        Table.create(connection, "table-" + run, "");
        server.terminate();
        assertThat(server.exitsWithin(DamagedServer.LIMIT)).isTrue();
      }
    }

    try (ServerProcess server = region.start(3);
        Connection connection = server.connect()) {
      Await.until(DamagedServer.LIMIT, "a salvage", () -> Files.exists(home.resolve("evidence")));
      Scrubs.awaitClean(server::connect);
      Scrubs.assertContents(connection, contents);
    }
    assertThat(home.resolve("damaged-1")).as("the node keeps its identity").doesNotExist();
  }

  @Test
  void damagedLogIsHealedWhileTheServerRuns() throws Exception {
    DamagedServer region = new DamagedServer(Executable.CURRENT, data);
    Map<String, String> contents = region.fill(3);
    try (ServerProcess server = region.start(3);
        Connection connection = server.connect();
        Stream<Path> log = Files.list(data.resolve("zone-a/log"))) {
      Scrubs.flip(
          log.filter(each -> each.toString().contains("segment-"))
              .sorted()
              .findFirst()
              .orElseThrow(),
          4_096 + 20,
          1);

      assertThat(Scrubs.awaitClean(server::connect).toString()).contains("damaged-1");
      Scrubs.assertContents(connection, contents);
      Table.create(connection);
      assertThat(Table.put(connection, "owner", "name", "value").isSuccess()).isTrue();
    }
  }

  @Test
  void singleReplicaNamesTheKeysAndTheRestoreCommand() throws Exception {
    DamagedServer region = new DamagedServer(Executable.CURRENT, data);
    region.fill(1);
    DamagedServer.damage(data, 0.5);

    try (ServerProcess server = region.start(1)) {
      Executable.Result scrub =
          Executable.CURRENT.run(Map.of(), "scrub", "--endpoint", server.endpoint());

      assertThat(scrub.status()).isEqualTo(1);
      assertThat(scrub.output())
          .contains(
              "of table ballast cannot be read",
              "evenkeel restore",
              "from item owner-",
              "to item owner-");
      assertThat(server.isAlive()).isTrue();
    }
  }
}

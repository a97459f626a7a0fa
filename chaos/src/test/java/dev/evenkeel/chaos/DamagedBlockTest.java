package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damages blocks in the stores of a single-process region.
@Tag("extended")
class DamagedBlockTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir private Path data;
  private int port;

  private ServerProcess start(int zones) throws Exception {
    List<String> more = List.of("--zones", Integer.toString(zones), "--archive-interval", "1");
    return ServerProcess.launch(
            Executable.CURRENT.shortLived(),
            ProcessNetwork.LOCAL,
            data,
            port,
            more,
            Map.of("EVENKEEL_SCRUB_INTERVAL", "0"))
        .expectDamagedFiles()
        .started();
  }

  /// Fills a table, and stops the server gracefully so that the items are in store files.
  private Map<String, String> fill(int zones) throws Exception {
    port = ServerProcess.freePort();
    try (ServerProcess server = start(zones);
        Connection connection = server.connect()) {
      Map<String, String> contents = Scrubs.fill(connection, 1_000);
      server.terminate();
      assertThat(server.exitsWithin(LIMIT)).isTrue();
      return contents;
    }
  }

  private static void damage(Path home, double share) throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("store"))) {
      Path file =
          files
              .filter(each -> each.toString().endsWith(".sst"))
              .max(Comparator.comparingLong(each -> each.toFile().length()))
              .orElseThrow();
      Scrubs.flip(file, (long) (share * Files.size(file)), 1);
    }
  }

  @Test
  void blocksDamagedInTwoZonesLoseNothing() throws Exception {
    Map<String, String> contents = fill(3);
    damage(data.resolve("zone-a"), 0.3);
    damage(data.resolve("zone-b"), 0.6);

    try (ServerProcess server = start(3);
        Connection connection = server.connect()) {
      Scrubs.assertContents(connection, contents);
      assertThat(Scrubs.awaitClean(server::connect)).hasSize(2);
      Scrubs.assertContents(connection, contents);
    }
    for (String zone : List.of("zone-a", "zone-b")) {
      assertThat(data.resolve(zone).resolve("evidence")).isDirectoryContaining("glob:**.sst");
      assertThat(data.resolve(zone).resolve("damaged-1"))
          .as("the node keeps its identity")
          .doesNotExist();
      assertThat(data.resolve(zone).resolve("damaged")).doesNotExist();
    }
  }

  /// Each graceful stop adds a file to level 0, and eight such files start a compaction.
  @Test
  @Tag("chaos")
  void damageFoundByACompactionIsRepaired() throws Exception {
    Map<String, String> contents = fill(3);
    Path home = data.resolve("zone-a");
    damage(home, 0.5);

    for (int run = 0; run < 10; run++) {
      try (ServerProcess server = start(3);
          Connection connection = server.connect()) {
        Table.create(connection, "table-" + run, "");
        server.terminate();
        assertThat(server.exitsWithin(LIMIT)).isTrue();
      }
    }

    try (ServerProcess server = start(3);
        Connection connection = server.connect()) {
      Await.until(LIMIT, "a salvage", () -> Files.exists(home.resolve("evidence")));
      Scrubs.awaitClean(server::connect);
      Scrubs.assertContents(connection, contents);
    }
    assertThat(home.resolve("damaged-1")).as("the node keeps its identity").doesNotExist();
  }

  @Test
  @Tag("chaos")
  void damagedLogIsHealedWhileTheServerRuns() throws Exception {
    Map<String, String> contents = fill(3);
    try (ServerProcess server = start(3);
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
  @Tag("chaos")
  void singleReplicaNamesTheKeysAndTheRestoreCommand() throws Exception {
    fill(1);
    damage(data, 0.5);

    try (ServerProcess server = start(1)) {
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

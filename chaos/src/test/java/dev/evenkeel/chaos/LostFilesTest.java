package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Loses a file, and then two of three nodes, of a cluster from `evenkeel init`.
@Tag("chaos")
class LostFilesTest {
  private static final int ITEMS = 30;

  @TempDir private Path directory;

  @Test
  void survivorOfLostFilesAndNodesYieldsEveryItem() throws Exception {
    try (SecureCluster cluster = new SecureCluster(directory, "east")) {
      Path data = cluster.home(0).resolve("data");
      String output = directory.resolve("dump").toString();
      cluster.expectDamagedFiles();
      cluster.start();
      cluster.run("create", "things", "p:N");
      put(cluster, 0);
      cluster.stop(0);
      deleteSortedFile(data);
      cluster.launch(0);
      cluster.awaitReady();
      Await.until(
          Duration.ofMinutes(2),
          "the rebuild",
          () -> cluster.attempt("safe-to-stop", "2").status() == 0);

      // Node 1 is now needed for every write, and has these only in its log.
      cluster.stop(1);
      put(cluster, ITEMS);
      cluster.stop(2);
      Await.sleep(Duration.ofSeconds(3));
      List<String> items =
          cluster
              .run(
                  "export",
                  "things",
                  "--eventual",
                  "--endpoint",
                  "https://localhost:" + cluster.port(0))
              .lines()
              .toList();
      assertThat(items).hasSize(2 * ITEMS);

      assertThat(cluster.attempt("dump", data.toString(), "--output", output).output())
          .contains("in use");
      cluster.kill(0);
      var before = DirectoryDigest.of(data);
      assertThat(cluster.run("dump", data.toString(), "--output", output))
          .contains("60 items, key p:N");
      assertThat(DirectoryDigest.of(data)).isEqualTo(before);

      Path single = directory.resolve("single");
      int port = ServerProcess.freePort();
      try (ServerProcess server = ServerProcess.start(single, port)) {
        cluster.run("create", "things", "p:N", "--endpoint", server.endpoint());
        cluster.run("import", "things", output + "/things.jsonl", "--endpoint", server.endpoint());
        server.terminate();
        assertThat(server.exitsWithin(Duration.ofMinutes(1))).isTrue();
      }
      deleteSortedFile(single.resolve("zone-b"));
      try (ServerProcess server = ServerProcess.start(single, port).expectDamagedFiles()) {
        assertThat(cluster.run("export", "things", "--endpoint", server.endpoint()).lines())
            .containsExactlyInAnyOrderElementsOf(items);
      }
    }
  }

  private static void put(SecureCluster cluster, int first) throws Exception {
    for (int key = first; key < first + ITEMS; key++) {
      cluster.call(0, "PutItem", "'TableName':'things','Item':{'p':{'N':'%d'}}".formatted(key));
    }
  }

  private static void deleteSortedFile(Path home) throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("store"))) {
      Files.delete(
          files.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow());
    }
  }
}

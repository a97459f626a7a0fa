package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Scrubs items and keys of the maximum size through a router-only process, while the table is
/// deleted and created again.
@Tag("chaos")
@Tag("deep")
class ScrubLimitsTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final int ROUTER = 3;
  private static final int ITEMS = 100;
  private static final String TABLE = "{\"TableName\": \"" + Table.NAME + "\"}";

  @TempDir private Path directory;

  /// Each item is just under 400 KB, and so is its entry in the global index.
  private static void fill(Connection connection, int generation) throws Exception {
    Table.createIndexed(connection, "by-value");
    for (int i = 0; i < ITEMS; i++) {
      String id = generation + "-" + i;
      String item = Table.item(padded(id, 2_048), padded(id, 1_024), padded(id, 2_048));
      String large = "{\"large\": {\"S\": \"" + padded(id, 404_400) + "\"}, " + item.substring(1);
      Response put =
          connection.call("PutItem", "{\"TableName\": \"chaos\", \"Item\": " + large + "}");
      assertThat(put.isSuccess()).as(put.body()).isTrue();
    }
  }

  private static String padded(String text, int length) {
    return text + "x".repeat(length - text.length());
  }

  private static Executable.Result scrub(ServerProcess router) throws Exception {
    return Executable.CURRENT.run(Map.of(), "scrub", Table.NAME, "--endpoint", router.endpoint());
  }

  @Test
  void largestItemsAndAReusedNameCauseNoFinding() throws Exception {
    RegionSetup slow =
        RegionSetup.plain().withEach(List.of("--scrub-max=16MB", "--scrub-interval=0"));
    try (RegionProcesses region = new RegionProcesses(directory, slow, 1);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      region.start();
      ServerProcess router = region.node(ROUTER);
      try (Connection connection = router.connect()) {
        fill(connection, 1);
        Future<Executable.Result> interrupted = threads.submit(() -> scrub(router));
        Await.until(
            LIMIT,
            "the scrub reports its total",
            () ->
                !"0"
                    .equals(
                        Json.at(
                            connection.call("DescribeScrub", "{}").json(), "request", "total")));
        connection.call("DeleteTable", TABLE);
        Await.until(LIMIT, "deletion", () -> !connection.call("DescribeTable", TABLE).isSuccess());
        fill(connection, 2);
        assertThat(interrupted.get().output()).contains(" 0 different", "has been deleted");
        assertThat(interrupted.get().status()).isEqualTo(1);
      }

      Executable.Result result = scrub(router);

      assertThat(result.output()).contains(" 0 different, 0 not compared");
      assertThat(result.status()).isZero();
      assertThat(Scrubs.awaitClean(router::connect)).isEmpty();
    }
  }
}

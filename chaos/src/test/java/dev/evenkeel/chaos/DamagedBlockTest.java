package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damages blocks in the stores of a single-process region.
@Tag("extended")
class DamagedBlockTest {

  @TempDir private Path data;

  @Test
  void blocksDamagedInTwoZonesLoseNothing() throws Exception {
    DamagedServer region = new DamagedServer(Executable.UNPACKAGED, data);
    Map<String, String> contents = region.fill(3);
    DamagedServer.damage(data.resolve("zone-a"), 0.3);
    DamagedServer.damage(data.resolve("zone-b"), 0.6);

    try (ServerProcess server = region.start(3);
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
}

package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.platform.environment.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a cluster that starts as a single node and is then joined by two more.
@Tag("chaos")
class GrowingRegionTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Clock CLOCK =
      new Clock() {
        @Override
        public long monotonicNanos() {
          return System.nanoTime();
        }

        @Override
        public long wallMicros() {
          return System.currentTimeMillis() * 1_000;
        }
      };

  @TempDir private Path directory;

  @Test
  void everyPartitionGrowsToThreeReplicas() throws Exception {
    try (RegionProcesses region = new RegionProcesses(directory, RegionSetup.of(1, List.of()))) {
      region.start();
      try (Connection connection = region.connect(0)) {
        Table.create(connection);
        assertThat(Table.put(connection, "all", "item", "value").isSuccess()).isTrue();
      }
      try (ServerProcess second = region.join(2, 'b');
          ServerProcess third = region.join(3, 'c')) {
        second.awaitReady();
        third.awaitReady();
        try (Connection connection = second.connect()) {
          Await.until(LIMIT, "three replicas of all", () -> haveEqualReplicaCounts(connection));
          Await.until(LIMIT, "a sound region", () -> region.state(0).equals("sound"));
          region.kill(0);
          Await.until(LIMIT, "writes without the first node", () -> writes(second));
        }
        try (Connection connection = third.connect()) {
          assertThat(Table.get(connection, "all", "item")).isEqualTo("value");
        }
      }
    }
  }

  private static boolean haveEqualReplicaCounts(Connection connection) throws Exception {
    String first = Fleet.of(connection, 1, "replicas");
    return !first.equals("0")
        && Fleet.of(connection, 2, "replicas").equals(first)
        && Fleet.of(connection, 3, "replicas").equals(first);
  }

  private static boolean writes(ServerProcess server) throws IOException {
    try (Connection connection = server.connect()) {
      return Table.put(connection, "all", "another", "value").isSuccess();
    }
  }

  /// Adding or removing an access key in one node's directory takes effect on all nodes.
  @Test
  void accessKeysApplyToTheWholeRegion() throws Exception {
    try (RegionProcesses region = new RegionProcesses(directory, RegionSetup.of(1, List.of()))) {
      region.start();
      AccessKeys keys = AccessKeys.open(region.directory(0).resolve("keys"), CLOCK);
      keys.add("BUILDER", "0123456789abcdef");
      try (ServerProcess second = region.join(2, 'b')) {
        Await.until(LIMIT, "a node that asks for the key", () -> isRejected(second));
        keys.remove("BUILDER");
        Await.until(LIMIT, "a node that has no key any more", () -> !isRejected(second));
        keys.add("ANOTHER", "0123456789abcdef");
        Await.until(LIMIT, "a node that asks for the next one", () -> isRejected(second));
      }
    }
  }

  private static boolean isRejected(ServerProcess server) {
    try (Connection connection = server.connect()) {
      return connection.call("ListTables", "{}").status() == 400;
    } catch (IOException notYet) {
      return false;
    }
  }
}

package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a cluster that starts as a single node and is then joined by two more.
@Tag("chaos")
class GrowingRegionTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String SECRET = "0123456789abcdef";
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
      keys.add("BUILDER", SECRET);
      try (ServerProcess second = region.join(2, 'b')) {
        Await.until(LIMIT, "a node that asks for the key", () -> isRejected(second));
        Await.until(LIMIT, "the first key", () -> error(second, "BUILDER").isEmpty());
        keys.remove("BUILDER");
        Await.until(
            LIMIT,
            "its removal",
            () -> error(second, "BUILDER").equals("UnrecognizedClientException"));
        assertThat(isRejected(second)).as("an unsigned request after the last key").isTrue();
        keys.add("ANOTHER", SECRET);
        Await.until(LIMIT, "the next key", () -> error(second, "ANOTHER").isEmpty());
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

  /// Returns the error code of a signed request, or an empty string if it succeeds.
  private static String error(ServerProcess server, String key) throws InterruptedException {
    Target target =
        new Target(URI.create(server.endpoint()), "local", new Credentials(key, SECRET, null));
    try {
      new DynamoClient(target, Duration.ZERO).call("ListTables", Map.of());
      return "";
    } catch (ClientException e) {
      return e.code();
    }
  }
}

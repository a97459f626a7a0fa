package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Fills the disks of a cluster from `evenkeel init`.
@Tag("chaos")
@Tag("deep")
class FullClusterTest {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int DISK_MEGABYTES = 660;
  private static final int ITEM_BYTES = 380_000;

  /// A compaction can take a disk into its reserve for several seconds before the disk is full.
  private static final int FULL_AFTER_SECONDS = 20;

  @TempDir private Path directory;
  private final Lifecycle lifecycle = new Lifecycle();
  private final List<SmallDisk> disks = new ArrayList<>();
  private final Random random = new Random(1);
  private SecureCluster cluster;
  private DynamoClient router;

  @BeforeEach
  void start() throws Exception {
    cluster = new SecureCluster(directory, "east");
    for (int node = 0; node < SecureCluster.NODES; node++) {
      SmallDisk disk =
          lifecycle.add(SmallDisk.mount(directory.resolve("disk-" + node), DISK_MEGABYTES, 0));
      disks.add(disk);
      Path data = cluster.home(node).resolve("data");
      SecureCluster.copy(Files.createDirectories(data), disk.root().resolve("data"));
      DirectoryTrees.delete(data);
      Files.createSymbolicLink(data, disk.root().resolve("data"));
    }
    cluster.start();
    router = cluster.client(SecureCluster.ROUTER);
    cluster.run("create", "kept", "p");
  }

  @AfterEach
  void stop() throws IOException {
    try (lifecycle) {
      cluster.close();
    }
  }

  @Test
  void deletingDataOrAddingNodesEndsTheOutage() throws Exception {
    cluster.run("create", "dropped", "p");
    fill("dropped");
    assertThat(cluster.run("nodes")).contains("disk full");
    cluster.call(0, "DeleteTable", "'TableName':'dropped'");
    Await.until(LIMIT, "space after DeleteTable", () -> tryPut("kept", -1));

    int items = fill("kept");
    for (int key = 0; key < items; key++) {
      cluster.call(0, "DeleteItem", "'TableName':'kept','Key':{'p':{'S':'%d'}}".formatted(key));
    }
    Await.until(LIMIT, "space after DeleteItem", () -> tryPut("kept", -1));

    fill("kept");
    addNode(4, "a");
    addNode(5, "b");
    for (int key = 0; key < 20; key++) {
      int each = key;
      Await.until(LIMIT, "space on new nodes", () -> tryPut("kept", each));
    }
  }

  private void addNode(int number, String zone) throws Exception {
    Path home = cluster.home(0).resolveSibling("node-" + number);
    cluster.run(
        "init",
        "add",
        "--dir",
        String.valueOf(home.getParent()),
        zone + "@localhost:" + ServerProcess.freePort() + ":" + ServerProcess.freePort());
    Process process =
        Executable.CURRENT
            .withFastTls(home)
            .start(
                home, List.of("start", "--config", "evenkeel.properties", "--capacity", "count"));
    AutoCloseable kill = () -> process.destroyForcibly().waitFor();
    lifecycle.add(kill);
  }

  /// Writes until the writes stay rejected, and returns the number of items.
  private int fill(String table) throws Exception {
    int items = 0;
    for (int rejections = 0; rejections < FULL_AFTER_SECONDS; ) {
      if (tryPut(table, items)) {
        items++;
        rejections = 0;
      } else {
        rejections++;
        Await.sleep(Duration.ofSeconds(1));
      }
    }
    return items;
  }

  /// Returns false if the write is rejected to protect the reserve.
  private boolean tryPut(String table, int key) throws Exception {
    byte[] value = new byte[ITEM_BYTES];
    random.nextBytes(value);
    byte[] body =
        Json.bytes(
            "{'TableName':'%s','Item':{'p':{'S':'%d'},'v':{'B':'%s'}}}"
                .formatted(table, key, Base64.getEncoder().encodeToString(value)));
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (true) {
      try {
        router.withRetryTimeout(Duration.ZERO).call("PutItem", body);
        return true;
      } catch (ClientException e) {
        if (String.valueOf(e.getMessage()).contains("are nearly full")) {
          return false;
        }
        assertThat(deadline - System.nanoTime()).as("%s", e).isPositive();
        Await.sleep(Duration.ofSeconds(1));
      }
    }
  }

  @Test
  void fullNodeAppliesARevocationAndServesRecentWrites() throws Exception {
    String other = cluster.home(0).resolve("data").toString();
    List<String> key =
        cluster
            .run("keys", "add", "--data-dir", other)
            .lines()
            .map(line -> line.split("=", 2)[1])
            .toList();
    Target full = cluster.client(2).target();
    DynamoClient revoked =
        new DynamoClient(
            new Target(
                full.endpoint(),
                full.region(),
                new Credentials(key.get(0), key.get(1), null),
                full.trust()),
            LIMIT);
    Await.until(LIMIT, "the new key", () -> isAccepted(revoked));

    disks.get(2).fillUpTo(0);
    Await.until(LIMIT, "a full disk", () -> cluster.run("nodes").contains("disk full"));
    cluster.run("keys", "remove", key.get(0), "--data-dir", other);
    Await.until(LIMIT, "the revocation", () -> !isAccepted(revoked));
    for (int item = 0; item < 200; item++) {
      cluster.call(0, "PutItem", "'TableName':'kept','Item':{'p':{'S':'%d'}}".formatted(item));
    }
    Await.untilEqual(
        Duration.ofSeconds(20),
        "items on the full node",
        200L,
        () -> Responses.number(cluster.call(2, "Scan", "'TableName':'kept'").get("Count")));

    disks.get(2).dropBallast();
    String own = cluster.home(2).resolve("data").toString();
    Await.until(
        LIMIT,
        "the stored revocation",
        () -> !cluster.run("keys", "list", "--data-dir", own).contains(key.get(0)));
  }

  private static boolean isAccepted(DynamoClient client) throws InterruptedException {
    try {
      return !client.call("ListTables", Map.of()).isEmpty();
    } catch (ClientException e) {
      assertThat(e).hasMessageContaining("security token");
      return false;
    }
  }
}

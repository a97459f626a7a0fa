package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.runtime.FileObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.replication.storagenode.KnownStarts;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.service.archive.FencedArchive;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `evenkeel recover` and `evenkeel unblock` on the real files of a one-node cluster.
@Tag("extended")
class RecoverCommandTest {
  private static final int ITEMS = 300;
  private static final String TABLE =
      NewTable.of("things", "p:S s:N").local("local", "n:N", "KEYS_ONLY").json();

  @TempDir private Path data;
  @TempDir private Path files;

  private final Shell shell = new Shell();
  private final String self = "1=a@127.0.0.1:" + ReservedPort.next();

  /// @param isSalvaged whether the node has already dropped the block, and waits for peers to
  ///   rebuild its replica
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsTheReadableItemsOfADamagedReplica(boolean isSalvaged) throws Exception {
    try (KeyedNode node = start()) {
      node.root().call("CreateTable", TABLE).ok();
      Await.until(
          "the table", () -> node.root().call("Scan", "{'TableName':'things'}").status() == 200);
      IntStream.range(0, ITEMS).forEach(number -> put(node, number));
    }
    // After a recovery, the log no longer reaches the first write.
    recover();
    try (KeyedNode node = start()) {
      put(node, ITEMS);
    }
    Path file =
        StoppedServer.files(data.resolve("store")).stream()
            .filter(each -> each.toString().endsWith(".sst"))
            .max(Comparator.comparingLong(each -> each.toFile().length()))
            .orElseThrow();
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
    if (isSalvaged) {
      Files.writeString(data.resolve("damaged"), "salvage: " + file);
      start().close();
    }

    assertThat(shell.run("dump", data.toString(), "--output", files.toString()))
        .as(shell::err)
        .isEqualTo(ExitCodes.INCOMPLETE);
    assertThat(shell.out())
        .contains("last change to these tables is " + (isSalvaged ? "unknown" : "from 20"));
    Path dumped = files.resolve("things~incomplete.jsonl");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(dumped)))
        .isEqualTo("rw-------");
    int readable = Files.readAllLines(dumped).size();
    assertThat(readable).isBetween(ITEMS - 20, ITEMS);

    assertThat(recover())
        .contains(
            "lose items to damage: things.",
            isSalvaged ? "Others may be missing" : "between the key 'key-");
    try (KeyedNode node = start()) {
      for (String index : List.of("", ",'IndexName':'local','Select':'ALL_ATTRIBUTES'")) {
        assertThat(
                node.root()
                    .call("Scan", "{'TableName':'things','ConsistentRead':true" + index + "}")
                    .ok()
                    .all("p\":\\{\"S"))
            .hasSize(readable)
            .contains("key-" + ITEMS);
      }
    }
  }

  @Test
  void staysClosedIfItsOnlyKeyWasReplacedMeanwhile() throws Exception {
    Path keys = data.resolve("keys/access-keys.json");
    byte[] outdated;
    String removed;
    try (KeyedNode node = start()) {
      outdated = Files.readAllBytes(keys);
      removed = node.root().id();
      assertThat(node.run(node.addKey(), "keys", "remove", removed).text()).startsWith("removed");
      Await.until("the recorded removal", () -> node.removedKeys().containsKey(removed));
    }
    Files.write(keys, outdated);

    assertThat(recover()).contains(removed, "no root key survives", "evenkeel keys add");
    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(
              () -> new NodeLauncher().start(SettingsFixture.of(data, settings()), _ -> {}))
          .hasMessageContaining("run 'evenkeel keys add'");
    }
    try (KeyedNode node = start()) {
      assertThat(node.run(node.root(), "keys", "remove", node.root().id()).status()).isZero();
      Await.until(
          "the removal", () -> node.root().read("things").equals("UnrecognizedClientException"));
    }
  }

  @Test
  void staysClosedIfItMissedTheFirstKey() throws Exception {
    try (KeyedNode node = start()) {
      Await.until("the record of a key", () -> !node.removedKeys().isEmpty());
    }
    DirectoryTrees.delete(data.resolve("keys"));

    assertThat(recover()).contains("no root key survives");
    assertThatThrownBy(
            () -> new NodeLauncher().start(SettingsFixture.of(data, settings()), _ -> {}))
        .hasMessageContaining("run 'evenkeel keys add'");
  }

  @Test
  void tellsAProxyFromARunningNodeAndUnblocksOnlyWhenConfirmed() throws Exception {
    start().close();
    try (ServerSocket port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      String nodes = self + ",2=b@127.0.0.1:" + port.getLocalPort();
      long identity = NodeFile.identity(RealEnvironment.diskAt(data));
      Path marker = Files.writeString(data.resolve(KnownStarts.staleName(identity)), "");
      assertThat(run(nodes, "unblock", "--yes")).contains("node 2 is running", "--stopped 2");
      assertThat(run(nodes, "unblock", "--stopped", "2")).contains("LOSES", "Nothing was changed");
      assertThat(marker).exists();
      assertThat(run(nodes, "unblock", "--stopped", "2", "--yes")).contains("is unblocked");

      Thread.startVirtualThread(() -> closeConnections(port));
      Fields plan =
          new Fields(
              "recover",
              Responses.members(
                  JsonText.parse(run(nodes, "recover", "--json", "--scratch", files.toString()))));
      assertThat(plan.list("partitions", row -> row.text("mayBeLost"))).startsWith("nothing");
      assertThat(plan.number("neededBytes")).isPositive();
      assertThat(files).isEmptyDirectory();
    }
  }

  @Test
  void aFormerMemberCanOnlyBeRecovered() throws Exception {
    String archive = "archive=file:" + files;
    String[] settings = with(settings(), archive);
    try (KeyedNode node = new KeyedNode(data, settings)) {
      node.root().call("CreateTable", TABLE).ok();
    }
    ClusterId original = ClusterId.parse(DataDirectory.readCluster(data).id());
    FencedArchive.fence(new FileObjectStore(files, Long.MAX_VALUE), original.recoveredBy("01", 0));

    Path marker = Files.writeString(data.resolve("replaced"), "");
    assertThat(run(self, "unblock", "--" + archive, "--yes")).contains("evenkeel recover");
    assertThat(marker).exists();

    recover("--" + archive);
    try (KeyedNode node = new KeyedNode(data, settings)) {
      node.root().call("DescribeTable", "{'TableName':'things'}").ok();
    }
    assertThat(DataDirectory.readCluster(data).id()).startsWith(original + "r2p");
  }

  @Test
  void anArchiveWithoutTheClustersLogIsRejected() throws Exception {
    start().close();

    assertThat(run(self, "recover", "--archive=file:" + files))
        .contains("has no log of this cluster", "--without-archive");
  }

  /// Acts like a proxy whose node is down.
  private static void closeConnections(ServerSocket port) {
    try {
      while (true) {
        port.accept().close();
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  private String[] settings() {
    return new String[] {
      "node=1", "nodes=" + self, "partitions=1", "no-canary=true", "capacity=count"
    };
  }

  private KeyedNode start() throws Exception {
    return new KeyedNode(data, settings());
  }

  private static void put(KeyedNode node, int number) {
    node.root()
        .call(
            "PutItem",
            "{'TableName':'things','Item':{'p':{'S':'key-%d'},'s':{'N':'1'},'n':{'N':'2'},'v':{'S':'%s'}}}"
                .formatted(number, "x".repeat(2_000)))
        .ok();
  }

  /// Confirms the plan, and returns it.
  private String recover(String... options) {
    String[] command = with(new String[] {"recover"}, options);
    String plan = run(self, command).strip();
    String id = plan.substring(plan.lastIndexOf(' ') + 1);
    assertThat(run(self, with(command, "--confirm", id))).as(plan).startsWith("Confirmed");
    return plan;
  }

  private String run(String nodes, String... command) {
    var _ =
        shell.run(with(command, "--data-dir", data.toString(), "--node", "1", "--nodes", nodes));
    return shell.out() + shell.err();
  }

  private static String[] with(String[] words, String... more) {
    return Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new);
  }
}

package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/operate/recovery.md` on a cluster from `evenkeel init`.
@Tag("chaos")
class QuorumLossTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir private Path directory;
  private int items;

  @Test
  void lastNodeRecoversAndTheLostOnesHarmNothing() throws Exception {
    try (SecureCluster cluster = new SecureCluster(directory, "east")) {
      cluster.configure("archive=file:" + directory.resolve("archive"));
      start(cluster);
      assertThat(attempt(cluster, 0).output()).contains("is in use");
      cluster.kill(0);
      assertThat(attempt(cluster, 0).output()).contains("node 2 is running");
      // Only the archive will have these items.
      put(cluster);
      cluster.stop();
      cluster.launch(0);
      awaitOutput(cluster, 0, "waiting for");
      cluster.stop();

      String plan = recover(cluster, 0);
      assertThat(plan).contains("archive", "writes after", "given up with their data: 2, 3");
      assertThat(attempt(cluster, 0, "--confirm", "0").output()).contains("not the current plan");
      interruptConfirmation(cluster, id(plan));
      recover(cluster, 0, "--confirm", id(plan));
      recover(cluster, 0, "--confirm", id(plan));

      // The two have a quorum, and reach only the archive.
      bringBack(cluster, 1, 2);
      cluster.launch(0);
      cluster.launch(SecureCluster.ROUTER);
      cluster.awaitReady();
      put(cluster);
      for (int node : List.of(1, 2)) {
        Files.move(cluster.home(node).resolve("data"), cluster.home(node).resolve("lost"));
        cluster.launch(node);
      }
      check(cluster);
      cluster.run("archive", "verify");
    }
  }

  @Test
  void flippedBitsInTwoLogsLoseNothing() throws Exception {
    try (SecureCluster cluster = new SecureCluster(directory, "east")) {
      start(cluster);
      cluster.kill(0);
      put(cluster);
      List.of(1, 2, SecureCluster.ROUTER).forEach(cluster::kill);
      List<String> reports = new ArrayList<>();
      for (int node : List.of(1, 2)) {
        flipBit(cluster.home(node).resolve("data/log"), "item-" + (items - 5 * node));
        cluster.launch(node);
        awaitOutput(cluster, node, "moved the node's previous data");
        cluster.stop();
        reports.add(directory.resolve(node + ".report").toString());
        recover(cluster, node, "--report", reports.getLast());
      }
      assertThat(cluster.launch(1).waitFor()).isEqualTo(1);
      assertThat(cluster.output(1)).contains("a recovery is in progress");
      Path damaged =
          Files.write(
              directory.resolve("damaged"),
              Arrays.copyOf(Files.readAllBytes(Path.of(reports.getLast())), 200));
      assertThat(attempt(cluster, 1, damaged.toString()).output()).contains("it is damaged");

      String plan = recover(cluster, 1, reports.getFirst(), reports.getLast());
      assertThat(plan).contains("On node 3 (damaged-1), the log is damaged");
      for (int node : List.of(1, 2)) {
        recover(cluster, node, reports.getFirst(), reports.getLast(), "--confirm", id(plan));
        cluster.launch(node);
      }
      cluster.launch(SecureCluster.ROUTER);
      cluster.awaitReady();
      // There is no archive, so the survivors must stop this node.
      bringBack(cluster, 0);
      Files.move(cluster.home(0).resolve("data"), cluster.home(0).resolve("lost"));
      cluster.launch(0);
      check(cluster);
    }
  }

  @Test
  void directoryOfAnEarlierReleaseRecovers() throws Exception {
    try (SecureCluster cluster = new SecureCluster(directory, "east")) {
      cluster.configure("archive=file:" + directory.resolve("archive"));
      // The current init writes these settings, which the earlier release does not have.
      cluster.unset("ttl-delay");
      cluster.unset("proxy-secret-file");
      Executable earlier = Executable.withoutQuorumRecovery();
      cluster.install(earlier);
      start(cluster);
      // The current command rejects that release's status, which does not report encryption.
      Executable.Result status =
          earlier.run(cluster.environment(), "status", "--wait", "--timeout", "120");
      assertThat(status.status()).as(status.output()).isZero();
      List.of(1, 2, 0, SecureCluster.ROUTER).forEach(cluster::kill);
      Path unusable = Files.createFile(directory.resolve("unusable"));
      String previous = "--previous-archive=file:" + directory.resolve("archive");
      assertThat(attempt(cluster, 0, "--archive", "file:" + unusable, previous).output())
          .contains("pass --without-archive");
      String plan = recover(cluster, 0);
      assertThat(plan).contains("The cluster version rises");
      recover(cluster, 0, "--confirm", id(plan));
      cluster.install(Executable.CURRENT);
      cluster.launch(0);
      cluster.launch(SecureCluster.ROUTER);
      cluster.awaitReady();
      put(cluster);
      assertThat(cluster.count("orders")).isEqualTo(items);
    }
  }

  private void start(SecureCluster cluster) throws Exception {
    cluster.start();
    cluster.run("create", "orders", "id:S");
    put(cluster);
  }

  private void put(SecureCluster cluster) throws Exception {
    for (int i = 0; i < 20; i++) {
      cluster.call(
          SecureCluster.ROUTER,
          "PutItem",
          "'TableName':'orders','Item':{'id':{'S':'item-%d'}}".formatted(items++));
    }
  }

  private void check(SecureCluster cluster) throws Exception {
    cluster.awaitReady();
    cluster.run("status", "--wait");
    assertThat(cluster.count("orders")).isEqualTo(items);
    cluster.scrub();
  }

  private static List<String> command(SecureCluster cluster, int node, String... more) {
    return Stream.concat(
            Stream.of(
                "recover",
                "--config",
                cluster.home(node).resolve("evenkeel.properties").toString()),
            Stream.of(more))
        .toList();
  }

  private static Executable.Result attempt(SecureCluster cluster, int node, String... more)
      throws Exception {
    return cluster.attempt(command(cluster, node, more).toArray(String[]::new));
  }

  private static String recover(SecureCluster cluster, int node, String... more) throws Exception {
    String output = cluster.run(command(cluster, node, more).toArray(String[]::new));
    System.out.println(output);
    return output;
  }

  private static String id(String plan) {
    return plan.substring(plan.lastIndexOf(' ') + 1);
  }

  private void interruptConfirmation(SecureCluster cluster, String id) throws Exception {
    Process process = Executable.CURRENT.start(directory, command(cluster, 0, "--confirm", id));
    Await.until(
        LIMIT,
        "a new store",
        () ->
            !process.isAlive() || Files.exists(cluster.home(0).resolve("data/recovery.new/store")));
    process.destroyForcibly().waitFor();
  }

  private static void bringBack(SecureCluster cluster, int... nodes) throws Exception {
    List<Process> processes = new ArrayList<>();
    for (int node : nodes) {
      processes.add(cluster.launch(node));
    }
    Await.until(
        LIMIT,
        "the exit of the former members",
        () -> processes.stream().noneMatch(Process::isAlive));
    for (int node : nodes) {
      cluster.kill(node);
      assertThat(cluster.output(node)).contains("has replaced this node's cluster");
      assertThat(cluster.home(node).resolve("data/replaced")).exists();
    }
  }

  /// Waits for a text in what a process prints from now on.
  private static void awaitOutput(SecureCluster cluster, int node, String text) throws Exception {
    int from = cluster.output(node).length();
    Await.until(LIMIT, text, () -> cluster.output(node).indexOf(text, from) >= 0);
  }

  private static void flipBit(Path log, String text) throws IOException {
    try (Stream<Path> files = Files.list(log)) {
      for (Path file : files.toList()) {
        byte[] bytes = Files.readAllBytes(file);
        int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
        if (at >= 0) {
          bytes[at] ^= 1;
          Files.write(file, bytes);
        }
      }
    }
  }
}

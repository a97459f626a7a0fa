package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.DelayedLink;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Injects six faults into a secure cluster, and checks that `evenkeel slow` names the cause and
/// the node of most slow requests. Each fault has its own table, which clients reach through node
/// 1.
@Tag("chaos")
@Tag("deep")
@Tag("timed")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SlowCausesTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int VICTIM = 3;

  private final Lifecycle lifecycle = new Lifecycle();
  private final List<String> pids = new ArrayList<>();
  private volatile Duration linkDelay = Duration.ZERO;
  private SecureCluster cluster;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    String library = directory.resolve("slow-disk.so").toString();
    Executable.Result compiled =
        Executable.run(
            List.of(
                "env", "cc", "-shared", "-fPIC", "-o", library, "src/test/resources/slow-disk.c"),
            Map.of());
    assumeTrue(compiled.status() != 127, "no C compiler (cc) is installed");
    assertThat(compiled.status()).as(compiled.output()).isZero();
    cluster = lifecycle.add(new SecureCluster(directory, "local"));
    cluster.configure("slow-request=15ms");
    for (int node = 0; node < SecureCluster.NODES; node++) {
      pids.add(
          Long.toString(
              cluster
                  .launch(node, Map.of("LD_PRELOAD", library), "--nodes", peers(node + 1))
                  .pid()));
    }
    cluster.launch(SecureCluster.ROUTER, Map.of());
    cluster.awaitReady();
    // New processes are truly short of CPU time, while they compile their code.
    create("warm");
    write("warm", 15);
  }

  /// Returns a node's list of nodes, with a proxy on each link to the victim.
  private String peers(int self) throws IOException {
    Matcher peer =
        Pattern.compile("(\\d)(=\\w+@localhost:)(\\d+)")
            .matcher(Files.readString(cluster.home(self - 1).resolve("evenkeel.properties")));
    List<String> all = new ArrayList<>();
    while (peer.find()) {
      int port = Integer.parseInt(peer.group(3));
      boolean isDelayed = (self == VICTIM) != (Integer.parseInt(peer.group(1)) == VICTIM);
      all.add(
          peer.group(1)
              + peer.group(2)
              + (isDelayed ? lifecycle.add(new DelayedLink(() -> linkDelay)).start(port) : port));
    }
    return String.join(",", all);
  }

  @AfterAll
  void stop() throws Exception {
    lifecycle.close();
  }

  @Test
  void slowDisks() throws Exception {
    create("disk");
    // A quorum does not wait for a single slow disk.
    List<Path> switches =
        List.of(cluster.home(1).resolve("slow-disk"), cluster.home(2).resolve("slow-disk"));
    for (Path each : switches) {
      Files.createFile(each);
    }
    write("disk", 25);
    String status = cluster.attempt("status", "--text").output();
    for (Path each : switches) {
      Files.delete(each);
    }

    assertThat(mainCause("disk")).matches("slow-disk +node [23] .*");
    assertThat(status)
        .contains("node 2 (zone b) has slow log writes", "node 3 (zone c) has slow log writes")
        .doesNotContain("(zone a) has slow");
  }

  @Test
  void slowLink() throws Exception {
    create("link");
    lead("link");
    linkDelay = Duration.ofMillis(75);
    write("link", 25);
    String status = cluster.attempt("status", "--text").output();
    linkDelay = Duration.ZERO;

    assertThat(mainCause("link")).matches("slow-link +node 3 .*");
    assertThat(status).contains("node 3 has slow links to nodes 1, 2");
  }

  @Test
  void pausedLeader() throws Exception {
    create("pause");
    lead("pause");
    execute("kill", "-STOP", pids.getLast());
    load(1, 16, "PutItem", n -> item("pause", "k" + n, 1));
    execute("kill", "-CONT", pids.getLast());

    assertThat(mainCause("pause")).matches("unresponsive +node 3 .*");
    Await.until(
        LIMIT,
        "the log line",
        () -> cluster.output(0).contains("failed request: node 3 did not respond"));
  }

  @Test
  void hotKey() throws Exception {
    create("hot");
    load(4, 16, "PutItem", _ -> item("hot", "secret", 100_000));

    assertThat(mainCause("hot")).matches("hot-key +node " + leader("hot") + " .*");
  }

  @Test
  void scanOverDeletedItems() throws Exception {
    create("queue");
    for (String request : List.of("'PutRequest':{'Item'", "'DeleteRequest':{'Key'")) {
      for (int batch = 0; batch < 1_200; batch++) {
        String items =
            IntStream.range(25 * batch, 25 * batch + 25)
                // Scans learn to seek past long runs of deleted items, so keep the runs short.
                .filter(n -> request.contains("Put") || n % 25 != 0)
                .mapToObj(n -> "{%s:{'p':{'S':'k'},'s':{'N':'%d'}}}}".formatted(request, n))
                .collect(Collectors.joining(","));
        attempt("BatchWriteItem", "'RequestItems':{'queue':[" + items + "]}");
        // Stay below the partition's limit.
        Thread.sleep(25);
      }
    }
    attempt("PutItem", item("queue", "k", 1));
    // A fast machine steps over these items in less than the cluster's 15 ms.
    cluster.run("config", "set", "slow-request", "3ms");
    load(10, 1, "Scan", _ -> "'TableName':'queue','ConsistentRead':true");
    cluster.run("config", "reset", "slow-request");

    assertThat(mainCause("queue", "--since", "10s"))
        .matches("deleted-items +node " + leader("queue") + " .*");
  }

  @Test
  void starvedCpu() throws Exception {
    create("cpu");
    lead("cpu");
    String last = Integer.toString(Runtime.getRuntime().availableProcessors() - 1);
    List<Process> hogs = new ArrayList<>();
    try {
      for (String pid : pids) {
        execute("taskset", "-apc", pid.equals(pids.getLast()) ? "0" : "1-" + last, pid);
      }
      for (int i = 0; i < 30; i++) {
        hogs.add(
            new ProcessBuilder("taskset", "-c", "0", "sh", "-c", "while :; do :; done").start());
      }
      load(15, 4, "PutItem", n -> item("cpu", "k" + n, 1));
    } finally {
      hogs.forEach(Process::destroyForcibly);
      for (String pid : pids) {
        execute("taskset", "-apc", "0-" + last, pid);
      }
    }

    assertThat(mainCause("cpu")).matches("cpu +node 3 .*");
  }

  private void create(String table) throws Exception {
    cluster.run("status", "--wait");
    cluster.run("create", table, "p", "s:N");
    // Nodes report a delay for up to eight seconds after the previous fault.
    Await.sleep(Duration.ofSeconds(9));
  }

  private List<Map<String, AttributeValue>> partitions(String table) throws Exception {
    return Responses.objects(
        cluster
            .call(0, DynamoClient.ADMIN + "ListPartitions", "'TableName':'" + table + "'")
            .get("Partitions"));
  }

  /// Makes the victim the leader of a table's partitions, until the cluster rebalances them.
  private void lead(String table) throws Exception {
    Await.until(
        LIMIT,
        "the leadership of " + table,
        () -> {
          var others =
              partitions(table).stream()
                  .filter(each -> Responses.number(each.get("leader")) != VICTIM)
                  .toList();
          for (var each : others) {
            attempt(
                DynamoClient.ADMIN + "TransferPartition",
                "'To':3,'Partition':'" + Responses.text(each.get("partition")) + "'");
          }
          return others.isEmpty();
        });
  }

  /// Returns the leader of the only partition that has items.
  private long leader(String table) throws Exception {
    return partitions(table).stream()
        .filter(each -> Responses.number(each.get("items")) > 0)
        .mapToLong(each -> Responses.number(each.get("leader")))
        .findFirst()
        .orElseThrow();
  }

  private static String item(String table, String key, int bytes) {
    return "'TableName':'%s','Item':{'p':{'S':'%s'},'s':{'N':'0'},'v':{'S':'%s'}}"
        .formatted(table, key, "v".repeat(bytes));
  }

  private void write(String table, int seconds) throws Exception {
    load(seconds, 2, "PutItem", n -> item(table, "k" + n, 1));
  }

  private void load(int seconds, int clients, String operation, IntFunction<String> request)
      throws Exception {
    long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    AtomicInteger sent = new AtomicInteger();
    Callable<Integer> client =
        () -> {
          while (System.nanoTime() < end) {
            attempt(operation, request.apply(sent.incrementAndGet()));
            Thread.sleep(10);
          }
          return sent.get();
        };
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Integer> each : threads.invokeAll(Collections.nCopies(clients, client))) {
        assertThat(each.get()).isPositive();
      }
    }
  }

  private void attempt(String operation, String members) throws Exception {
    try {
      cluster.call(0, operation, members);
    } catch (ClientException _) {
      // The faults make requests fail.
    }
  }

  /// Returns the cause and the explanation in the first row of `evenkeel slow`.
  private String mainCause(String table, String... more) throws Exception {
    String output =
        cluster.run(
            Stream.concat(Stream.of("slow", "--table", table, "--limit", "3"), Stream.of(more))
                .toArray(String[]::new));
    System.out.println(output);
    assertThat(output).doesNotContain("secret");
    return output.lines().skip(1).findFirst().orElse(output).replaceFirst("^.*? ms +", "");
  }

  private static void execute(String... command) throws Exception {
    Executable.Result result = Executable.run(List.of(command), Map.of());
    assertThat(result.status()).as(result.output()).isZero();
  }
}

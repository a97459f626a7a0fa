package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.canary.Canary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;

/// Warm servers with an aged store and a quiet table, which several measurements share.
final class Testbed implements AutoCloseable {
  static final String QUIET = "quiet";
  static final int ITEMS = 20_000;

  /// The quiet table's requests per second. Three nodes then leave about half of two cores idle.
  static final int RATE = 300;

  private static final int CLIENTS = 30;
  private static final int LOADERS = 6;
  private static final Duration SECOND = Duration.ofSeconds(1);

  /// The share of a core below which a process or its compilers count as idle.
  private static final double IDLE = 0.1;

  enum Layout {
    THREE_ZONES,
    THREE_NODES,
    /// Without the warm-up.
    THREE_COLD_NODES,
    ONE_ZONE
  }

  private interface CpuTime {
    long of(ChildProcess process) throws IOException;
  }

  private final Plan plan;
  private final Nodes nodes;

  /// The ports over which a load balancer would spread the clients.
  private final List<Integer> ports = new CopyOnWriteArrayList<>();

  /// @param name the prefix of the directories and logs
  Testbed(Plan plan, String name, Layout layout) throws IOException, BenchFailure {
    this.plan = plan;
    nodes = new Nodes(plan, name);
    try {
      switch (layout) {
        case THREE_ZONES -> nodes.launch(List.of());
        case ONE_ZONE -> nodes.launch(List.of("--zones=1"));
        case THREE_NODES, THREE_COLD_NODES -> {
          Path shared = plan.work().resolve("data").resolve(name);
          nodes.bootstrap(
              3,
              List.of(
                  "--capacity=count",
                  "--partitions=3",
                  "--archive=file:" + shared.resolve("archive"),
                  "--buckets=bench=file:" + Files.createDirectories(shared.resolve("bucket"))));
        }
      }
      for (Server server : nodes.all()) {
        server.awaitReady();
        ports.add(server.port());
      }
      age();
      if (layout != Layout.THREE_COLD_NODES) {
        warmUp();
      }
    } catch (IOException | BenchFailure e) {
      nodes.close();
      throw e;
    }
  }

  /// Leaves deleted and overwritten items among the live ones, in files and in memory.
  private void age() throws IOException, BenchFailure {
    create(QUIET, false);
    write(QUIET, ITEMS * 3 / 2, i -> Requests.putRequest(Requests.item(i)));
    write(QUIET, ITEMS / 2, i -> Requests.deleteRequest(Requests.key(ITEMS + i)));
  }

  /// Warms up the quiet table's requests. Few clients leave CPU time to the compilers.
  void warmUp() throws IOException {
    try (Traffic _ = traffic(LOADERS, Traffic.UNLIMITED, Testbed::readOrWrite)) {
      Traffic.pause(plan.warmup().multipliedBy(nodes.all().size() + 1));
    }
    // The JVM drops queued compilations when their methods stop running, so requests continue.
    try (Traffic _ = traffic(CLIENTS, 2 * RATE, Testbed::readOrWrite)) {
      awaitCompilers(plan.warmup().multipliedBy(8));
    }
    awaitIdle();
  }

  void awaitCompilers(Duration limit) throws IOException {
    await("the compilers", ChildProcess::compilerNanos, 3, limit);
  }

  /// Waits for the compactions and archive snapshots that earlier writes have caused.
  void awaitIdle() throws IOException {
    await("the servers", ChildProcess::cpuNanos, 1, plan.warmup().multipliedBy(3));
    // The file system would otherwise write and discard blocks during a later window.
    new ProcessBuilder("sync", "-f", plan.work().toString()).start().onExit().join();
  }

  /// Waits for the given number of consecutive idle seconds.
  private void await(String what, CpuTime time, int seconds, Duration limit) throws IOException {
    int idle = 0;
    for (long second = 0; second < limit.toSeconds(); second++) {
      long before = mean(time);
      Traffic.pause(SECOND);
      idle = mean(time) - before < IDLE * SECOND.toNanos() ? idle + 1 : 0;
      if (idle == seconds) {
        return;
      }
    }
    System.err.println(Text.of("bench: %s are still busy after %d s", what, limit.toSeconds()));
  }

  private long mean(CpuTime time) throws IOException {
    long sum = 0;
    for (Server server : nodes.all()) {
      sum += time.of(server.process());
    }
    return sum / nodes.all().size();
  }

  Plan plan() {
    return plan;
  }

  /// Returns the length of a window. In a cluster, it covers one round of the canaries.
  Duration window() {
    return nodes.all().size() > 1 ? Canary.INTERVAL : plan.round();
  }

  Nodes nodes() {
    return nodes;
  }

  Server server() {
    return nodes.all().getFirst();
  }

  /// Sends the clients of one node to the given server.
  void direct(int node, Server target) {
    ports.set(node - 1, target.port());
  }

  Traffic traffic(int clients, int rate, Traffic.Script script) {
    return new Traffic(client -> ports.get(client % ports.size()), clients, rate, script);
  }

  /// Starts the quiet table's load, in which even steps read and odd steps write.
  Traffic quietTraffic() {
    Traffic traffic = traffic(CLIENTS, RATE, Testbed::readOrWrite);
    Traffic.pause(SECOND);
    return traffic;
  }

  private static void readOrWrite(Client client, int step) throws IOException {
    if (step % 2 == 0) {
      client.call("GetItem", Requests.get(QUIET, Requests.key(Requests.random(ITEMS))));
    } else {
      overwrite(client, ITEMS);
    }
  }

  /// Replaces one of the quiet table's first items.
  static void overwrite(Client client, int items) throws IOException {
    client.call("PutItem", Requests.put(QUIET, Requests.item(Requests.random(items))));
  }

  void create(String table, boolean isSorted) throws IOException, BenchFailure {
    server().call("CreateTable", Requests.table(table, isSorted));
    Tables.awaitActive(server(), table);
  }

  void delete(String table) throws IOException, BenchFailure {
    server().call("DeleteTable", Tables.named(table));
    Tables.awaitSlowly(server(), "ListTables", "{}", text -> !text.contains("\"" + table + "\""));
  }

  void write(String table, int count, IntFunction<String> request) throws IOException {
    Tables.write(loader -> ports.get(loader % ports.size()), LOADERS, table, count, request);
  }

  @Override
  public void close() {
    nodes.close();
  }
}

package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Measures three nodes in separate processes: against etcd, and against another commit.
final class Clusters {
  private static final int PARTITIONS = 3;
  private static final List<Integer> CONNECTIONS = List.of(32, 1);
  private static final double WRITE_COST_MAX = 0.7;
  private static final double LOAD_COST_MAX = 0.6;
  private static final double READ_COST_MAX = 1.05;
  private static final double WRITE_RATE_MIN = 1.5;

  /// Several memtables, so that each round has about the same share of flushes.
  private static final int ROUND_MEGABYTES = 120;

  /// Three JVMs share the cores, so their compilers need longer than those of one.
  private static final int WARM_UP_FACTOR = 6;

  private Clusters() {}

  /// Compares a secure cluster with three members of etcd, without TLS and with it.
  static List<Figure> againstEtcd(Plan plan) throws IOException, BenchFailure {
    if (!Etcd.isInstalled()) {
      return List.of(Figure.note("a secure cluster, against etcd", "skipped", "install etcd"));
    }
    List<Figure> figures = new ArrayList<>();
    try (SecureCluster cluster = new SecureCluster(plan, "secure", 3, PARTITIONS)) {
      Load ours = warm(plan, cluster.load(1, Workload.LOAD));
      for (boolean hasTls : List.of(false, true)) {
        try (Etcd etcd = new Etcd(plan, hasTls)) {
          for (int connections : CONNECTIONS) {
            for (Workload workload : List.of(Workload.GET, Workload.WRITE_ONLY)) {
              figures.add(compare(plan, ours.withWorkload(workload), etcd, connections));
            }
          }
        }
      }
    }
    return figures;
  }

  private static Figure compare(Plan plan, Load ours, Etcd etcd, int connections)
      throws IOException, BenchFailure {
    Workload workload = ours.options().workload();
    MachineCounts theirCounts =
        new MachineCounts(etcd.load(plan, workload == Workload.WRITE_ONLY, connections));
    MachineCounts ourCounts = new MachineCounts(ours.withConnections(connections));
    Rounds rounds = Rounds.of(plan.withWarmup(plan.round()), theirCounts, ourCounts);
    boolean hasTarget = workload == Workload.WRITE_ONLY && connections > 1 && !etcd.hasTls();
    return new Figure(
        Text.of(
            "%s/s of a secure cluster with --connections %d, against %s",
            Text.operation(workload), connections, etcd.name()),
        Text.of("%.2f ×", rounds.throughputRatio()),
        hasTarget ? Text.of("≥ %.1f ×", WRITE_RATE_MIN) : "",
        rounds.throughputRatio() >= WRITE_RATE_MIN,
        String.join(
            "; ",
            rounds.throughputSpread(),
            rounds.throughputDetail("etcd", "Evenkeel"),
            "CPU " + rounds.cpuDetail("etcd", "Evenkeel"),
            theirCounts.detail("etcd"),
            ourCounts.detail("Evenkeel")));
  }

  /// Compares the CPU time that a secure cluster spends on writes and reads with another commit's.
  static List<Figure> againstCommit(Plan plan, String commit) throws IOException, BenchFailure {
    List<Figure> figures = new ArrayList<>();
    try (Checkout checkout = Checkout.of(plan, commit);
        SecureCluster there = new SecureCluster(plan.in(checkout.root()), "there", 3, PARTITIONS);
        SecureCluster here = new SecureCluster(plan, "here", 3, PARTITIONS)) {
      Load theirs = warm(plan, there.load(1, Workload.LOAD));
      Load ours = warm(plan, here.load(1, Workload.LOAD));
      for (Workload workload : List.of(Workload.WRITE_ONLY, Workload.GET)) {
        Rounds rounds =
            Rounds.of(
                plan.withRounds(plan.longPairs()),
                theirs.withWorkload(workload).withConnections(32),
                ours.withWorkload(workload).withConnections(32));
        figures.add(
            rounds
                .cpuFigure(
                    Text.of(
                        "CPU of three nodes per %s, against %s", Text.operation(workload), commit),
                    workload == Workload.GET ? READ_COST_MAX : WRITE_COST_MAX,
                    commit,
                    "here")
                .with(rounds.throughputDetail(commit, "here")));
      }
      Rounds rounds = Rounds.of(plan.withRounds(plan.longPairs()), loading(there), loading(here));
      figures.add(
          rounds
              .cpuFigure(
                  "CPU of three nodes per KB of new 4 KB items by BatchWriteItem, against "
                      + commit,
                  LOAD_COST_MAX,
                  commit,
                  "here")
              .with("KB: " + rounds.throughputDetail(commit, "here")));
    }
    return figures;
  }

  /// Returns a load whose rounds each add the same amount of data, and whose operations are
  /// kilobytes. The CPU time includes the flushes, compactions and archiving that follow a round.
  private static Rounds.Side loading(SecureCluster cluster) throws IOException, BenchFailure {
    SignedClient client = cluster.client(1, Duration.ofMinutes(1));
    client.call("CreateTable", Requests.table("loaded", false));
    client.await("DescribeTable", Tables.named("loaded"), text -> text.contains("\"ACTIVE\""));
    LargeItems items = new LargeItems(cluster, ROUND_MEGABYTES);
    AtomicInteger rounds = new AtomicInteger();
    return _ -> {
      long before = ChildProcess.totalCpuNanos(cluster.processes());
      long start = System.nanoTime();
      items.write("loaded", rounds.getAndIncrement());
      double seconds = (System.nanoTime() - start) / 1e9;
      cluster.awaitIdle();
      double micros = (ChildProcess.totalCpuNanos(cluster.processes()) - before) / 1e3;
      return new Rounds.Cost(micros / (ROUND_MEGABYTES * 1e3), ROUND_MEGABYTES * 1e3 / seconds);
    };
  }

  /// Compares the writes in the first minute of a new cluster with another commit's.
  static List<Figure> warmUp(Plan plan, String commit) throws IOException, BenchFailure {
    Rounds rounds = new Rounds(new ArrayList<>(), new ArrayList<>());
    try (Checkout checkout = Checkout.of(plan, commit)) {
      for (int round = 0; round < plan.rounds(); round++) {
        rounds.first().add(firstMinute(plan.in(checkout.root()), "cold-there-" + round));
        rounds.second().add(firstMinute(plan, "cold-here-" + round));
      }
    }
    return List.of(
        new Figure(
            "PutItem in a cluster's first minute, against " + commit,
            Text.of("%.2f ×", rounds.throughputRatio()),
            "≥ 1.3 ×",
            rounds.throughputRatio() >= 1.3,
            rounds.throughputSpread() + "; " + rounds.throughputDetail(commit, "here")));
  }

  private static Rounds.Cost firstMinute(Plan plan, String name) throws IOException, BenchFailure {
    try (Nodes nodes = new Nodes(plan, name)) {
      Load writes = start(plan, nodes).withWorkload(Workload.WRITE_ONLY);
      nodes.all().getFirst().call("CreateTable", Requests.table("few", false));
      Tables.awaitActive(nodes.all().getFirst(), "few");
      return writes.measure(Duration.ofMinutes(1));
    }
  }

  private static Load start(Plan plan, Nodes nodes) throws IOException, BenchFailure {
    nodes.bootstrap(3, List.of("--capacity=count", "--partitions=" + PARTITIONS));
    for (Server server : nodes.all()) {
      server.awaitReady();
    }
    List<ChildProcess> processes = nodes.all().stream().map(Server::process).toList();
    return Load.of(processes, nodes.all().getFirst().port(), Workload.LOAD, "few", plan.fewItems());
  }

  /// Loads the table, and returns a load of writes.
  private static Load warm(Plan plan, Load load) throws IOException, BenchFailure {
    load.withConnections(8).prepare();
    Load writes = load.withWorkload(Workload.WRITE_ONLY);
    // Many clients make the code hot, and then one client leaves CPU time to the compilers.
    writes.withConnections(32).run(plan.warmup().multipliedBy(WARM_UP_FACTOR));
    writes.withConnections(1).run(plan.warmup().multipliedBy(2));
    return writes;
  }
}

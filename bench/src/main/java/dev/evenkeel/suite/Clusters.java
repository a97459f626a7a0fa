package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Measures three nodes in separate processes: against etcd, and against another commit.
final class Clusters {
  private static final int PARTITIONS = 3;
  private static final List<Integer> CONNECTIONS = List.of(32, 1);
  private static final double WRITE_COST_MAX = 0.7;

  /// Three JVMs share the cores, so their compilers need longer than those of one.
  private static final int WARM_UP_FACTOR = 6;

  private Clusters() {}

  /// Compares a secure cluster with three members of etcd.
  static List<Figure> againstEtcd(Plan plan) throws IOException, BenchFailure {
    if (!Etcd.isInstalled()) {
      return List.of(Figure.note("a secure cluster, against etcd", "skipped", "install etcd"));
    }
    List<Figure> figures = new ArrayList<>();
    try (SecureCluster cluster = new SecureCluster(plan, "secure", 3, PARTITIONS);
        Etcd etcd = new Etcd(plan)) {
      Load ours = warm(plan, cluster.load(1, Workload.LOAD));
      for (int connections : CONNECTIONS) {
        for (Workload workload : List.of(Workload.GET, Workload.WRITE_ONLY)) {
          Rounds rounds =
              Rounds.of(
                  plan.withWarmup(plan.round()),
                  etcd.load(plan, workload == Workload.WRITE_ONLY, connections),
                  ours.withWorkload(workload).withConnections(connections));
          figures.add(
              Figure.note(
                  Text.of(
                      "%s/s of a secure cluster with --connections %d, against %s",
                      Text.operation(workload), connections, etcd.name()),
                  Text.of("%.2f ×", rounds.throughputRatio()),
                  String.join(
                      "; ",
                      rounds.throughputSpread(),
                      rounds.throughputDetail("etcd", "Evenkeel"),
                      "CPU " + rounds.cpuDetail("etcd", "Evenkeel"))));
        }
      }
    }
    return figures;
  }

  /// Compares the CPU time that three nodes without TLS spend on a write with another commit's.
  static List<Figure> againstCommit(Plan plan, String commit) throws IOException, BenchFailure {
    List<Figure> figures = new ArrayList<>();
    try (Checkout checkout = Checkout.of(plan, commit);
        Nodes there = new Nodes(plan.in(checkout.root()), "cluster-there");
        Nodes here = new Nodes(plan, "cluster-here")) {
      Load theirs = warm(plan, start(plan, there));
      Load ours = warm(plan, start(plan, here));
      for (int connections : CONNECTIONS) {
        Rounds rounds =
            Rounds.inShortPairs(
                plan, theirs.withConnections(connections), ours.withConnections(connections));
        figures.add(
            rounds
                .cpuFigure(
                    Text.of(
                        "CPU of three nodes per PutItem with --connections %d, against %s",
                        connections, commit),
                    WRITE_COST_MAX,
                    commit,
                    "here")
                .with(rounds.throughputDetail(commit, "here")));
      }
    }
    return figures;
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

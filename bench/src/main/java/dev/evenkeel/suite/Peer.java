package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Compares three zones in one process with Dynoxide on disk, and measures the cost of a write that
/// arrives alone. Needs Linux x64 and npm.
final class Peer {
  private static final String PACKAGE = "@dynoxide/linux-x64";
  private static final String VERSION = "1.2.1";
  private static final double LONE_RATE = 1_000;

  private Peer() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    int port = Probe.freePort();
    try (ChildProcess peer =
            start(plan, port, List.of("--db-path=" + plan.work().resolve("data/dynoxide.db")));
        Server server = Server.start(plan, "beside-peer", 3)) {
      Load theirs = Load.of(peer, port, Workload.WRITE_ONLY, "few", plan.fewItems());
      Load ours =
          Load.of(server.process(), server.port(), Workload.WRITE_ONLY, "few", plan.fewItems());
      theirs.prepare();
      ours.prepare();
      List<Figure> figures = new ArrayList<>();
      for (int connections : List.of(32, 1)) {
        for (Workload workload : List.of(Workload.GET, Workload.WRITE_ONLY)) {
          Rounds rounds =
              Rounds.of(
                  plan,
                  theirs.withWorkload(workload).withConnections(connections),
                  ours.withWorkload(workload).withConnections(connections));
          figures.add(comparison(workload, connections, rounds));
        }
      }
      figures.addAll(loneWrites(plan, ours.withConnections(1)));
      return figures;
    }
  }

  /// Installs and starts Dynoxide. Without options, it runs in memory.
  static ChildProcess start(Plan plan, int port, List<String> options)
      throws IOException, BenchFailure {
    Path prefix = plan.work().resolve("dynoxide");
    Path log = plan.work().resolve("dynoxide.log");
    ChildProcess.run(
        List.of(
            "npm",
            "install",
            "--ignore-scripts",
            "--prefix",
            prefix.toString(),
            PACKAGE + "@" + VERSION),
        log);
    Path program = prefix.resolve("node_modules/" + PACKAGE + "/dynoxide");
    List<String> command = new ArrayList<>(List.of(program.toString(), "--port=" + port));
    command.addAll(options);
    ChildProcess peer = ChildProcess.start(command, log);
    Server.await(peer, port);
    return peer;
  }

  private static Figure comparison(Workload workload, int connections, Rounds rounds) {
    boolean isLoneWrite = workload == Workload.WRITE_ONLY && connections == 1;
    return new Figure(
        Text.of(
            "%s/s with --connections %d, against Dynoxide %s",
            Text.operation(workload), connections, VERSION),
        Text.of("%.2f ×", rounds.throughputRatio()),
        isLoneWrite ? "≥ 1.3 ×" : "",
        rounds.throughputRatio() >= 1.3,
        rounds.throughputSpread() + "; " + rounds.throughputDetail("Dynoxide", "Evenkeel"));
  }

  private static List<Figure> loneWrites(Plan plan, Load load) throws IOException, BenchFailure {
    double[] switches = new double[plan.rounds()];
    double[] cpu = new double[plan.rounds()];
    for (int round = 0; round < plan.rounds(); round++) {
      long before = load.processes().getFirst().contextSwitches();
      Load.Sample sample = load.run(plan.round(), LONE_RATE);
      switches[round] =
          (double) (load.processes().getFirst().contextSwitches() - before)
              / sample.result().operations();
      cpu[round] = sample.cpuMicros();
    }
    double switchesEach = Median.of(switches);
    double cpuEach = Median.of(cpu);
    return List.of(
        new Figure(
            "context switches per PutItem at 1,000/s",
            Text.of("%.1f", switchesEach),
            "≤ 8",
            switchesEach <= 8,
            "range " + Text.range(switches)),
        new Figure(
            "CPU per PutItem at 1,000/s",
            Text.of("%.0f µs", cpuEach),
            "≤ 285 µs",
            cpuEach <= 285,
            "range " + Text.range(cpu)));
  }
}

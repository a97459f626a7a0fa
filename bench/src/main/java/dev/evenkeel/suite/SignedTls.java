package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Compares signed requests over TLS, as in production, with unsigned requests over plain HTTP.
final class SignedTls {
  private static final double COST_MAX = 1.4;
  private static final int ROUNDS_MIN = 7;

  private SignedTls() {}

  static List<Figure> measure(Plan plan, Server plain) throws IOException, BenchFailure {
    try (SecureCluster secure = new SecureCluster(plan, "tls", 1, 1)) {
      secure.load(1, Workload.LOAD).prepare();
      List<Figure> figures = new ArrayList<>();
      for (Workload workload : List.of(Workload.GET, Workload.WRITE_ONLY)) {
        // On saturated cores, the compilers would not finish before the first round.
        secure.load(1, workload).withConnections(2).run(plan.warmup());
        // Each round opens new connections, so short rounds would also measure handshakes.
        Rounds rounds =
            Rounds.of(
                plan.withRounds(Math.max(ROUNDS_MIN, plan.rounds())),
                Load.of(plain.process(), plain.port(), workload, "few", plan.fewItems()),
                secure.load(1, workload));
        figures.add(
            rounds.cpuFigure(
                "CPU per signed " + Text.operation(workload) + " over TLS, against plain HTTP",
                COST_MAX,
                "plain",
                "TLS"));
      }
      return figures;
    }
  }
}

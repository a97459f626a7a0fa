package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Measures how soon a restarted server with three zones responds, and how steady it is then.
final class Restart {
  private static final double RATE = 2_000;
  private static final Duration LENGTH = Duration.ofSeconds(10);
  private static final int ROUNDS_MAX = 5;

  private Restart() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    try (Server server = Server.start(plan, "restart", 3)) {
      load(plan, server).prepare();
      load(plan, server).run(plan.warmup(), RATE);
    }
    int rounds = Math.min(plan.rounds(), ROUNDS_MAX);
    double[] ready = new double[rounds];
    double[] cold = new double[rounds];
    double[] warm = new double[rounds];
    for (int round = 0; round < rounds; round++) {
      try (Server server = Server.start(plan, "restart", 3)) {
        Load load = load(plan, server);
        ready[round] = server.timeToFirstResponse().toNanos() / 1e9;
        cold[round] = load.run(LENGTH, RATE).millis(99);
        load.run(LENGTH, RATE);
        warm[round] = load.run(LENGTH, RATE).millis(99);
      }
    }
    double ratio = Median.ofRatios(cold, warm);
    return List.of(
        new Figure(
            "first response after a restart",
            Text.of("%.2f s", Median.of(ready)),
            "≤ 2 s",
            Median.of(ready) <= 2,
            "range " + Text.range(ready)),
        new Figure(
            "p99 at 2,000/s in the first 10 s, against 20 s later",
            Text.of("%.1f ×", ratio),
            "≤ 3 ×",
            ratio <= 3,
            Text.of(
                "%s; %.1f ms (%s), against %.1f ms (%s)",
                Median.spread(cold, warm),
                Median.of(cold),
                Text.range(cold),
                Median.of(warm),
                Text.range(warm))));
  }

  private static Load load(Plan plan, Server server) {
    return Load.of(server.process(), server.port(), Workload.A, "few", plan.fewItems())
        .withUniformKeys();
  }
}

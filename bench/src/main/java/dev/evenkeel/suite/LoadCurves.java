package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Measures latency against offered load for YCSB A and B, from a tenth of each server's maximum
/// throughput up to that maximum. It compares three zones in one process with Dynoxide on disk.
final class LoadCurves {
  private static final int STEPS = 10;

  /// Each point is the median of this many passes over all loads, in which the servers alternate.
  private static final int PASSES = 3;

  /// Up to this step, the p50 and the p99 should stay within [#FLAT] times those of the first.
  private static final int FLAT_STEPS = 7;

  private static final double FLAT = 3;

  /// A server's samples, by step and pass.
  private record Curve(Load load, double saturation, List<List<Load.Sample>> samples) {
    double rate(int step) {
      return saturation * (step + 1) / STEPS;
    }

    double millis(int step, double percentile) {
      return Median.of(samples.get(step), sample -> sample.millis(percentile));
    }
  }

  private LoadCurves() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    int port = Probe.freePort();
    String database = "--db-path=" + plan.work().resolve("data/curves.db");
    try (ChildProcess peer = Peer.start(plan, port, List.of(database));
        Server server = Server.start(plan, "curves", 3);
        ControlProcess control = new ControlProcess(plan)) {
      Map<String, Load> servers = new LinkedHashMap<>();
      servers.put(
          "Evenkeel", Load.of(server.process(), server.port(), Workload.A, "few", plan.fewItems()));
      servers.put("Dynoxide", Load.of(peer, port, Workload.A, "few", plan.fewItems()));
      for (Load load : servers.values()) {
        load.prepare();
      }
      List<Figure> figures = new ArrayList<>();
      for (Workload workload : List.of(Workload.A, Workload.B)) {
        int stallsBefore = control.stalls().size();
        Map<String, Curve> curves = new LinkedHashMap<>();
        for (Map.Entry<String, Load> each : servers.entrySet()) {
          curves.put(each.getKey(), saturate(plan, each.getValue().withWorkload(workload)));
        }
        sample(plan, List.copyOf(curves.values()));
        String stalls = control.stalls().size() - stallsBefore + " stalls of the control process";
        curves.forEach((name, curve) -> report("YCSB " + workload, name, curve, stalls, figures));
      }
      return figures;
    }
  }

  private static Curve saturate(Plan plan, Load load) throws IOException, BenchFailure {
    // Many clients make the code hot, and then few clients leave CPU time to the compilers.
    load.run(plan.warmup().multipliedBy(2));
    load.withConnections(2).run(plan.warmup());
    double[] rates = new double[PASSES];
    for (int pass = 0; pass < PASSES; pass++) {
      rates[pass] = load.run(plan.round()).throughput();
    }
    List<List<Load.Sample>> samples = new ArrayList<>();
    while (samples.size() < STEPS) {
      samples.add(new ArrayList<>());
    }
    return new Curve(load, Median.of(rates), samples);
  }

  private static void sample(Plan plan, List<Curve> curves) throws IOException, BenchFailure {
    for (int pass = 0; pass < PASSES; pass++) {
      for (int step = 0; step < STEPS; step++) {
        for (Curve curve : curves) {
          curve.samples.get(step).add(curve.load.runAfterLeadIn(plan.round(), curve.rate(step)));
        }
      }
    }
  }

  private static void report(
      String workload, String server, Curve curve, String stalls, List<Figure> figures) {
    for (int step = 0; step < STEPS; step++) {
      List<Load.Sample> samples = curve.samples.get(step);
      figures.add(
          Figure.note(
              Text.of("%s, %s, %.0f per second", workload, server, curve.rate(step)),
              Text.of("p50 %.2f ms, p99 %.2f ms", curve.millis(step, 50), curve.millis(step, 99)),
              Text.of(
                  "p99 range %s",
                  Text.range(samples.stream().mapToDouble(each -> each.millis(99)).toArray()))));
    }
    double p50 = curve.millis(FLAT_STEPS - 1, 50) / curve.millis(0, 50);
    double p99 = curve.millis(FLAT_STEPS - 1, 99) / curve.millis(0, 99);
    figures.add(
        new Figure(
            Text.of("%s, %s: p50 and p99 at 70 %% of saturation, against 10 %%", workload, server),
            Text.of("%.1f × and %.1f ×", p50, p99),
            server.equals("Evenkeel") ? Text.of("≤ %.0f ×", FLAT) : "",
            Math.max(p50, p99) <= FLAT,
            stalls));
  }
}

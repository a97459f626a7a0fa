package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/// Compares the p99 latency during each kind of background work with the steady state just before
/// it. Three nodes and a router serve equal numbers of reads and writes at a fixed rate.
final class Predictability {
  private static final long ITEMS = 50_000;
  private static final double RATE = 500;
  private static final int CONNECTIONS = 32;
  private static final int ROUNDS_MAX = 5;
  private static final double RATIO_MAX = 1.5;

  /// The load runs in slices until the work has ended.
  private static final Duration SLICE = Duration.ofSeconds(2);

  private static final Duration STEADY = Duration.ofSeconds(4);

  private final int rounds;
  private final Load load;
  private final Disturbances disturbances;
  private final List<Figure> figures = new ArrayList<>();
  private final RatioChart chart =
      new RatioChart("p99 latency during background work, relative to the steady state", RATIO_MAX);

  private Predictability(Plan plan, Region region) {
    rounds = Math.min(plan.rounds(), ROUNDS_MAX);
    Server router = region.router();
    load =
        Load.of(router.process(), router.port(), Workload.A, region.name(), ITEMS)
            .withUniformKeys()
            .withConnections(CONNECTIONS);
    disturbances = new Disturbances(region);
  }

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    List<String> flags = new ArrayList<>(Region.COUNTING);
    flags.addAll(
        List.of("--partitions", "3", "--archive", "file:" + plan.work().resolve("data/archive")));
    try (Region region = new Region(plan, "steady", 3, flags)) {
      Predictability self = new Predictability(plan, region);
      self.run(plan);
      self.chart.write(plan.root().resolve("docs/images/predictability.svg"));
      return self.figures;
    }
  }

  private void run(Plan plan) throws IOException, BenchFailure {
    load.prepare();
    warmUp(plan);
    compare("Route cache flush", disturbances::flushRoutes);
    compare("Scrub", disturbances::scrub);
    compare("Backup", disturbances::backUp);
    compare("Index backfill", disturbances::backfill);
    compare("Split", disturbances::split);
    compare("Rolling restart", disturbances::restartNodes);
    disturbances.addSpareNode();
    warmUp(plan);
    compare("Replica move", disturbances::move);
  }

  /// Four processes compile their code on the same cores, which takes longer than for one server.
  private void warmUp(Plan plan) throws IOException, BenchFailure {
    load.run(plan.warmup().multipliedBy(2));
    load.run(plan.warmup(), RATE);
  }

  private void compare(String name, Background.Work work) throws IOException, BenchFailure {
    double[] steady = new double[rounds];
    double[] during = new double[rounds];
    double[] seconds = new double[rounds];
    for (int round = 0; round < rounds; round++) {
      steady[round] = load.run(STEADY, RATE).millis(99);
      long from = System.nanoTime();
      during[round] = p99During(new Background(work));
      seconds[round] = (System.nanoTime() - from) / 1e9;
      disturbances.cleanUp();
      load.run(SLICE, RATE);
    }
    double ratio = Median.ofRatios(during, steady);
    chart.add(name, during, steady);
    Figure figure =
        new Figure(
            name + ": p99 against the steady state",
            Text.of("%.2f ×", ratio),
            "≤ 1.5 ×",
            ratio <= RATIO_MAX,
            Text.of(
                "%s; %s ms, against %s ms; for %s s",
                Median.spread(during, steady),
                Text.range(during),
                Text.range(steady),
                Text.range(seconds)));
    System.err.println("bench: " + figure.name() + " " + figure.value() + "; " + figure.detail());
    figures.add(figure);
  }

  private double p99During(Background work) throws IOException, BenchFailure {
    Histogram all = load.run(SLICE, RATE).result().overall();
    while (!work.isDone()) {
      all.add(load.run(SLICE, RATE).result().overall());
    }
    work.join();
    return all.getValueAtPercentile(99) / 1e6;
  }
}

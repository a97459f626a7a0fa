package dev.evenkeel.suite;

import dev.evenkeel.simulation.Axis;
import dev.evenkeel.simulation.Chart;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Charts the impact on clients and nodes when a router's route cache is cleared and when the
/// router is replaced. For comparison, it also runs the last version before MemDS, whose cache
/// cannot be cleared.
final class EmptyRouteCache {
  /// The last commit without MemDS.
  private static final String BEFORE = "da35b56";

  private static final int NODES = 3;
  private static final List<String> FLAGS = List.of("--partitions", "100");

  /// Requests per second, well below the region's capacity.
  private static final int RATE = 500;

  private static final Duration STEP = Duration.ofMillis(250);
  private static final Duration WARM_UP = Duration.ofSeconds(15);
  private static final Duration LENGTH = Duration.ofSeconds(40);
  private static final Duration FORGET_AT = Duration.ofSeconds(10);
  private static final Duration REPLACE_AT = Duration.ofSeconds(20);

  /// Counters for the queries served by MemDS and the messages received by the nodes.
  private static final List<String> COUNTERS =
      List.of(Routers.MEMDS_QUERIES, "evenkeel_rpc_frames_received_total");

  private EmptyRouteCache() {}

  /// The measurements for each time step.
  ///
  /// @param counterRates the per-second rate of each counter
  @SuppressWarnings("ArrayRecordComponent")
  private record Samples(double[] completed, double[] slowestMillis, List<double[]> counterRates) {
    /// Returns the mean over the second that starts at `from`.
    static double mean(double[] values, Duration from) {
      int first = (int) from.dividedBy(STEP);
      int count = (int) Duration.ofSeconds(1).dividedBy(STEP);
      return IntStream.range(first, first + count)
          .mapToDouble(step -> values[step])
          .average()
          .orElseThrow();
    }
  }

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    Samples now = run(plan, "emptied", true);
    @Nullable Samples before = null;
    if (Checkout.isKnown(plan.root(), BEFORE)) {
      try (Checkout checkout = Checkout.of(plan, BEFORE)) {
        before = run(plan.in(checkout.root()), "emptied-before", false);
      }
    } else {
      System.err.println(
          "bench: commit " + BEFORE + " not found; charting only the current version");
    }
    Path file = plan.root().resolve("docs/images/emptied-cache.svg");
    draw(now, before, file);
    return List.of(
        figure("requests answered a second", now.completed),
        figure("questions to MemDS a second", now.counterRates.getFirst()));
  }

  private static Figure figure(String what, double[] values) {
    double before = Samples.mean(values, FORGET_AT.minusSeconds(1));
    double after = Samples.mean(values, FORGET_AT);
    return Figure.note(
        what + " when the router has forgotten every route, against before",
        Text.of("%.3f ×", after / before),
        Text.of("%,.0f in the second before, %,.0f in the second after", before, after));
  }

  private static Samples run(Plan plan, String name, boolean canForget)
      throws IOException, BenchFailure {
    List<String> flags = new ArrayList<>(FLAGS);
    if (canForget) {
      flags.addAll(Region.COUNTING);
    }
    try (Region region = new Region(plan, name, NODES, flags)) {
      SteadyLoad warmUp = new SteadyLoad(region, RATE, WARM_UP, STEP);
      // A node's first metrics request is slow.
      region.totals(COUNTERS);
      warmUp.awaitEnd();
      SteadyLoad load = new SteadyLoad(region, RATE, LENGTH, STEP);
      Rates rates = new Rates(region, COUNTERS, LENGTH, STEP);
      load.await(FORGET_AT);
      if (canForget) {
        region.forgetRoutes();
      }
      load.await(REPLACE_AT);
      region.replaceRouter();
      return new Samples(load.completedPerSecond(), load.slowestMillis(), rates.perSecond());
    }
  }

  private static void draw(Samples now, @Nullable Samples before, Path file) throws IOException {
    Axis axis = Axis.time(STEP.toMillis() / 1e3, now.completed.length, 5, "s");
    Chart chart =
        new Chart("Clearing a router's route cache, then replacing the router")
            .mark((double) FORGET_AT.toSeconds(), "cache cleared (now only)")
            .mark((double) REPLACE_AT.toSeconds(), "router replaced");
    chart.panel("responses per second", axis);
    lines(chart, now.completed, before == null ? null : before.completed);
    chart.panel("maximum latency, ms", axis);
    lines(chart, now.slowestMillis, before == null ? null : before.slowestMillis);
    chart.panel("MemDS lookups per second", axis).line("now", now.counterRates.getFirst());
    chart.panel("messages to the three nodes per second", axis);
    lines(chart, now.counterRates.getLast(), before == null ? null : before.counterRates.getLast());
    chart.write(file);
  }

  private static void lines(Chart chart, double[] now, double @Nullable [] before) {
    chart.line("now", now);
    if (before != null) {
      chart.line("before MemDS", before);
    }
  }
}

package dev.evenkeel.control.autoadmin.balance;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RouteQuery;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.control.autoadmin.balance.RouterAtScale.Request;
import dev.evenkeel.simulation.Axis;
import dev.evenkeel.simulation.Chart;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// Simulates 999 nodes, 1,000,000 partitions and 200 routers in virtual time. Measures the load on
/// MemDS when all routers clear their caches, and the effects of losing a zone.
///
/// Nodes and partitions are stubs ([GroupsAtScale]). The MemDS maps, the routers' caches and
/// lookups, and replica placement are production code. `RegionAtScale DIRECTORY` prints the
/// measurements and writes charts to that directory.
final class RegionAtScale implements RouterAtScale.Region {
  private static final int ROUTERS = 200;
  private static final int SERVERS = 3;
  private static final int SECONDS = 60;
  private static final int CLEAR_AT = 20;
  private static final int LOSS_AT = 40;

  /// One-way network latency is between this value and twice this value.
  private static final long HOP_NANOS = 250_000;

  private static final int BINS_PER_SECOND = 2;
  private static final double STEP = 1.0 / BINS_PER_SECOND;

  private final SplittableRandom random = new SplittableRandom(1);
  private final VirtualTime time = new VirtualTime();
  private final Histogram serverDelays = new Histogram(3);
  private final Histogram routerDelays = new Histogram(3);
  private final List<MapServer> servers = new ArrayList<>();
  private final GroupsAtScale groups = new GroupsAtScale(time, random, this::publish);
  private boolean isZoneLost;
  private double repaired;

  // Counters, one element per time bin.

  private final double[] lookups = new double[SECONDS * BINS_PER_SECOND];
  private final double[] underReplicated = new double[SECONDS * BINS_PER_SECOND];
  private final Map<Request, double[]> requests = new EnumMap<>(Request.class);

  private RegionAtScale() {
    for (Request each : Request.values()) {
      requests.put(each, new double[SECONDS * BINS_PER_SECOND]);
    }
    for (int i = 0; i < SERVERS; i++) {
      MapServer server = new MapServer(time, serverDelays);
      for (int index = 0; index < groups.size(); index++) {
        server.map().learn(groups.route(index));
      }
      servers.add(server);
    }
  }

  static void main(String[] arguments) throws IOException {
    RegionAtScale run = new RegionAtScale();
    run.run();
    run.report();
    run.draw(Path.of(arguments[0]));
  }

  private void run() {
    List<RouterAtScale> routers = new ArrayList<>();
    for (int i = 0; i < ROUTERS; i++) {
      routers.add(new RouterAtScale(this, groups, time, random));
    }
    time.after(
        Duration.ofSeconds(CLEAR_AT), () -> routers.forEach(router -> router.routes().forgetAll()));
    time.after(
        Duration.ofSeconds(LOSS_AT),
        () -> {
          isZoneLost = true;
          groups.loseZone();
        });
    for (int bin = 0; bin < underReplicated.length; bin++) {
      int at = bin;
      time.after(
          Duration.ofSeconds(1).multipliedBy(bin).dividedBy(BINS_PER_SECOND),
          () -> underReplicated[at] = 100.0 * groups.underReplicated() / groups.size());
    }
    time.run(Duration.ofSeconds(SECONDS));
  }

  private int bin() {
    return (int) (time.now() * BINS_PER_SECOND / Duration.ofSeconds(1).toNanos());
  }

  private long hop() {
    return HOP_NANOS + random.nextLong(HOP_NANOS);
  }

  /// Sends a leader's route update to all MemDS servers.
  private void publish(Route route) {
    if (groups.underReplicated() == 0) {
      repaired = time.now() / 1e9 - LOSS_AT;
    }
    long since = time.now();
    for (long server : mapServers()) {
      time.after(hop(), () -> servers.get((int) server).receive(route, since));
    }
  }

  @Override
  public void requested(Request request) {
    count(request)[bin()]++;
  }

  private double[] count(Request request) {
    return requests.computeIfAbsent(request, _ -> new double[lookups.length]);
  }

  @Override
  public void corrected(long nanos) {
    routerDelays.recordValue(nanos);
  }

  @Override
  public List<Long> mapServers() {
    return isZoneLost ? List.of(1L, 2L) : List.of(0L, 1L, 2L);
  }

  @Override
  public void where(long server, RoutingMessage.GetRoutes where, Consumer<List<Route>> done) {
    time.after(
        hop(),
        () -> {
          lookups[bin()] += where.queries().size();
          List<Route> updates = new ArrayList<>();
          for (RouteQuery each : where.queries()) {
            @Nullable Route route =
                servers.get((int) server).map().lookUp(each.group(), each.key(), each.stamp());
            if (route != null) {
              updates.add(route);
            }
          }
          time.after(hop(), () -> done.accept(updates));
        });
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }

  private static double mean(double[] values, int from, int to) {
    return Arrays.stream(values, from * BINS_PER_SECOND, to * BINS_PER_SECOND).average().orElse(0)
        * BINS_PER_SECOND;
  }

  /// Returns the number of requests per bin that did not go directly to their leader.
  private double[] unknown() {
    double[] unknown = count(Request.CACHE_MISS).clone();
    Arrays.setAll(unknown, bin -> unknown[bin] + count(Request.STALE_ROUTE)[bin]);
    return unknown;
  }

  /// Returns the percentage of requests per bin that went directly to their leader.
  private double[] direct() {
    double[] share = unknown();
    Arrays.setAll(
        share,
        bin -> {
          double known = count(Request.CACHE_HIT)[bin];
          return 100 * known / Math.max(1, known + share[bin]);
        });
    return share;
  }

  private static void print(String label, Histogram delays) {
    print(
        "%s: half within %.2f ms, 99 %% within %.1f ms, all within %.1f ms (%d)",
        label,
        delays.getValueAtPercentile(50) / 1e6,
        delays.getValueAtPercentile(99) / 1e6,
        delays.getMaxValue() / 1e6,
        delays.getTotalCount());
  }

  private void report() {
    print("%d nodes, %d partitions, %d routers", GroupsAtScale.NODES, groups.size(), ROUTERS);
    print(
        "questions to MemDS a second: %.0f before all caches are emptied, %.0f in the second after",
        mean(lookups, CLEAR_AT - 10, CLEAR_AT), mean(lookups, CLEAR_AT, CLEAR_AT + 1));
    print(
        "a cache that asked only what it lacks: %.0f before, %.0f in the second after",
        mean(unknown(), CLEAR_AT - 10, CLEAR_AT), mean(unknown(), CLEAR_AT, CLEAR_AT + 1));
    print(
        "requests that go to their leader at once: %.0f %%; 10 s after the loss of a zone %.0f %%",
        mean(direct(), LOSS_AT - 1, LOSS_AT) / BINS_PER_SECOND,
        mean(direct(), LOSS_AT + 10, LOSS_AT + 11) / BINS_PER_SECOND);
    print("from a change until a MemDS server knows it", serverDelays);
    print("from a router's first request that goes astray until it knows better", routerDelays);
    var taken = groups.taken().values().stream().mapToInt(each -> each).summaryStatistics();
    print(
        "after the loss of a zone %d groups lack a member; the last has one again after %.1f s",
        taken.getSum(), repaired);
    print(
        "%d nodes take %.0f replicas each in the mean, one %d at most",
        taken.getCount(), taken.getAverage(), taken.getMax());
  }

  /// Returns the cumulative percentage of changes that were known by each step.
  private static double[] share(Histogram delays, int steps, double stepMillis) {
    double[] share = new double[steps];
    Arrays.setAll(
        share,
        step -> delays.getPercentileAtOrBelowValue((long) ((step + 0.5) * stepMillis * 1e6)));
    return share;
  }

  private void draw(Path directory) throws IOException {
    double[] lookupRate = Arrays.stream(lookups).map(each -> each * BINS_PER_SECOND).toArray();
    double[] unknownNow = Arrays.stream(unknown()).map(each -> each * BINS_PER_SECOND).toArray();
    Axis seconds = Axis.time(STEP, lookups.length, 10, "s");
    new Chart("1,000,000 partitions on 999 nodes, 200 routers")
        .mark(CLEAR_AT, "all router caches cleared")
        .mark(LOSS_AT, "a zone fails")
        .panel("MemDS lookups per second", seconds)
        .line("actual", lookupRate)
        .line("if routers looked up only cache misses", unknownNow)
        .panel("requests routed directly to the leader, %", seconds)
        .line("share", direct())
        .panel("under-replicated groups, %", seconds)
        .line("groups", underReplicated)
        .write(directory.resolve("region-at-scale.svg"));
    Axis passed = Axis.time(0.25, 80, 2, "s");
    new Chart("A third of 1,000,000 partitions change leader")
        .panel("changes propagated, %", passed)
        .line("to a MemDS server, since the change", share(serverDelays, 80, 250))
        .line("to a router, since a misrouted call", share(routerDelays, 80, 250))
        .write(directory.resolve("news-at-scale.svg"));
  }
}

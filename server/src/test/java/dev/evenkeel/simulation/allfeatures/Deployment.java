package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.guarantees.Dataset;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.RegionClock;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import dev.evenkeel.simulation.global.World;
import dev.evenkeel.simulation.seeds.Exempted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// The regions of a run, their global table, and the trouble that is under way.
final class Deployment {

  /// Small segments are reused within a run, so a replica keeps only the log that it must.
  private static final LogOptions SMALL_LOG =
      new LogOptions(
          "log", 256 << 10, 128 << 10, 64 << 10, 1 << 20, 1 << 20, 2, Duration.ofMillis(100));

  final LogOptions logOptions;
  final Simulator simulator;
  final RandomGenerator random;
  final World world;
  final RetentionLimits retention;
  final List<Cluster> clusters = new ArrayList<>();
  final Dataset global = new Dataset();
  final Items items = new Items();
  final ExtraIndex extraIndex = new ExtraIndex(this);

  /// Whether some items and keys have the maximum size, which needs a larger log.
  final boolean hasLargeItems;

  final Plan plan;

  /// What has happened so far, for the report of a failure.
  final List<String> log = new ArrayList<>();

  /// When the clocks last advanced by a day.
  private long dayBegan;

  /// When a majority of each region's nodes has been paused, by the region's name.
  private final Map<String, List<Period>> pausedMajorities = new TreeMap<>();

  /// The number of the latest [#unique] name.
  int names;

  /// Until when trouble delays each region's archive, by the region's name.
  private final Map<String, Long> delayedUntil = new TreeMap<>();

  final long seed;
  private final Map<Exemption, Exempted> exempted = new EnumMap<>(Exemption.class);
  private long advancedMicros;
  private int troubles;
  private long troubleEndedAt = Long.MIN_VALUE;
  private boolean hasWrongClock;

  Deployment(Plan plan, RetentionLimits retention) {
    this.retention = retention;
    this.hasLargeItems = plan.has(Trouble.NARROW_LINKS) || plan.seed() % 7 == 0;
    this.seed = plan.seed();
    this.logOptions = hasLargeItems ? World.LOG : SMALL_LOG;
    this.simulator = new Simulator(plan.seed());
    // Large items then wait for memory.
    simulator.heapBytes(64L << 20);
    this.random = simulator.stream("all features");
    this.plan = plan;
    this.world = new World(simulator);
    if (!plan.has(Part.VERIFICATION)) {
      world.verifyInterval = GlobalTables.Timing.DEFAULT.verifyInterval();
    }
  }

  /// Returns the time on the clients' clock.
  long now() {
    return simulator.nowNanos() / 1_000;
  }

  Period since(long from) {
    return new Period(from, now());
  }

  /// Returns a name that has not been used in this run.
  String unique(String prefix) {
    return prefix + "-" + ++names;
  }

  /// Returns the number that selects a table's indexes, trigger filter and preferred operation. It
  /// is the same for every copy of the table.
  int variant(String table) {
    return Math.floorMod(
        seed + List.of(Cluster.ORDERS, Site.TABLE, Cluster.PLAIN).indexOf(table), 1 << 20);
  }

  <T> T any(Collection<T> choices) {
    return List.copyOf(choices).get(random.nextInt(choices.size()));
  }

  List<Cluster> others(Cluster cluster) {
    return clusters.stream().filter(each -> !each.name().equals(cluster.name())).toList();
  }

  /// Counts a check that an exemption may weaken.
  void count(Exemption exemption) {
    exempted.merge(exemption, new Exempted(exemption.name(), 0, 1), Exempted::plus);
  }

  /// Records that a check which was counted is weakened.
  void exempt(Exemption exemption, Object table, Period period) {
    note("exempt: " + exemption + " for " + table + " in " + period);
    exempted.merge(exemption, new Exempted(exemption.name(), 1, 0), Exempted::plus);
  }

  /// Counts a check, and records that it is weakened if the condition holds. Returns the condition.
  boolean exemptIf(boolean applies, Exemption exemption, Object table, Period period) {
    count(exemption);
    if (applies) {
      exempt(exemption, table, period);
    }
    return applies;
  }

  List<Exempted> exempted() {
    return List.copyOf(exempted.values());
  }

  void note(String event) {
    log.add(now() / 1_000 + " ms: " + event);
  }

  void sleep(long nanos) {
    clusters.getFirst().calls.sleep(nanos);
  }

  void sleepUpTo(long nanos) {
    sleep(random.nextLong(nanos));
  }

  /// Repeats a check of something that is promised only eventually.
  void eventually(Runnable check) {
    long deadline = simulator.nowNanos() + 2 * Calls.TIMEOUT;
    while (true) {
      try {
        check.run();
        return;
      } catch (Guarantee.Violation e) {
        if (simulator.nowNanos() > deadline) {
          throw e;
        }
        sleep(SECOND / 2);
      }
    }
  }

  /// Schedules trouble for whichever cluster serves the region by then.
  void schedule(Trouble trouble, int region, long delayNanos, long durationNanos) {
    troubles++;
    if (hasLargeItems) {
      simulator.after(
          Math.max(0, delayNanos - random.nextLong(SECOND)),
          "large items",
          () -> clusters.get(region).tables.values().forEach(CheckedTable::writeLargeItems));
    }
    simulator.after(
        delayNanos,
        "trouble",
        () -> {
          Cluster cluster = clusters.get(region);
          note(trouble + " in " + cluster.name() + " for " + durationNanos / MILLI + " ms");
          if (trouble.delaysArchive()) {
            delayedUntil.merge(cluster.name(), now() + durationNanos / 1_000, Math::max);
          }
          Runnable end = trouble.begin(cluster);
          simulator.after(
              durationNanos,
              "trouble ends",
              () -> {
                end.run();
                troubles--;
                troubleEndedAt = now();
              });
        });
  }

  void noteArchiveDelay(Cluster cluster) {
    delayedUntil.merge(cluster.name(), now(), Math::max);
  }

  boolean couldArchiveSince(Cluster cluster, long time) {
    return delayedUntil.getOrDefault(cluster.name(), Long.MIN_VALUE) < time;
  }

  /// Whether any region has had trouble of any kind since a time.
  boolean hadTroubleSince(long time) {
    return troubles > 0 || troubleEndedAt >= time;
  }

  boolean hasWrongClock() {
    return hasWrongClock;
  }

  void awaitCalm() {
    clusters.getFirst().calls.await("all trouble ends", () -> troubles == 0);
  }

  long advancedMicros() {
    return advancedMicros;
  }

  /// One region at a time has wrong clocks, so that the others can judge the times that it reports.
  Runnable missetClock(Cluster cluster, long errorMicros) {
    if (hasWrongClock) {
      return () -> {};
    }
    hasWrongClock = true;
    cluster.setClock(advancedMicros + errorMicros);
    return () -> {
      hasWrongClock = false;
      if (random.nextInt(3) == 0) {
        note("restarting " + cluster.name() + " to correct its clocks");
        noteArchiveDelay(cluster);
        Trouble.POWER_FAILURE.begin(cluster).run();
      }
      cluster.setClock(advancedMicros);
    };
  }

  Runnable startFarAhead(Cluster cluster, long errorMicros) {
    Trouble.POWER_FAILURE.begin(cluster).run();
    return missetClock(cluster, errorMicros);
  }

  void advanceClocks(long micros) {
    advancedMicros += micros;
    dayBegan = now();
    clusters.forEach(cluster -> cluster.advanceClock(advancedMicros));
  }

  void notePausedMajority(Cluster cluster, long nanos) {
    pausedMajorities
        .computeIfAbsent(cluster.name(), _ -> new ArrayList<>())
        .add(new Period(now(), now() + nanos / 1_000));
  }

  /// Returns the time from which a cluster's clock shows the current day. The last readings of
  /// restarting or paused nodes keep it in the previous day until they report again.
  long dayShownSince(Cluster cluster) {
    long since = dayBegan + 5 * RegionClock.TOLERANCE;
    for (Period pause : pausedMajorities.getOrDefault(cluster.name(), List.of())) {
      if (pause.from() <= since) {
        since = Math.max(since, pause.to() + RegionClock.TOLERANCE);
      }
    }
    return since;
  }

  Runnable cutLink(Cluster cluster) {
    Site other = any(others(cluster)).site;
    return random.nextBoolean()
        ? world.cutOneWay(cluster.site, other)
        : world.cutOneWay(other, cluster.site);
  }

  /// Pauses the clients of the global table until all regions have all their writes.
  void checkConvergence() {
    clusters.forEach(cluster -> cluster.global().pause());
    eventually(() -> {
      clusters.forEach(Cluster::acceptClock);
      long start = now();
      Map<ReplicaView, Map<String, String>> scans = new LinkedHashMap<>();
      clusters.forEach(cluster -> scans.put(cluster.global().view, cluster.items(Site.TABLE)));
      global.checkConverged(scans, since(start));
    });
    clusters.forEach(cluster -> cluster.global().resume());
  }
}

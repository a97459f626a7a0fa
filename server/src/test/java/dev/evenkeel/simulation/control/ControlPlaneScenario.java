package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.simulation.Canaries;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.FormatsAreGated;
import dev.evenkeel.simulation.invariant.NothingLeftOver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// One run of the control-plane scenario, fully determined by its seed.
public final class ControlPlaneScenario {
  private static final int ROUTERS = 2;
  private static final int ROUNDS = 2;

  /// One in this many seeds splits a table often enough for its catalogue entry to get pages.
  private static final int OFTEN_SPLIT_ONE_IN = 5;

  private static final int PAGED_SPLITS = 18;

  /// One in this many seeds uses a catalogue larger than one message. These are the most expensive
  /// runs.
  private static final int LARGE_CATALOGUE_ONE_IN = 50;

  /// One in this many seeds uses transactions larger than one message.
  private static final int LARGE_TRANSACTIONS_ONE_IN = 10;

  /// One in this many seeds replicates a table to another region, starting with an upgraded one.
  private static final int OTHER_REGION_ONE_IN = 9;

  private static final int OTHER_REGION_SEED = 1;

  /// The first seed with a large catalogue, and the first with large transactions.
  public static final long LARGE_CATALOGUE_SEED = 49;

  public static final long LARGE_TRANSACTIONS_SEED = 3;

  /// A small log that still fits the largest entry.
  private static final LogOptions LOG =
      new LogOptions("log", 2 << 20, 2 << 20, 1 << 20, 4 << 20, 2 << 20, 2, Duration.ofMillis(100));

  private final long seed;
  private final Calls calls;
  private final RandomGenerator random;
  private final List<ZonedNode> routers = new ArrayList<>();
  private boolean routersLag;

  /// @param traceHash a hash of all events
  /// @param operations the operations that were called
  public record Result(long traceHash, Set<String> operations) {}

  private ControlPlaneScenario(long seed) {
    this.seed = seed;
    Simulator simulator = new Simulator(seed);
    this.random = simulator.stream("scenario");
    this.calls = new Calls(ZonedRegion.growing(simulator, startsWithOneNode(seed) ? 1 : 3, LOG));
    calls.region.drawRebuildAfter();
  }

  /// @throws AssertionError if a check fails
  public static Result run(long seed) {
    return run(seed, RetentionLimits.DEFAULT);
  }

  public static Result run(long seed, RetentionLimits retention) {
    ControlPlaneScenario scenario = new ControlPlaneScenario(seed);
    scenario.calls.region.retention(retention);
    Simulator simulator = scenario.calls.simulator;
    try {
      scenario.run();
    } catch (AssertionError e) {
      throw new AssertionError(
          "%s%nat %d ms of seed %d"
              .formatted(e.getMessage(), simulator.nowNanos() / Calls.MILLI, seed),
          e);
    }
    return new Result(simulator.traceHash(), scenario.calls.operations());
  }

  /// Describes what a seed does, so that a few seeds can be chosen to do everything.
  public static Set<String> variants(long seed) {
    return hasLargeCatalogue(seed)
        ? Set.of("large-catalogue")
        : Set.of(
            "one-founder=" + startsWithOneNode(seed),
            "version=" + initialVersion(seed),
            "large-transactions=" + (seed % LARGE_TRANSACTIONS_ONE_IN == LARGE_TRANSACTIONS_SEED),
            "often-split=" + (seed % OFTEN_SPLIT_ONE_IN == 1),
            "other-region=" + (seed % OTHER_REGION_ONE_IN == OTHER_REGION_SEED));
  }

  /// Omits the large catalogue, which has a test with a fixed seed.
  public static Set<String> allVariants() {
    Set<String> all = new TreeSet<>();
    LongStream.range(0, LARGE_CATALOGUE_SEED).forEach(seed -> all.addAll(variants(seed)));
    return all;
  }

  private static boolean startsWithOneNode(long seed) {
    return seed % 2 == 0;
  }

  /// Whether the region starts at an earlier cluster version.
  private static boolean isUpgraded(long seed) {
    return seed % 4 == 1 && !hasLargeCatalogue(seed);
  }

  private static int initialVersion(long seed) {
    return isUpgraded(seed) ? Feature.OLDEST : Feature.NEWEST;
  }

  private static boolean hasLargeCatalogue(long seed) {
    return seed % LARGE_CATALOGUE_ONE_IN == LARGE_CATALOGUE_SEED;
  }

  private void run() {
    ZonedRegion region = calls.region;
    int version = initialVersion(seed);
    region.nodes().forEach(node -> node.runVersion(version));
    FormatsAreGated formats = isUpgraded(seed) ? new FormatsAreGated(region, version) : null;
    if (formats == null && seed % 3 == 0) {
      region.archiveAll(region.archive());
    }
    region.monitoring(DatabaseBuilder.monitoring(Duration.ofDays(35), null));
    new Canaries(region);
    OtherRegion other = new OtherRegion(region, calls);
    region.start();
    for (int i = 0; i < ROUTERS; i++) {
      routers.add(region.join("", version));
    }
    calls.await("all processes serve", region::serves);
    if (hasLargeCatalogue(seed)) {
      new SizeLimits(calls).checkCatalogue(routers.getFirst(), routers.getLast());
      new NothingLeftOver(region).await();
      return;
    }
    if (seed % LARGE_TRANSACTIONS_ONE_IN == LARGE_TRANSACTIONS_SEED) {
      new SizeLimits(calls).checkTransactions();
      new SizeLimits(calls).checkLongNumbers();
      new SizeLimits(calls).checkOldImages();
    }
    region.partitions(1 + random.nextInt(2));
    Witness witness = new Witness(calls);
    witness.create();
    Operator operator = new Operator(calls, witness);
    @Nullable OftenSplitTable oftenSplit =
        seed % OFTEN_SPLIT_ONE_IN == 1 ? new OftenSplitTable(calls) : null;
    Upgrade upgrade = new Upgrade(calls, operator, version);
    ContestedTables tables = new ContestedTables(calls);
    region.injectRepeatedly("router lags", Calls.SECOND, this::delayRouter);
    for (int round = 0; round < ROUNDS; round++) {
      routersLag = true;
      tables.start();
      if (isUpgraded(seed) && round == 0) {
        upgrade.rollOut(routers.getFirst());
        upgrade.upgradeAndRollBack();
        operator.actAmidUpgrade();
      } else if (formats != null) {
        upgrade.upgradeAndFinalize(formats);
        operator.act();
      } else if (round == 0 && startsWithOneNode(seed)) {
        operator.outgrowFounder();
      } else {
        calls.sleep(2 * Calls.SECOND);
        operator.act();
      }
      if (oftenSplit != null) {
        oftenSplit.split(round == 0 ? PAGED_SPLITS : 2);
        oftenSplit.checkBackup();
      }
      routersLag = false;
      tables.stopAndCheck();
    }
    witness.check();
    operator.checkArchive();
    operator.admin.scrub();
    operator.checkAvailability();
    if (seed % OTHER_REGION_ONE_IN == OTHER_REGION_SEED) {
      other.run(operator::act);
    }
    new ExportedTables(calls).check(seed % 3 == 1 ? operator::act : () -> {});
    new BulkPuts(calls).check(seed % 3 == 2 ? operator::act : () -> {});
    new Tenant(calls).run(seed % 3 == 2 ? operator::act : () -> {});
    if (seed % 3 == 0) {
      new ScheduledCopy(calls).check(operator::act);
    }
    assertThat(calls.ok("DescribeUpgrade", "{}").body())
        .as("the version of a new or upgraded region")
        .contains("\"clusterVersion\":" + Feature.NEWEST);
    new NothingLeftOver(region).await();
  }

  /// Pauses a random router, which can delay its write after it has read the catalogue.
  private void delayRouter() {
    ZonedNode router = routers.get(random.nextInt(ROUTERS));
    if (routersLag && router.machine().isUp()) {
      router.machine().pause(random.nextLong(Calls.SECOND));
    }
  }
}

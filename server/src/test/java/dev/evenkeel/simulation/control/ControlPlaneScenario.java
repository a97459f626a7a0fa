package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.simulation.Canaries;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.FormatsAreGated;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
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
    this.calls = new Calls(ZonedRegion.growing(simulator, startsWithOneNode() ? 1 : 3, LOG));
  }

  /// @throws AssertionError if a check fails; the message explains how to reproduce the run
  public static Result run(long seed) {
    ControlPlaneScenario scenario = new ControlPlaneScenario(seed);
    Simulator simulator = scenario.calls.simulator;
    try {
      scenario.run();
    } catch (AssertionError e) {
      throw new AssertionError(
          "%s%nat %d ms; repeat with: make simulate CONTROL_SEED=%d"
              .formatted(e.getMessage(), simulator.nowNanos() / Calls.MILLI, seed),
          e);
    }
    return new Result(simulator.traceHash(), scenario.calls.operations());
  }

  private boolean startsWithOneNode() {
    return seed % 2 == 0;
  }

  /// Whether the region starts at an earlier cluster version.
  private boolean isUpgraded() {
    return seed % 4 == 1 && !hasLargeCatalogue();
  }

  /// Upgrades start alternately at the oldest cluster version and at the previous one.
  private int initialVersion() {
    if (!isUpgraded()) {
      return Feature.NEWEST;
    }
    return seed % 8 == 1 ? Feature.OLDEST : Feature.NEWEST - 1;
  }

  private boolean hasLargeCatalogue() {
    return seed % LARGE_CATALOGUE_ONE_IN == LARGE_CATALOGUE_SEED;
  }

  private void run() {
    ZonedRegion region = calls.region;
    int version = initialVersion();
    region.nodes().forEach(node -> node.runVersion(version));
    FormatsAreGated formats = isUpgraded() ? new FormatsAreGated(region, version) : null;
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
    if (hasLargeCatalogue()) {
      new SizeLimits(calls).checkCatalogue(routers.getFirst(), routers.getLast());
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
      if (isUpgraded() && round == 0) {
        upgrade.rollOut(routers.getFirst());
        upgrade.upgradeAndRollBack();
        operator.actAmidUpgrade();
      } else if (formats != null) {
        upgrade.upgradeAndFinalize(formats);
        operator.act();
      } else if (round == 0 && startsWithOneNode()) {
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
    new Tenant(calls).run(seed % 3 == 2 ? operator::act : () -> {});
    assertThat(calls.ok("DescribeUpgrade", "{}").body())
        .as("the version of a new or upgraded region")
        .contains("\"clusterVersion\":" + Feature.NEWEST);
  }

  /// Pauses a random router, which can delay its write after it has read the catalogue.
  private void delayRouter() {
    ZonedNode router = routers.get(random.nextInt(ROUTERS));
    if (routersLag && router.machine().isUp()) {
      router.machine().pause(random.nextLong(Calls.SECOND));
    }
  }
}

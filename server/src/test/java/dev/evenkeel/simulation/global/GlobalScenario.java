package dev.evenkeel.simulation.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One run of a global table in three regions under faults, fully determined by its seed.
public final class GlobalScenario {
  private static final long DAY_MICROS = 25 * 3_600_000_000L;

  /// What happens to the replicas while clients write.
  enum Plot {
    STEADY,
    ONE_JOINS,
    ONE_LEAVES_AND_RETURNS,
    ONE_IS_LOST,
    ONE_IS_LOST_DURING_A_FILL
  }

  private final Plot plot;
  private final Simulator simulator;
  private final RandomGenerator random;
  private final World world;
  private final VersionHistory history = new VersionHistory();
  private final List<Site> sites = new ArrayList<>();
  private @Nullable Site lost;
  private boolean injectsFaults;

  /// @param events the probes that have fired in any region
  public record Result(long traceHash, Set<String> events) {}

  private GlobalScenario(long seed) {
    this.plot = Plot.values()[Math.floorMod(seed, Plot.values().length)];
    this.simulator = new Simulator(seed);
    this.random = simulator.stream("scenario");
    this.world = new World(simulator);
  }

  /// @throws AssertionError if a check fails; the message explains how to reproduce the run
  public static Result run(long seed) {
    GlobalScenario scenario = new GlobalScenario(seed);
    try {
      scenario.run();
    } catch (AssertionError e) {
      throw new AssertionError(
          "%s%n%s at %d ms; repeat with: make simulate GLOBAL_SEED=%d"
              .formatted(
                  e.getMessage(), scenario.plot, scenario.simulator.nowNanos() / Calls.MILLI, seed),
          e);
    }
    Set<String> events = new TreeSet<>();
    scenario.sites.forEach(
        site -> events.addAll(site.calls.region.telemetry().probes().counts().keySet()));
    return new Result(scenario.simulator.traceHash(), events);
  }

  private void run() {
    for (String name : List.of("east", "west", "north")) {
      boolean isLarge = random.nextInt(3) == 0;
      sites.add(world.start(name, isLarge ? 3 : 1, 1 + random.nextInt(3), isLarge));
    }
    world.pairAll();
    Site first = sites.getFirst();
    first.calls.create(Site.TABLE, "");
    for (int key = 0; key < RegionClient.KEYS + 8; key++) {
      first.put("k" + key, "original-" + key);
    }
    sites.forEach(site -> history.observe(site, site == first ? first.items() : Map.of()));
    first.addReplica(sites.get(1));
    List<RegionClient> clients =
        sites.stream().map(site -> new RegionClient(site, history)).toList();
    world.setUnreliable(true);
    injectsFaults = true;
    injectFault();
    play();
    first.calls.sleep(4 * Calls.SECOND);
    injectsFaults = false;
    world.heal();
    first.calls.sleep(Calls.SECOND);
    assertThat(clients.stream().mapToInt(RegionClient::stop).sum())
        .as("acknowledged writes")
        .isPositive();
    world.setUnreliable(false);
    check(sites.stream().filter(site -> site != lost).toList());
  }

  private void play() {
    Site joiner = sites.getLast();
    Site one = sites.get(random.nextInt(2));
    one.enableExpiry();
    if (plot == Plot.ONE_JOINS || plot == Plot.ONE_IS_LOST_DURING_A_FILL) {
      one.calls.sleep(2 * Calls.SECOND);
    }
    if (plot == Plot.ONE_IS_LOST_DURING_A_FILL) {
      one.startAdding(joiner);
      one.calls.sleep(random.nextLong(2 * Calls.SECOND));
      Site survivor = sites.get(random.nextInt(2));
      // A generation that only the lost region has is lost with it.
      survivor.calls.until(
          "DescribeTable", Site.NAMED, response -> response.body().contains(joiner.name()));
      joiner.calls.ok("DescribeTable", Site.NAMED);
      lose(sites.get(1 - sites.indexOf(survivor)), survivor);
      return;
    }
    one.addReplica(joiner);
    Collections.shuffle(sites, new Random(random.nextLong()));
    if (random.nextBoolean()) {
      sites.getFirst().addIndex();
    }
    one.calls.sleep(2 * Calls.SECOND);
    if (plot == Plot.ONE_LEAVES_AND_RETURNS) {
      sites.getFirst().removeReplica(sites.getLast());
      sites.get(1).addReplica(sites.getLast());
    } else if (plot == Plot.ONE_IS_LOST) {
      lose(sites.getLast(), sites.getFirst());
    }
  }

  /// The lost region continues to run, and to accept writes until it learns of its removal.
  private void lose(Site site, Site survivor) {
    lost = site;
    world.isolate(site);
    survivor.calls.sleep(random.nextLong(2 * Calls.SECOND));
    survivor.removeLost(site);
  }

  private void injectFault() {
    simulator.after(
        random.nextLong(Calls.SECOND),
        "fault",
        () -> {
          if (injectsFaults) {
            injectFault(
                sites.get(random.nextInt(sites.size())), sites.get(random.nextInt(sites.size())));
            injectFault();
          }
        });
  }

  private void injectFault(Site site, Site other) {
    ZonedNode node = site.calls.region.any(random);
    switch (random.nextInt(14)) {
      case 0 -> world.cut(site, other);
      case 1 -> world.cutOneWay(site, other);
      case 2, 3 -> site.jumpClock(random.nextLong(-3_000_000, 3_000_000));
      case 4 -> node.losePower(CrashLoss.ARBITRARY, random.nextLong(Calls.SECOND));
      case 5, 6 -> split(site);
      case 7 -> {
        // The streams drop their records, whether or not they have been sent.
        if (random.nextInt(3) == 0) {
          sites.forEach(each -> each.jumpClock(DAY_MICROS));
        }
      }
      case 8 -> {
        if (node.machine().isUp()) {
          node.machine().pause(random.nextLong(Calls.SECOND));
        }
      }
      default -> {
        world.heal();
        Optional.ofNullable(lost).ifPresent(world::isolate);
      }
    }
  }

  private void split(Site site) {
    site.calls.send(
        site.calls.anyProcess(),
        "SplitPartition",
        "{'TableName':'global','At':'%04x'}".formatted(1 + random.nextInt(0xffff)),
        _ -> {});
  }

  private void check(List<Site> survivors) {
    Site any = survivors.getFirst();
    survivors.forEach(site -> site.calls.await("all processes serve", site.calls.region::serves));
    survivors.forEach(site -> site.calls.awaitActive(Site.TABLE));
    // Requests that are still on their way have a chance to do harm.
    any.calls.sleep(random.nextLong(15 * Calls.SECOND));
    String lostName = lost == null ? "" : lost.name();
    for (Site site : survivors) {
      site.calls.until(
          "Scan",
          "{'TableName':'global','ConsistentRead':true}",
          response -> response.isOk() && !response.body().contains(RegionClient.EXPIRED));
    }
    await("all tombstones are collected", () -> survivors.stream().noneMatch(Site::hasTombstones));
    any.verify();
    List<World.Delivery> sent =
        world.record(
            request -> request.operation().equals("Replicate") && !request.from().equals(lostName));
    assertThat(any.verify().body()).contains("\"findings\":[]");
    assertThat(sent).as("the items that a quiet table sends").isEmpty();
    for (Site site : survivors) {
      assertThat(site.items()).as("the items in %s", site).isEqualTo(history.winners(lostName));
      assertThat(site.hits("global.damage-found")).as("false alarms in %s", site).isZero();
      if (any.describe().body().contains("byValue")) {
        site.calls.until(
            "Scan",
            "{'TableName':'global','IndexName':'byValue'}",
            response -> response.isOk() && Site.items(response).equals(history.winners(lostName)));
      }
    }
  }

  private void await(String what, BooleanSupplier condition) {
    for (int seconds = 0; !condition.getAsBoolean(); seconds++) {
      assertThat(seconds).as("seconds until %s", what).isLessThan(120);
      sites.getFirst().calls.sleep(Calls.SECOND);
    }
  }
}

package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.simulation.campaign.Shrinking;
import dev.evenkeel.simulation.seeds.Simulation;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Runs the simulation for a range of seeds. For a failing seed, reports how to reproduce it and
/// which faults it needs.
public final class Campaign {
  /// Events that must occur within a few hundred seeds; otherwise the simulation's coverage is too
  /// low.
  public static final List<String> RARE_EVENTS =
      List.of(
          "paxos.candidacy-cancelled-by-hearsay",
          "paxos.candidate-lags-behind-a-log",
          "paxos.leadership-transferred",
          "paxos.stalled-leader-resigned",
          "world.disk-lost",
          "world.reconfigured",
          "world.wiped");

  private static final long MILLI = 1_000_000;

  private Campaign() {}

  /// Runs `seeds` consecutive seeds, starting at `first`.
  ///
  /// @return the rare events that occurred
  /// @throws AssertionError for the first seed that fails
  static Set<String> run(long first, int seeds) {
    Set<String> events = new TreeSet<>();
    for (long seed = first; seed < first + seeds; seed++) {
      events.addAll(run(seed, "", Long.MAX_VALUE).events());
    }
    return events;
  }

  /// @param faults the comma-separated kinds of fault that may be injected; empty for all
  /// @param untilMillis no faults are injected after this time
  public static Simulation.Outcome run(long seed, String faults, long untilMillis) {
    World world = new World(seed, kinds(faults), nanos(untilMillis));
    try {
      return new Simulation.Outcome(world.run(), world.coverage);
    } catch (AssertionError | RuntimeException cause) {
      long failedAt = world.timeline.now() / MILLI + 1;
      Shrinking.FaultSchedule failing =
          new Shrinking.FaultSchedule(names(kinds(faults)), Math.min(failedAt, untilMillis));
      throw new AssertionError(report(seed, failing, Campaign::fails), cause);
    }
  }

  private static boolean fails(World world) {
    try {
      world.run();
      return false;
    } catch (AssertionError | RuntimeException e) {
      return true;
    }
  }

  /// Shrinks a failing seed to a minimal set of faults and returns the command that reproduces it.
  static String report(long seed, Shrinking.FaultSchedule failing, Predicate<World> fails) {
    Shrinking.FaultSchedule minimal =
        Shrinking.minimize(
            failing,
            strikes ->
                fails.test(new World(seed, kinds(strikes.names()), nanos(strikes.untilMillis()))));
    return "seed %d; repeat with: make simulate SCENARIO=protocol SEED=%d %s"
        .formatted(seed, seed, minimal.arguments());
  }

  private static long nanos(long millis) {
    return millis == Long.MAX_VALUE ? millis : millis * MILLI;
  }

  private static Set<String> names(Set<FaultKind> kinds) {
    return kinds.stream().map(FaultKind::name).collect(Collectors.toCollection(TreeSet::new));
  }

  /// @param names comma-separated fault names; empty for all
  static Set<FaultKind> kinds(String names) {
    if (names.isEmpty()) {
      return EnumSet.allOf(FaultKind.class);
    }
    Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    for (String name : names.split(",", -1)) {
      if (!name.equals(Shrinking.NONE)) {
        kinds.add(FaultKind.valueOf(name));
      }
    }
    return kinds;
  }
}

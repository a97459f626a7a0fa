package dev.evenkeel.simulation.campaign;

import dev.evenkeel.engine.paxos.world.Campaign;
import dev.evenkeel.engine.wal.LogRandomTest;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.SmallLimits;
import dev.evenkeel.simulation.allfeatures.AllFeaturesScenario;
import dev.evenkeel.simulation.allfeatures.Plan;
import dev.evenkeel.simulation.archive.PreloadScenario;
import dev.evenkeel.simulation.archive.RecoveryScenario;
import dev.evenkeel.simulation.control.ControlPlaneScenario;
import dev.evenkeel.simulation.control.LostQuorum;
import dev.evenkeel.simulation.seeds.Simulation;
import dev.evenkeel.simulation.seeds.Simulation.Goal;
import dev.evenkeel.simulation.seeds.Simulation.Outcome;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// The scenarios of `make simulate`.
public final class Simulations {
  private static final String FAULTS = System.getProperty("simulate.FAULTS", "");
  private static final long UNTIL_MILLIS = Long.getLong("simulate.UNTIL", Long.MAX_VALUE);
  private static final int SPLITS_AMID_MOVES = 6;

  public static final List<Simulation> ALL =
      List.of(
          new Simulation("log", 1, untraced(LogRandomTest::run), Goal.NONE),
          new Simulation(
              "protocol",
              3,
              seed -> Campaign.run(seed, FAULTS, UNTIL_MILLIS),
              Goal.of(Campaign.RARE_EVENTS, 1_000)),
          new Simulation("node", 2, Simulations::node, Goal.of(Coverage.events(), 300)),
          new Simulation("region", 7, Simulations::region, Goal.of(Coverage.regionEvents(), 200)),
          new Simulation("moves", 2, Simulations::moves, Goal.of(Coverage.MOVE_EVENTS, 24)),
          new Simulation(
              "transactions",
              4,
              Simulations::transactions,
              Goal.of(Coverage.TRANSACTION_EVENTS, 200)),
          new Simulation("archive", 4, untraced(Simulations::archive), Goal.NONE),
          new Simulation("recovery", 3, untraced(LostQuorum::run), Goal.NONE),
          new Simulation(
              "control",
              7,
              Simulations::control,
              new Goal(Coverage::controlPlaneEvents, 40, ControlPlaneScenario::variants)),
          new Simulation(
              "features",
              33,
              Simulations::features,
              new Goal(Coverage::allFeaturesEvents, 200, seed -> Plan.of(seed).pairs())));

  private Simulations() {}

  public static Simulation named(String name) {
    return ALL.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown scenario '%s'; choose from %s"
                    .formatted(
                        name,
                        ALL.stream().map(Simulation::name).collect(Collectors.joining(", ")))));
  }

  private static Outcome node(long seed) {
    return probed(telemetry -> RegionCampaign.runNode(seed, faults(""), telemetry).traceHash());
  }

  /// Some seeds have only a fault whose effects are rare among the drawn ones.
  private static Outcome region(long seed) {
    RegionFaults faults =
        faults(seed % 11 == 0 ? "DamagedStores" : seed % 11 == 1 ? "ZonePartitions" : "");
    return probed(telemetry -> RegionCampaign.run(seed, faults, telemetry).traceHash());
  }

  /// Cuts the power of one, two or all zones while replicas move and partitions split.
  private static Outcome moves(long seed) {
    RegionFaults faults = faults("ZonePowerLosses,Moves,Drains");
    return probed(
        telemetry -> ZonedScenario.run(seed, SPLITS_AMID_MOVES, faults, telemetry).traceHash());
  }

  private static Outcome transactions(long seed) {
    return probed(
        telemetry -> RegionCampaign.runTransactions(seed, faults(""), telemetry).traceHash());
  }

  private static void archive(long seed) {
    RecoveryScenario.run(seed);
    RecoveryScenario.runLost(seed);
    PreloadScenario.run(seed);
    PreloadScenario.runAlone(seed);
  }

  private static Outcome control(long seed) {
    ControlPlaneScenario.Result result = ControlPlaneScenario.run(seed, SmallLimits.draw(seed));
    return new Outcome(result.traceHash(), result.operations());
  }

  private static Outcome features(long seed) {
    AllFeaturesScenario.Result result =
        AllFeaturesScenario.run(Plan.of(seed), SmallLimits.draw(seed));
    return new Outcome(result.traceHash(), result.events(), result.exempted());
  }

  /// @param otherwise the faults if the command names none, or an empty string to draw them
  private static RegionFaults faults(String otherwise) {
    return RegionFaults.of(FAULTS.isEmpty() ? otherwise : FAULTS, UNTIL_MILLIS);
  }

  private static Outcome probed(ToLongFunction<Telemetry> run) {
    Telemetry telemetry = new Telemetry();
    return new Outcome(run.applyAsLong(telemetry), telemetry.probes().counts().keySet());
  }

  private static LongFunction<Outcome> untraced(LongConsumer run) {
    return seed -> {
      run.accept(seed);
      return new Outcome(Outcome.NO_TRACE, Set.of());
    };
  }
}

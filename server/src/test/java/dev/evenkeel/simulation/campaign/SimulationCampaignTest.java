package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the simulations with new seeds; `make simulate SEEDS=1000` sets how many.
///
/// To repeat one seed, pass `SEED=7` (single node), `REGION_SEED=7` (multi-node) or
/// `TRANSACTION_SEED=7` (transactions). `FAULTS=Kills,SlowDisk` selects the faults, and
/// `UNTIL=2500` stops injecting them at that virtual millisecond.
@Tag("slow")
@Tag("simulation")
@ExtendWith(Silence.class)
class SimulationCampaignTest {
  /// The default number of runs. A smaller campaign may not draw every fault, so its coverage is
  /// not checked.
  private static final int FULL_RUNS = 300;

  private static final int RUNS = Integer.getInteger("simulation.runs", FULL_RUNS);
  private static final Long SEED = Long.getLong("simulation.seed");

  /// One in this many seeds runs twice and must produce the same trace.
  private static final int TWICE_ONE_IN = 10;

  private static final Long REGION_SEED = Long.getLong("simulation.region.seed");

  private static final Long TRANSACTION_SEED = Long.getLong("simulation.transaction.seed");

  /// A seed of the protocol simulation, which is repeated by [dev.evenkeel.engine.paxos.world]
  /// instead.
  private static final Long PROTOCOL_SEED = Long.getLong("simulation.protocol.seed");

  /// A multi-node run costs as much as several single-node runs.
  private static final int REGION_RUNS = Math.max(1, RUNS / 3);

  private static RegionFaults named() {
    return RegionFaults.of(
        System.getProperty("simulation.faults", ""),
        Long.getLong("simulation.strikes.until", Long.MAX_VALUE));
  }

  @Test
  void moneyIsConservedAndTransactionsAreSerializable() {
    assumeThat(SEED == null && REGION_SEED == null && PROTOCOL_SEED == null).isTrue();
    long first =
        TRANSACTION_SEED != null
            ? TRANSACTION_SEED
            : ThreadLocalRandom.current().nextLong(1L << 40);
    int runs =
        TRANSACTION_SEED != null && System.getProperty("simulation.runs") == null ? 1 : REGION_RUNS;
    for (long seed = first; seed < first + runs; seed++) {
      RegionCampaign.runTransactions(seed, named(), new Telemetry());
    }
    System.out.println("%d runs of transactions from seed %d".formatted(runs, first));
  }

  @Test
  void nothingAcknowledgedIsLostInARegionOfSeveralNodes() {
    assumeThat(SEED == null && TRANSACTION_SEED == null && PROTOCOL_SEED == null).isTrue();
    RegionFaults faults = named();
    long first = REGION_SEED != null ? REGION_SEED : ThreadLocalRandom.current().nextLong(1L << 40);
    int runs =
        REGION_SEED != null && System.getProperty("simulation.runs") == null ? 1 : REGION_RUNS;
    Telemetry telemetry = new Telemetry();
    Pace pace = new Pace();
    for (long seed = first; seed < first + runs; seed++) {
      ZonedScenario.Result result = RegionCampaign.run(seed, faults, telemetry);
      pace.add(result.virtualNanos());
      if (seed % TWICE_ONE_IN == 0) {
        pace.add(result.virtualNanos());
        assertThat(ZonedScenario.run(seed, faults, new Telemetry()))
            .as("seed %d", seed)
            .isEqualTo(result);
      }
    }
    System.out.println(
        "%d runs of a region from seed %d, %s, events: %s"
            .formatted(runs, first, pace, telemetry.probes().counts()));
    if (RUNS >= FULL_RUNS && REGION_SEED == null && faults.areDrawn()) {
      assertThat(telemetry.probes().missing(Coverage.regionEvents()))
          .as("events that never occurred")
          .isEmpty();
    }
  }

  @Test
  void nothingAcknowledgedIsLost() {
    assumeThat(REGION_SEED == null && TRANSACTION_SEED == null && PROTOCOL_SEED == null).isTrue();
    RegionFaults faults = SEED != null ? named() : RegionFaults.DRAWN;
    long first = SEED != null ? SEED : ThreadLocalRandom.current().nextLong(1L << 40);
    int runs = SEED != null && System.getProperty("simulation.runs") == null ? 1 : RUNS;
    Telemetry telemetry = new Telemetry();
    long incarnations = 0;
    Pace pace = new Pace();
    for (long seed = first; seed < first + runs; seed++) {
      Scenario.Result result = RegionCampaign.runNode(seed, faults, telemetry);
      incarnations += result.incarnations();
      pace.add(result.virtualNanos());
      if (seed % TWICE_ONE_IN == 0) {
        pace.add(result.virtualNanos());
        assertThat(Scenario.run(seed, faults, new Telemetry()))
            .as("seed %d", seed)
            .isEqualTo(result);
      }
    }
    System.out.println(
        "%d runs from seed %d, %s, %d lives of the node, events: %s"
            .formatted(runs, first, pace, incarnations, telemetry.probes().counts()));
    if (runs >= FULL_RUNS) {
      assertThat(telemetry.probes().missing(Coverage.events()))
          .as("events that never occurred")
          .isEmpty();
    }
  }
}

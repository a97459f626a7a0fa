package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.FormatsAreGated;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import dev.evenkeel.tools.rollout.Progress;
import dev.evenkeel.tools.rollout.RolloutException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/// Upgrades a region of an earlier version as the manual describes, with a rollback on the way.
final class Upgrade {
  private final Calls calls;
  private final ZonedRegion region;
  private final Operator operator;
  private final RandomGenerator random;
  private final int oldVersion;

  Upgrade(Calls calls, Operator operator, int oldVersion) {
    this.calls = calls;
    this.region = calls.region;
    this.operator = operator;
    this.random = calls.simulator.stream("rollout");
    this.oldVersion = oldVersion;
  }

  /// Runs `evenkeel rollout` through a router. Its process crashes at random, and the operator may
  /// abort it.
  void rollOut(ZonedNode router) {
    int abortsAfter = 1 + random.nextInt(5);
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          @Override
          void replace(ZonedNode node, String version) throws IOException {
            node.runVersion(version.equals(NEW) ? Feature.NEWEST : oldVersion);
            super.replace(node, version);
            if (random.nextInt(4) == 0) {
              throw new Crash();
            }
          }

          @Override
          public void checkRequests() throws RolloutException {
            if (restarts.size() >= abortsAfter) {
              throw RolloutException.rollBack("aborted");
            }
          }
        };
    operator.admin.awaitHealthy();

    assertThat(rollout.plan(router, Duration.ofSeconds(1))).isEmpty();
    Progress end = assertDoesNotThrow(rollout::run);
    assertThat(end.phase() + " " + end.reason())
        .as("%s", rollout.log)
        .isIn("complete ", "rolled back aborted");
    assertThat(region.nodes())
        .filteredOn(node -> !node.zone().isEmpty())
        .allMatch(node -> node.version() == (end.reason().isEmpty() ? Feature.NEWEST : oldVersion));
  }

  /// Upgrades all processes, rolls some of them back, and checks that this blocks finalization.
  void upgradeAndRollBack() {
    shuffled().forEach(process -> restart(process, Feature.NEWEST));
    assertThat(status().body()).contains("\"rollbackPossible\":true");
    List<ZonedNode> processes = shuffled();
    ZonedNode upgraded = processes.removeLast();
    processes
        .subList(0, 1 + random.nextInt(processes.size()))
        .forEach(each -> restart(each, oldVersion));
    operator.admin.awaitHealthy();
    ClientResponse rejection =
        calls.until(
            () -> upgraded,
            "FinalizeUpgrade",
            "{}",
            response -> response.isOk() || response.body().contains("supports only version"));
    assertThat(rejection.isOk()).as("finalized although a process is older").isFalse();
  }

  /// Upgrades the remaining processes and finalizes, while a process may crash at any step.
  void upgradeAndFinalize(FormatsAreGated formats) {
    shuffled().stream()
        .filter(process -> process.version() == oldVersion)
        .forEach(process -> restart(process, Feature.NEWEST));
    ZonedNode victim = calls.anyProcess();
    calls.simulator.after(
        random.nextLong(20 * Calls.MILLI),
        "crash during finalization",
        () -> victim.losePower(CrashLoss.ARBITRARY, random.nextLong(Calls.SECOND)));
    formats.finalizing();
    calls.ok("FinalizeUpgrade", "{}");
    assertThat(region.nodes())
        .filteredOn(node -> !node.zone().isEmpty())
        .as("the data directories after finalization")
        .allSatisfy(node -> assertThat(node.savedCluster().versionMin()).isEqualTo(Feature.NEWEST));
    assertThat(status().body())
        .contains("\"clusterVersion\":" + Feature.NEWEST, "\"rollbackPossible\":false");
  }

  private ClientResponse status() {
    return calls.ok("DescribeUpgrade", "{}");
  }

  private List<ZonedNode> shuffled() {
    List<ZonedNode> processes = new ArrayList<>(region.nodes());
    Collections.shuffle(processes, random);
    return processes;
  }

  private void restart(ZonedNode process, int version) {
    calls.await("all processes serve", region::serves);
    if (!process.zone().isEmpty()) {
      operator.admin.awaitSafeToStop(process);
    }
    int incarnation = process.machine().incarnations();
    process.runVersion(version);
    if (random.nextBoolean()) {
      process.restartGracefully();
    } else {
      process.losePower(CrashLoss.ARBITRARY, 0);
    }
    calls.await(
        "the process restarts",
        () -> process.machine().incarnations() > incarnation && process.serves());
  }
}

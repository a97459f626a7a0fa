package dev.evenkeel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.control.recovery.Recovery;
import dev.evenkeel.control.recovery.Remains;
import dev.evenkeel.control.recovery.Reports;
import dev.evenkeel.control.startup.StartDecision;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.TrustedTimeFile;
import dev.evenkeel.service.archive.FencedArchive;
import dev.evenkeel.service.archive.ScratchStore;
import dev.evenkeel.simulation.control.Calls;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs `evenkeel recover` on the survivors of a stopped region.
public final class SimulatedRecovery {
  private final Calls calls;
  private final ZonedRegion region;
  private final Map<ZonedNode, RegionCopy.Directory> survivors = new LinkedHashMap<>();
  private final List<byte[]> reports = new ArrayList<>();

  private interface Step<T> {
    T run(Environment environment, Reports reports, ItemStore store) throws IOException;
  }

  public SimulatedRecovery(Calls calls, Collection<ZonedNode> nodes) {
    this.calls = calls;
    this.region = calls.region;
    region.nodes().forEach(node -> node.guards().checksFence = true);
    nodes.forEach(node -> survivors.put(node, node.copyDirectory()));
    for (ZonedNode node : nodes) {
      ByteArrayOutputStream report = new ByteArrayOutputStream();
      runOn(
          node,
          (_, own, _) -> {
            own.write(report);
            return true;
          });
      reports.add(report.toByteArray());
    }
  }

  /// Confirms the plan on every survivor. The nodes stay stopped.
  public Recovery.Plan confirm(@Nullable ObjectStore archive) {
    Recovery.Plan shown =
        Objects.requireNonNull(
            runOn(
                    survivors.keySet().iterator().next(),
                    (environment, all, _) ->
                        new Recovery(environment, all, archive, ScratchStore::inMemory).plan())
                .service());
    ClusterIdentity cluster =
        new ClusterIdentity(
            ClusterIdentity.Stage.MEMBER, shown.cluster().toString(), Feature.OLDEST);
    survivors.forEach((node, before) -> {
      SimulatedNode<Recovery.Plan> built =
          runOn(
              node,
              (environment, all, store) -> {
                Recovery.Plan plan =
                    new Recovery(environment, all, archive, ScratchStore::inMemory).build(store);
                NodeFile.create(environment.disk(), region.name(), plan.identity());
                // The command replaces the store and the identity, and leaves this file in place.
                environment
                    .disk()
                    .replace(TrustedTimeFile.NAME, before.disk().readText(TrustedTimeFile.NAME));
                if (archive != null) {
                  FencedArchive.fence(archive, plan.cluster());
                }
                return plan;
              });
      assertThat(built.service())
          .usingRecursiveComparison()
          .ignoringFields("identity")
          .isEqualTo(shown);
      node.putBack(
          new RegionCopy.Directory(
              built.disk().durableCopy(), built.store().copy(), cluster, before.membership()));
    });
    return shown;
  }

  /// Repeats a command until it succeeds. Its machine receives the new files.
  private <T> SimulatedNode<T> runOn(ZonedNode node, Step<T> step) {
    RegionCopy.Directory directory = Objects.requireNonNull(survivors.get(node));
    SimulatedStore old = new SimulatedStore(region.random());
    old.putBack(directory.store());
    for (int attempt = 0; ; attempt++) {
      SimulatedNode<T> machine =
          new SimulatedNode<>(
              calls.simulator,
              calls.simulator.distinct("recover"),
              (environment, store) -> {
                region.setCommandClock((SimulatedClock) environment.clock());
                Remains remains =
                    new Remains(
                        "node " + node.number(),
                        directory.cluster().id(),
                        NodeFile.identity(directory.disk()),
                        StartDecision.isContested(directory.disk()),
                        directory.disk(),
                        old);
                Reports all =
                    new Reports(MemoryItemStore.create(), node.number(), List.of(remains));
                for (byte[] report : reports) {
                  all.add(new ByteArrayInputStream(report));
                }
                return step.run(environment, all, store);
              });
      machine.start();
      calls.await("recover ends", () -> machine.service() != null || machine.startError() != null);
      if (machine.service() != null) {
        return machine;
      }
      if (attempt == 10) {
        throw new AssertionError(
            "recover keeps failing: " + machine.startError(), machine.startError());
      }
      calls.sleep(3 * Calls.SECOND);
    }
  }

  public void startSurvivors() {
    survivors.keySet().forEach(node -> node.resume(false));
    calls.await(
        "the survivors serve", () -> survivors.keySet().stream().allMatch(ZonedNode::serves));
  }

  /// Starts former members with their old disks, and waits until they have stopped for good.
  public void bringBack(Collection<ZonedNode> lost) {
    lost.forEach(node -> node.resume(false));
    calls.await("the former members stop", () -> lost.stream().allMatch(ZonedNode::isStopped));
  }

  /// Starts all other processes with empty disks.
  public void replaceLost() {
    region.nodes().stream()
        .filter(node -> !survivors.containsKey(node))
        .forEach(node -> node.resume(true));
    calls.await("all processes serve", region::serves);
  }
}

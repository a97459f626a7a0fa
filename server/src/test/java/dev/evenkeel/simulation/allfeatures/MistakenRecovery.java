package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.ZonedNode;
import java.util.List;
import java.util.stream.Stream;

/// The operator recovers a node that was only cut off, and then recovers the other nodes as
/// `recovery.md` says. No client reaches the first node.
final class MistakenRecovery {
  private MistakenRecovery() {}

  static void run(Cluster chosen) {
    Deployment all = chosen.deployment;
    Stream.concat(Stream.of(chosen), all.others(chosen).stream())
        .filter(each -> each.storageNodes().size() >= 3)
        .findFirst()
        .ifPresent(cluster -> run(all, cluster));
  }

  private static void run(Deployment all, Cluster cluster) {
    cluster.finishJobs();
    cluster.admin.awaitHealthy();
    ZonedNode cutOff =
        all.any(
            cluster.storageNodes().stream()
                .filter(node ->
                    node.storage() != null && node.storage().replica(SystemPartition.ID) != null)
                .toList());
    NewEpoch epoch = new NewEpoch(cluster);
    cutOff.stop();
    SimulatedRecovery recovery = new SimulatedRecovery(cluster.calls, List.of(cutOff));
    all.note("recovered by mistake: " + recovery.confirm(null).summary());
    all.sleepUpTo(3 * SECOND);
    cluster.tables.values().forEach(CheckedTable::pause);
    recovery.startSurvivors();
    all.sleepUpTo(5 * SECOND);
    List<ZonedNode> others =
        cluster.storageNodes().stream().filter(node -> !node.equals(cutOff)).toList();
    cluster.calls.await(
        "the former members stop", () -> others.stream().allMatch(ZonedNode::isStopped));
    new QuorumLoss(cluster).recover(epoch, others, List.of());
  }
}

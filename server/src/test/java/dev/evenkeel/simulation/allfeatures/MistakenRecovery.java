package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.global.Site;
import java.util.List;
import java.util.stream.Stream;

/// The operator recovers a node that was only cut off, and then undoes that as `recovery.md` says.
/// No client reaches the recovered node, so no write may be lost.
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
    long start = all.now();
    cutOff.stop();
    ClusterId original = ClusterId.parse(cutOff.savedCluster().id());
    SimulatedRecovery recovery = new SimulatedRecovery(cluster.calls, List.of(cutOff));
    all.note("recovered by mistake: " + recovery.confirm(null).summary());
    all.sleepUpTo(3 * SECOND);

    cluster.tables.values().forEach(CheckedTable::pause);
    recovery.startSurvivors();
    all.sleepUpTo(5 * SECOND);
    // The blocked nodes cannot archive their last entries, as in a power failure.
    cluster.notePowerFailure();
    cluster.region.nodes().forEach(ZonedNode::stop);
    boolean needsRepair = cluster.needsRepair();
    if (needsRepair) {
      // The replica is refilled as if it had been put back, which needs a repair in this case.
      all.others(cluster).forEach(other -> ReplicaChanges.noteReceived(other, cluster));
      cluster.global().view.lose();
    }
    Period mistake = all.since(start);
    recovery.undo(original);
    if (needsRepair) {
      cluster.repairFromPeer();
      cluster.abandoned.add(cluster.global());
      cluster.everUsed.remove(cluster.global());
      cluster.use(
          Site.TABLE,
          all.global.replica(all.unique("replica") + " in " + cluster.name(), cluster.clock));
    }
    cluster.tables.values().forEach(CheckedTable::resume);
    cluster.admin.awaitHealthy();
    checkConvergence(cluster, mistake);
  }

  private static void checkConvergence(Cluster cluster, Period mistake) {
    Deployment all = cluster.deployment;
    all.count(Exemption.FAULT_WRITE_ACROSS_UNDO);
    try {
      all.checkConvergence();
    } catch (Guarantee.Violation e) {
      ReplicaView view = cluster.global().view;
      List<String> found = cluster.calls.ok("DescribeReplicas", Site.NAMED).strings("p");
      if (e.guarantee != Guarantee.CONVERGENT
          || found.isEmpty()
          || !found.stream().allMatch(key -> view.hasUnknownWrite(key, mistake))) {
        throw e;
      }
      all.exempt(Exemption.FAULT_WRITE_ACROSS_UNDO, view, mistake);
      cluster.calls.ok(
          "RepairReplicas", "{'TableName':'global','From':'%s'}".formatted(cluster.name()));
      all.checkConvergence();
    }
  }
}

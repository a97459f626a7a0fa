package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.control.recovery.Recovery;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.global.Site;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The procedure of `recovery.md`: two nodes are lost, and return after the recovery.
final class QuorumLoss {

  private final Cluster cluster;
  private final Deployment all;

  QuorumLoss(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
  }

  void run() {
    if (cluster.storageNodes().size() < 3) {
      new NodeChanges(cluster).replace();
    }
    cluster.finishJobs();
    cluster.admin.awaitHealthy();
    List<ZonedNode> nodes = new ArrayList<>(cluster.storageNodes());
    Collections.shuffle(nodes, all.random);
    List<ZonedNode> lost = nodes.subList(0, 2);
    lost.forEach(ZonedNode::stop);
    all.sleepUpTo(2 * SECOND);
    cluster.region.nodes().forEach(ZonedNode::stop);
    long stopped = all.now();
    cluster.tables.values().forEach(CheckedTable::pause);
    all.others(cluster).forEach(other -> ReplicaChanges.noteReceived(other, cluster));
    cluster.global().view.lose();

    SimulatedRecovery recovery =
        new SimulatedRecovery(cluster.calls, nodes.subList(2, nodes.size()));
    Recovery.Plan plan = recovery.confirm(cluster.bucket.decrypted());
    all.note("recovered: " + plan);
    cluster.triggers.expectCopy();
    cluster.destinations.expectCopy();
    cluster.housekeeping.forget();
    recovery.startSurvivors();
    recovery.bringBack(lost.subList(all.random.nextInt(2), 2));
    recovery.replaceLost();
    if (cluster.needsRepair()) {
      // As after putting a region back, the manual keeps clients away and repairs the replica.
      cluster.repairFromPeer();
    }
    cluster.abandoned.addAll(cluster.everUsed);
    cluster.everUsed.clear();
    cluster.use(
        Site.TABLE,
        all.global.replica(all.unique("replica") + " in " + cluster.name(), cluster.clock));
    List.of(Cluster.ORDERS, Cluster.PLAIN).forEach(name -> check(name, plan, stopped));
    cluster.admin.awaitHealthy();
    all.checkConvergence();
  }

  /// The table must have every write that the plan does not list as possibly lost.
  private void check(String name, Recovery.Plan plan, long stopped) {
    @Nullable Long reported = plan.effects().completeMicros().get(name);
    long complete =
        reported == null ? stopped : Math.min(stopped, cluster.completeBefore(reported, name));
    cluster.requireRecent(complete, stopped, name);
    ReplicaView before = cluster.table(name).view;
    Map<String, String> items = cluster.items(name);
    List<Long> partial = plan.effects().partialMillis();
    all.exemptIf(
        !partial.isEmpty(), Exemption.PARTIAL_TRANSACTIONS, before, new Period(complete, stopped));
    partial.forEach(
        millis -> before.allowPartialTransaction(cluster.clock.when(millis * 1_000, all.now())));
    before.checkRestored(items, new Period(complete, stopped), cluster.clock, all.now());
    cluster.use(name, before.fork(items, cluster.clock));
  }
}

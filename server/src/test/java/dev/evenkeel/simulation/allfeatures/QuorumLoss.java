package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.control.recovery.Recovery;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.ZonedNode;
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
    NewEpoch epoch = new NewEpoch(cluster);
    lost.forEach(ZonedNode::stop);
    all.sleepUpTo(2 * SECOND);
    recover(epoch, nodes.subList(2, nodes.size()), lost.subList(all.random.nextInt(2), 2));
  }

  /// Stops the cluster, and forms it again.
  ///
  /// @param returning the nodes that start with their old disks, before those are replaced
  void recover(NewEpoch epoch, List<ZonedNode> survivors, List<ZonedNode> returning) {
    cluster.region.nodes().forEach(ZonedNode::stop);
    long stopped = all.now();
    epoch.abandon();
    all.others(cluster).forEach(other -> ReplicaChanges.noteReceived(other, cluster));

    SimulatedRecovery recovery = new SimulatedRecovery(cluster.calls, survivors);
    Recovery.Plan plan = recovery.confirm(cluster.bucket.decrypted());
    all.note("recovered: " + plan);
    recovery.startSurvivors();
    recovery.bringBack(returning);
    recovery.replaceLost();

    epoch.regionalTables().forEach(name -> check(name, plan, stopped));
    epoch.startRejoining().run();
    cluster.admin.awaitHealthy();
    all.checkConvergence();
  }

  /// The table must have every write that the plan does not list as possibly lost.
  private void check(String name, Recovery.Plan plan, long stopped) {
    @Nullable Long reported = plan.effects().completeMicros().get(name);
    long complete =
        reported == null ? stopped : Math.min(stopped, cluster.completeBefore(reported, name));
    // After a clock step, `complete` can be long before the time that the plan reports.
    long age = reported == null ? 0 : cluster.clock.shownAt(stopped) - reported;
    cluster.requireRecent(Math.max(complete, stopped - age), stopped, name);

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

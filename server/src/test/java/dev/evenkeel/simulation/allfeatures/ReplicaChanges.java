package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.RegionClock;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The procedures for one region's replica of the global table. Each ends with a replica in every
/// region.
final class ReplicaChanges {

  private final Cluster cluster;
  private final Deployment all;
  private final Cluster peer;

  ReplicaChanges(Cluster cluster) {
    this(
        cluster,
        cluster.deployment.any(
            cluster.deployment.others(cluster).stream()
                .filter(ReplicaChanges::hasReplica)
                .toList()));
  }

  ReplicaChanges(Cluster cluster, Cluster peer) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.peer = peer;
  }

  private static boolean hasReplica(Cluster cluster) {
    return cluster.tables.containsKey(Site.TABLE);
  }

  /// Stops the region for a while. The clients of the others continue.
  void failOver() {
    cluster.region.nodes().forEach(ZonedNode::stop);
    all.sleepUpTo(10 * SECOND);
    cluster.calls.startRegion();
    all.sleepUpTo(3 * SECOND);
  }

  void remove() {
    if (all.random.nextBoolean()) {
      leave(cluster, peer);
    } else {
      disassociate();
    }
    add();
  }

  /// Turns the replica into a regional table, and deletes that.
  private void disassociate() {
    ReplicaView view = cluster.global().view;
    cluster.forget(Site.TABLE);
    long start = all.now();
    cluster.calls.ok(
        "UpdateTable", "{'TableName':'global','DisassociationProtectionEnabled':false}");
    cluster.calls.until(
        "UpdateTable",
        "{'TableName':'global','ReplicaUpdates':[{'Disassociate':{'RegionName':'%s','DisassociationMode':'WAIT_FOR_REPLICATION'}}]}"
            .formatted(cluster.name()),
        response -> response.isOk() || cluster.site.replicas().isEmpty());
    peer.site.awaitReplicas(cluster.site, false);
    cluster.site.awaitReplicas(peer.site, false);
    view.checkCopy(cluster.items(Site.TABLE), all.since(start));
    cluster.calls.delete(Site.TABLE);
  }

  private static void leave(Cluster leaving, Cluster staying) {
    leaving.global().retire();
    staying.site.removeReplica(leaving.site);
    leaving.forget(Site.TABLE);
  }

  void add() {
    long start = all.now();
    peer.site.addReplica(cluster.site);
    useFilled(start);
  }

  private void useFilled(long start) {
    ReplicaView view =
        all.global.replica(all.unique("replica") + " in " + cluster.name(), cluster.clock);
    view.claimsAllBefore(start, all.now());
    cluster.use(Site.TABLE, view).enableRecovery();
  }

  /// Removes the region while it is cut off, perhaps in the middle of its planned removal.
  void lose() {
    if (all.random.nextBoolean()) {
      cluster.global().retire();
      // The response would come only when the removal has ended.
      cluster.calls.send(cluster.calls.anyProcess(), "DeleteTable", Site.NAMED, _ -> {});
      all.sleepUpTo(SECOND / 3);
    }
    Runnable reconnect = all.world.isolate(cluster.site);
    all.sleepUpTo(4 * SECOND);
    boolean wasMember = peer.site.replicas().contains(cluster.name());
    if (wasMember) {
      removeLost();
    }
    reconnect.run();
    discardOldReplica(cluster);
    add();
  }

  /// Accepts the loss that the survivors show.
  void removeLost() {
    all.others(cluster).stream()
        .filter(ReplicaChanges::hasReplica)
        .forEach(each -> noteReceived(each, cluster));
    cluster.global().view.lose();
    peer.site.removeLost(cluster.site);
  }

  /// Tells the checker up to when one region says that it has another's writes.
  static void noteReceived(Cluster receiver, Cluster sender) {
    long start = receiver.deployment.now();
    Matcher shown =
        Pattern.compile("\"region\":\"" + sender.name() + "\"[^}]*\"receivedUpTo\":\"([^\"]+)\"")
            .matcher(receiver.definite("DescribeReplicas", Site.NAMED).body());
    if (shown.find()) {
      receiver
          .global()
          .view
          .claimsReceived(
              sender.global().view,
              RegionClock.micros(shown.group(1)),
              receiver.deployment.since(start));
    }
  }

  /// A removed region that returns can read its old replica, unless that had finished leaving.
  private void discardOldReplica(Cluster returned) {
    all.eventually(() -> {
      ClientResponse table = returned.definite("DescribeTable", Site.NAMED);
      Guarantee.JOBS_END.require(
          !table.isOk()
              || (isRemoved(returned)
                  && Calls.member(table, "TableStatus").equals("ACTIVE")
                  && returned.definite("Scan", Site.NAMED).isOk()),
          "the old replica in",
          returned.name(),
          "stays",
          Calls.member(table, "TableStatus"));
    });
    returned.forget(Site.TABLE);
    returned.calls.delete(Site.TABLE);
  }

  private static boolean isRemoved(Cluster cluster) {
    return Calls.member(cluster.definite("DescribeReplicas", Site.NAMED), "status")
        .equals("REMOVED");
  }

  /// Loses another region while this one is being filled.
  void loseDuringFill() {
    leave(cluster, peer);
    long start = all.now();
    peer.site.startAdding(cluster.site);
    for (Cluster each : all.others(peer)) {
      // A change that only the lost region knows is lost with it.
      each.calls.until(
          "DescribeTable",
          Site.NAMED,
          response -> Calls.members(response, "RegionName").size() >= all.clusters.size() - 1);
    }
    all.sleepUpTo(SECOND / 2);
    Runnable reconnect = all.world.isolate(peer.site);
    if (all.clusters.size() > 2) {
      new ReplicaChanges(peer).removeLost();
    } else if (isLeftIncomplete()) {
      reconnect.run();
      peer.site.awaitReplicas(cluster.site, false);
      discardOldReplica(cluster);
      add();
      return;
    }
    cluster.calls.awaitActive(Site.TABLE);
    useFilled(start);
    peer.global().view.lose();
    reconnect.run();
    discardOldReplica(peer);
    new ReplicaChanges(peer).add();
  }

  private boolean isLeftIncomplete() {
    cluster.calls.until(
        "RemoveLostReplicas",
        "{'TableName':'global','Regions':['%s']}".formatted(peer.name()),
        response -> response.isOk() || isRemoved(cluster) || cluster.site.replicas().isEmpty());
    all.sleep(3 * SECOND);
    all.eventually(() ->
        Guarantee.DURABLE.require(
            cluster.definite("Scan", Site.NAMED).isOk(),
            "the last copy in",
            cluster.name(),
            "is gone"));
    return isRemoved(cluster);
  }

  /// Rotates the keys of a pairing, and repairs a table that needs no repair.
  void pairAndRepair() {
    cluster.site.pairWith(peer.site);
    cluster.verifyReplicas();
    cluster.change(
        Site.TABLE, "RepairReplicas", "{'TableName':'global','From':'%s'}".formatted(peer.name()));
  }
}

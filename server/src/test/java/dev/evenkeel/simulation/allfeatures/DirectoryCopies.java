package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.simulation.RegionCopy;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import java.util.List;
import java.util.Map;

/// Copies the directories of a stopped cluster, and starts a clone on them or puts them back.
final class DirectoryCopies {

  private final Cluster cluster;
  private final Deployment all;
  private final RegionCopy copy;

  /// When the copy was made.
  private final Period copied;

  DirectoryCopies(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    cluster.finishJobs();
    long start = all.now();
    cluster.calls.stopRegion();
    this.copy = new RegionCopy(cluster.region);
    this.copied = all.since(start);
  }

  /// The checker does not know the clone's writes, so it rejects any that reach another cluster.
  void runClone() {
    if (all.random.nextBoolean()) {
      cluster.calls.startRegion();
      all.sleepUpTo(2 * SECOND);
    }
    Cluster clone =
        new Cluster(
            all, cluster.region.namesake(), Cluster.ArchiveBucket.create(all.simulator), false);
    copy.startIn(clone.region);
    cluster.settings.checkIn(clone);
    for (String name : List.of(Cluster.ORDERS, Cluster.PLAIN)) {
      cluster.table(name).view.checkRestored(clone.items(name), copied, clone.clock, all.now());
    }
    for (String table : cluster.tables.keySet()) {
      for (String key : Site.items(clone.definite("Scan", Calls.named(table))).keySet()) {
        String item = Items.key(key);
        boolean deletes = all.random.nextBoolean();
        clone.site.once(
            deletes ? "DeleteItem" : "PutItem",
            "{'TableName':'%s','%s':%s}".formatted(table, deletes ? "Key" : "Item", item));
      }
    }
    all.sleepUpTo(3 * SECOND);
    cluster.tables.keySet().forEach(table -> clone.site.once("DeleteTable", Calls.named(table)));
    all.sleepUpTo(3 * SECOND);
    cluster.calls.startRegion();
    all.sleepUpTo(2 * SECOND);
    clone.region.nodes().forEach(ZonedNode::stop);
    clone.triggers.requireSilence();
    clone.destinations.requireSilence();
  }

  /// The operator gives up the region's writes since the copy, except those that another region
  /// has.
  void putBack() {
    cluster.calls.startRegion();
    all.sleep(2 * SECOND + all.random.nextLong(8 * SECOND));
    cluster.calls.stopRegion();
    cluster.tables.values().forEach(CheckedTable::pause);
    all.others(cluster).forEach(other -> ReplicaChanges.noteReceived(other, cluster));
    cluster.global().view.lose();
    ReplicaView global = cluster.global().view;
    all.exemptIf(
        global.allowRepeatedTransactions(copied),
        Exemption.FAULT_REPEATED_TRANSACTION,
        global,
        copied);
    all.note("putting back " + copied);
    cluster.triggers.expectCopy();
    cluster.destinations.expectCopy();
    cluster.housekeeping.forget();
    copy.startIn(cluster.region);

    if (cluster.needsRepair()) {
      // The manual keeps clients away in this case. The repair is rejected until the refill has
      // ended.
      cluster.repairFromPeer();
    }
    cluster.abandoned.addAll(cluster.everUsed);
    cluster.everUsed.clear();
    cluster.use(
        Site.TABLE,
        all.global.replica(all.unique("replica") + " in " + cluster.name(), cluster.clock));
    for (String name : List.of(Cluster.ORDERS, Cluster.PLAIN)) {
      ReplicaView before = cluster.table(name).view;
      Map<String, String> items = cluster.items(name);
      before.checkRestored(items, copied, cluster.clock, all.now());
      cluster.use(name, before.forkPutBack(items, copied, all.now()));
    }
    all.sleepUpTo(5 * SECOND);
    all.checkConvergence();
  }
}

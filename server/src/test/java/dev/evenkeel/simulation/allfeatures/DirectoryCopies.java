package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.simulation.RegionCopy;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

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
    copy.forkIn(clone.calls, ForkNotice.Way.CLONE);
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
    runOn();
    NewEpoch epoch = new NewEpoch(cluster);
    cluster.calls.stopRegion();
    all.others(cluster).forEach(other -> ReplicaChanges.noteReceived(other, cluster));
    epoch.abandon();
    fork(epoch);
    epoch.startRejoining().run();
    all.sleepUpTo(5 * SECOND);
    all.checkConvergence();
  }

  /// Puts back every region, so that no replica of the global table is up to date. The operator
  /// keeps that of the given cluster.
  static void putBackAll(Cluster chosen) {
    Deployment all = chosen.deployment;
    Map<DirectoryCopies, NewEpoch> epochs = new LinkedHashMap<>();
    List<DirectoryCopies> copies = new ArrayList<>();
    for (Cluster cluster : Stream.concat(Stream.of(chosen), all.others(chosen).stream()).toList()) {
      copies.add(new DirectoryCopies(cluster));
      copies.getLast().runOn();
    }
    copies.forEach(each -> epochs.put(each, new NewEpoch(each.cluster)));
    copies.forEach(each -> each.cluster.calls.stopRegion());
    epochs.values().forEach(NewEpoch::abandon);
    epochs.forEach(DirectoryCopies::fork);
    List<String> regions = Objects.requireNonNull(epochs.remove(copies.getFirst())).promote();
    Deque<Runnable> rest = new ArrayDeque<>();
    epochs.forEach((other, epoch) -> {
      if (regions.contains(other.cluster.name())) {
        rest.addFirst(epoch.startRejoining());
      } else {
        // The region was unreachable at the moment of the promotion.
        other.cluster.forget(Site.TABLE);
        other.cluster.calls.delete(Site.TABLE);
        rest.addLast(new ReplicaChanges(other.cluster, chosen)::add);
      }
    });
    rest.forEach(Runnable::run);
    all.clusters.forEach(Cluster::noteInterruption);
    all.checkConvergence();
  }

  /// Makes the history that is abandoned later.
  private void runOn() {
    cluster.calls.startRegion();
    all.sleep(2 * SECOND + all.random.nextLong(8 * SECOND));
  }

  private void fork(NewEpoch epoch) {
    all.note("putting back " + cluster.name() + " from " + copied);
    copy.forkIn(cluster.calls, ForkNotice.Way.PUT_BACK);
    for (String name : epoch.regionalTables()) {
      ReplicaView before = cluster.table(name).view;
      Map<String, String> items = cluster.items(name);
      before.checkRestored(items, copied, cluster.clock, all.now());
      cluster.use(name, before.forkPutBack(items, copied, all.now()));
    }
  }
}

package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The steps that a recovery and a copy that is put back have in common.
final class NewEpoch {
  private final Cluster cluster;
  private final Deployment all;
  private final AbandonedConsumer consumer;

  /// Call while the cluster still serves.
  NewEpoch(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.consumer = new AbandonedConsumer(all.any(cluster.tables.values()));
  }

  /// Call once the cluster has stopped. Its global replica counts as lost from now on.
  void abandon() {
    cluster.tables.values().forEach(CheckedTable::pause);
    cluster.global().view.lose();
    cluster.triggers.expectCopy();
    cluster.destinations.expectCopy();
    cluster.housekeeping.forget();
    cluster.abandoned.addAll(cluster.everUsed);
    cluster.everUsed.clear();
  }

  /// Returns the names of the regional tables.
  List<String> regionalTables() {
    return cluster.tables.keySet().stream().filter(name -> !name.equals(Site.TABLE)).toList();
  }

  /// Checks that nothing continues as before, and returns the items of the outdated replica.
  Map<String, String> checkOutdated() {
    consumer.check();
    ClientResponse write =
        cluster.calls.until(
            "DeleteItem",
            "{'TableName':'global','Key':%s}".formatted(Items.key("x")),
            response -> response.isOk() || response.body().contains("replicas rejoin"));
    Guarantee.CONVERGENT.require(!write.isOk(), "an outdated replica takes a write");
    return cluster.items(Site.TABLE);
  }

  /// Follows `evenkeel replicas rejoin`. The new replica must have each item that is not saved.
  ///
  /// @return waits for the new replica, and starts its clients
  Runnable startRejoining() {
    Map<String, String> kept = new TreeMap<>(checkOutdated());
    String token = "";
    do {
      ClientResponse page =
          cluster.calls.ok(
              "ListUnsentWrites", "{'TableName':'global','NextToken':'%s'}".formatted(token));
      Responses.objects(page.json().get("items")).forEach(key -> kept.remove(Items.text(key, "p")));
      token = Calls.member(page, "nextToken");
    } while (!token.isEmpty());
    long start = all.now();
    Runnable fill = cluster.site.startRejoining();
    return () -> {
      fill.run();
      ReplicaView view = newView();
      view.claimsAllBefore(start, all.now());
      view.claims(kept, all.now());
      cluster.use(Site.TABLE, view).enableRecovery();
    };
  }

  /// Follows `evenkeel replicas promote`, which must keep all items of the replica.
  ///
  /// @return the regions that remain
  List<String> promote() {
    Map<String, String> items = checkOutdated();
    List<String> regions = cluster.site.promote();
    ReplicaView view = newView();
    view.claims(items, all.now());
    cluster.use(Site.TABLE, view);
    return regions;
  }

  private ReplicaView newView() {
    return all.global.replica(all.unique("replica") + " in " + cluster.name(), cluster.clock);
  }
}

package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.guarantees.Write;
import dev.evenkeel.service.scrub.ScrubOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.global.Site;
import java.time.Duration;
import java.util.List;

/// Fixed requests to the global table of two regions, followed by the checks of the all-features
/// simulation.
///
/// Under the random clients of a [Plan], a bug breaks different guarantees with different seeds, or
/// none. A script has no such clients, so its seed varies only the timing and the configuration.
public final class Script {
  private static final long DAY_SECONDS = 86_400;
  private static final long YEAR_SECONDS = 365 * DAY_SECONDS;

  private final Deployment all;
  private final Cluster east;
  private final Cluster west;

  /// A write that the checker knows, and the members of its request.
  private record Put(Write write, String members) {}

  public Script(long seed) {
    this.all = new Deployment(new Plan(seed, 2, false, List.of()), RetentionLimits.DEFAULT);
    this.east = start("east");
    this.west = start("west");
    all.world.pairAll();
    Schema.of(all.variant(Site.TABLE)).create(east.calls, Site.TABLE);
    east.site.addReplica(west.site);
    for (Cluster cluster : all.clusters) {
      CheckedTable table =
          new CheckedTable(cluster, Site.TABLE, all.global.replica(cluster.name(), cluster.clock));
      cluster.tables.put(table.name, table);
      table.enableRecovery();
      table.awaitSettled();
    }
    // The check of a stream ignores the first seconds.
    all.sleep(6 * SECOND);
  }

  private Cluster start(String name) {
    ZonedRegion region = ZonedRegion.growing(name, all.simulator, 1, all.logOptions);
    Cluster cluster = new Cluster(all, region, Cluster.ArchiveBucket.create(all.simulator), true);
    // Scrub would report some bugs before the checker does, so it has no scheduled cycles.
    region.scrubOptions(new ScrubOptions(Duration.ZERO, 64L << 20, ScrubOptions.POLL_INTERVAL));
    cluster.calls.startRegion();
    all.clusters.add(cluster);
    return cluster;
  }

  /// Sends a write whose condition fails.
  public void failCondition() {
    write(east, YEAR_SECONDS);
    Put put = put(east, "a", YEAR_SECONDS);
    ClientResponse response =
        east.site.once(
            "PutItem", "{" + put.members + ",'ConditionExpression':'attribute_not_exists(v)'}");
    assertThat(response.isConditionFailed()).as("%s", response).isTrue();
    put.write.reject();
    east.global().checkItems();
  }

  /// Restores the table after a transaction whose response was lost. The client then cannot demand
  /// its writes, but only that a copy has all or none of them.
  public void restoreAfterTransaction() {
    // These keys are in one item collection, and so in one partition.
    Put first = put(east, "a", YEAR_SECONDS);
    Put second = put(east, "e", YEAR_SECONDS);
    Write.transaction(first.write, second.write);
    east.calls.ok(
        "TransactWriteItems",
        "{'TransactItems':[{'Put':{%s}},{'Put':{%s}}]}".formatted(first.members, second.members));
    first.write.abandon(all.now());
    second.write.abandon(all.now());
    long start = all.now();
    east.calls.ok(
        "RestoreTableToPointInTime",
        "{'SourceTableName':'global','TargetTableName':'restored','UseLatestRestorableTime':true}");
    assertThat(east.awaitCreated("restored")).isTrue();
    east.global().view.checkTransactions(east.items("restored"), all.since(start));
  }

  /// Writes an item in both regions while they are cut off from each other.
  public void writeConcurrently() {
    Runnable reconnect = all.world.isolate(west.site);
    Put inEast = put(east, "a", YEAR_SECONDS);
    Put inWest = put(west, "a", YEAR_SECONDS);
    send(east, inEast);
    send(west, inWest);
    reconnect.run();
    all.checkConvergence();
  }

  /// Replaces an item, which changes its keys in the indexes, with one that expires.
  public void replaceAndExpire() {
    write(east, YEAR_SECONDS);
    write(east, YEAR_SECONDS);
    east.global().checkIndexes();
    east.global().checkStream();
    write(east, -DAY_SECONDS);
    // The checker allows for the clocks' tolerance before it demands the deletion.
    all.sleep(6 * SECOND);
    all.checkConvergence();
  }

  private void write(Cluster cluster, long lifeSeconds) {
    send(cluster, put(cluster, "a", lifeSeconds));
  }

  private Put put(Cluster cluster, String key, long lifeSeconds) {
    String value = all.unique(cluster.name());
    long expires = cluster.seconds() + lifeSeconds;
    Write write = cluster.global().view.write(key, value, all.now());
    write.expireAt(expires * 1_000_000);
    String item = Items.object(all.items.create(key, value, expires, 0));
    return new Put(write, "'TableName':'%s','Item':%s".formatted(Site.TABLE, item));
  }

  private void send(Cluster cluster, Put put) {
    cluster.calls.ok("PutItem", "{" + put.members + "}");
    put.write.acknowledge(all.now());
  }
}

package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.control.Calls;
import java.time.Duration;

/// Sets all clocks of a cluster 40 days ahead, while it runs and at a start. Each time, its
/// operator deletes whatever the cluster lists as expired. No item, stream record, token, backup or
/// history may go.
final class WrongClocks {
  private static final long ERROR_MICROS = Duration.ofDays(40).toNanos() / 1_000;

  private final Cluster cluster;
  private final Deployment all;
  private final Calls calls;
  private final String table;

  WrongClocks(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
    this.table = all.unique("expiring");
  }

  void run() {
    // A day that passes meanwhile would expire everything rightly.
    all.awaitCalm();

    cluster.housekeeping.protect();
    calls.create(
        table, ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}");
    calls.ok(
        "UpdateTimeToLive",
        "{'TableName':'%s','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'t'}}"
            .formatted(table));
    String transaction =
        """
        {'ClientRequestToken':'%s','TransactItems':[{'Update':{'TableName':'%s','Key':{'p':{'S':'a'}},
         'UpdateExpression':'SET t = :t ADD n :one',
         'ExpressionAttributeValues':{':one':{'N':'1'},':t':{'N':'%d'}}}}]}
        """
            .formatted(table, table, cluster.seconds() + 3_600);
    calls.ok("TransactWriteItems", transaction);
    // The ledger records the end of a transaction after its response.
    all.sleep(SECOND);

    survive(all.missetClock(cluster, ERROR_MICROS), transaction);
    all.noteArchiveDelay(cluster);
    survive(all.startFarAhead(cluster, ERROR_MICROS), transaction);
    calls.delete(table);
  }

  private void survive(Runnable correction, String transaction) {
    all.sleep(15 * SECOND);
    cluster.housekeeping.prune();
    correction.run();
    all.sleep(2 * SECOND);

    Guarantee.KEPT.require(calls.scan(table).contains("a"), "an item has expired early");
    String arn = Calls.member(calls.ok("DescribeTable", Calls.named(table)), "LatestStreamArn");
    Guarantee.DERIVED.require(
        calls.readStream(arn).stream().anyMatch(page -> page.body().contains("INSERT")),
        "a stream record has expired early");
    calls.ok("TransactWriteItems", transaction);
    String item =
        calls
            .ok(
                "GetItem",
                "{'TableName':'%s','Key':{'p':{'S':'a'}},'ConsistentRead':true}".formatted(table))
            .body();
    Guarantee.AUTHENTIC.require(
        item.contains("\"n\":{\"N\":\"1\"}"), "a token has expired early:", item);
    cluster.housekeeping.check();
  }
}

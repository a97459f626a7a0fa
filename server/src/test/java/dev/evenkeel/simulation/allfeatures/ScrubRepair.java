package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static java.util.Objects.requireNonNull;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Removes an item from some replicas beneath the log, and follows `scrub.md` to get it back.
final class ScrubRepair {

  private static final String OPEN = "\"state\":\"open\"";

  private final Cluster cluster;
  private final Deployment all;
  private final Calls calls;
  private final String table;

  ScrubRepair(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
    this.table = all.unique("damaged");
  }

  void run() {
    // With a spare node, healing could replace the one right replica.
    if (cluster.storageNodes().size() != 3) {
      cluster.admin.scrub();
      return;
    }
    calls.create(table);
    calls.ok("PutItem", "{'TableName':'%s','Item':{'p':{'S':'k'}}}".formatted(table));
    all.awaitCalm();
    cluster.admin.awaitHealthy();
    cluster.admin.scrub();
    List<ZonedNode> nodes = cluster.storageNodes();
    int wrong = all.random.nextInt(4) == 0 ? 1 : 2;
    cluster.region.expectFindings();
    long group =
        Long.parseLong(Calls.member(calls.ok("ListPartitions", Calls.named(table)), "partition"));
    nodes.subList(0, wrong).forEach(node -> damage(node, group));
    if (wrong > 1) {
      repair(nodes.getLast());
    }
    cluster.admin.scrub();
    Guarantee.DURABLE.require(calls.scan(table).contains("k"), "scrub has lost the item of", table);
    calls.delete(table);
  }

  private void repair(ZonedNode right) {
    all.eventually(() -> Guarantee.HONEST.require(scrub().contains(OPEN), "scrub finds nothing"));
    if (all.random.nextBoolean()) {
      cluster.split(table);
      all.sleep(5 * SECOND);
    }
    cluster.bucket.store().isUnreachable = all.random.nextBoolean();
    Matcher finding = Pattern.compile(OPEN + ",\"partition\":(\\d+)").matcher(scrub());
    cluster.bucket.store().isUnreachable = false;
    Guarantee.HONEST.require(finding.find(), "a finding has ended without a repair");
    run(
        "RepairPartition",
        "{'Partition':'%s','From':'%d'}".formatted(finding.group(1), right.number()));
  }

  private String scrub() {
    return run("StartScrub", Calls.named(table));
  }

  private String run(String operation, String body) {
    calls.ok(operation, body);
    return calls
        .until(
            "DescribeScrub",
            "{}",
            status -> status.body().matches(".*\"request\":\\{[^}]*\"running\":false.*"))
        .body();
  }

  private static void damage(ZonedNode node, long group) {
    long table = requireNonNull(requireNonNull(node.storage()).replica(group)).partition().table();
    ItemStore store = node.machine().store();
    try (Batch batch = store.batch()) {
      batch.delete(StoredKeys.item(table, new AttributeValue.S("k"), null));
      store.write(batch);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

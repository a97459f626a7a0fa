package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.InterruptedRollout;
import java.util.List;

/// The procedures of `clusters.md` and `upgrades.md`.
final class NodeChanges {

  private final Cluster cluster;
  private final Deployment all;
  private final Calls calls;

  NodeChanges(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
  }

  private boolean hasThreeZones() {
    return cluster.storageNodes().stream().map(ZonedNode::zone).distinct().count() == 3;
  }

  void restartAll() {
    for (ZonedNode node : cluster.region.nodes()) {
      calls.await("all processes serve", cluster.region::serves);
      if (hasThreeZones() && !node.zone().isEmpty()) {
        cluster.admin.awaitSafeToStop(node);
      }
      node.stopGracefully();
      calls.await("the process exits", () -> !node.machine().isUp());
      node.resume(false);
    }
    calls.await("all processes serve", cluster.region::serves);
  }

  /// Silences an alarm for the duration of a rollout.
  void rollOut() {
    String silence = "{'Alarm':'UnderReplicated','Seconds':%d}";
    calls.ok("SilenceAlarm", silence.formatted(7 * 86_400));
    long start = all.now() - RegionRestore.LAG_MAX;
    InterruptedRollout rollout = new InterruptedRollout(calls, all.random);
    String result = rollout.runToEnd();
    all.note("rollout: " + result);
    // A smaller cluster would be unavailable, so it rejects a rollout.
    if (hasThreeZones()
        && all.exemptIf(
            !rollout.hasEndedAsAsked(),
            Exemption.UNFINISHED_ROLLOUT,
            cluster.name(),
            all.since(start))) {
      Guarantee.JOBS_END.require(
          all.hadTroubleSince(start) || cluster.hadTroubleSince(start),
          "a rollout has failed:",
          result);
    }
    calls.await("all processes serve", cluster.region::serves);
    if (cluster.definite("SilenceAlarm", silence.formatted(0)).isOk()) {
      all.eventually(() ->
          Guarantee.DELETED.require(
              calls.ok("ListAlarms", "{}").body().contains("\"silences\":[]"),
              "a silence has not ended"));
    }
  }

  /// Upgrades and finalizes, perhaps after a rollback.
  void upgrade() {
    List<Integer> versions = List.of(Feature.NEWEST, Feature.NEWEST - 1, Feature.NEWEST);
    for (int version : all.random.nextBoolean() ? versions : versions.subList(0, 1)) {
      cluster.region.nodes().forEach(node -> node.runVersion(version));
      restartAll();
    }
    calls.ok("FinalizeUpgrade", "{}");
  }

  /// Gives one zone a second node, or each zone. Then takes nodes away for a short or a long time.
  void beAbsent() {
    if (cluster.storageNodes().size() == 3) {
      (all.random.nextBoolean() ? List.of("a") : List.of("a", "b", "c"))
          .forEach(cluster.region::join);
      calls.await("the new nodes serve", cluster.region::serves);
    }
    for (int round = 0; round < 3 && hasThreeZones(); round++) {
      String zone = all.any(cluster.storageNodes()).zone();
      List<ZonedNode> absent =
          cluster.storageNodes().stream()
              .filter(node -> node.zone().equals(zone))
              .limit(all.random.nextInt(1, 3))
              .toList();
      // Otherwise a node fails again before it has its places back.
      if (all.random.nextBoolean()) {
        cluster.admin.awaitHealthy();
      }
      absent.forEach(ZonedNode::stop);
      all.sleep(all.any(List.of(1, 3, 12)) * SECOND);
      absent.forEach(node -> node.resume(false));
      calls.await("all processes serve", cluster.region::serves);
    }
    cluster.admin.awaitHealthy();
  }

  /// Drains each node of a zone for a while, so that replicas move back and forth.
  void drain() {
    if (cluster.storageNodes().size() == 3) {
      cluster.region.join("a");
      calls.await("the new node serves", cluster.region::serves);
    }
    for (ZonedNode node : cluster.storageNodes()) {
      if (hasThreeZones() && node.zone().equals("a")) {
        cluster.admin.moveAround(node, Cluster.ORDERS);
      }
    }
  }

  /// Replaces a node or its disk. A single node gets two more instead.
  void replace() {
    if (!hasThreeZones()) {
      List.of("b", "c").forEach(cluster.region::join);
    } else if (all.random.nextBoolean()) {
      cluster.admin.replace(cluster.admin.anyNode());
    } else {
      cluster.admin.awaitHealthy();
      lose(cluster.admin.anyNode());
    }
    calls.await("all processes serve", cluster.region::serves);
    cluster.admin.awaitHealthy();
  }

  private void lose(ZonedNode node) {
    if (all.random.nextBoolean()) {
      node.loseDisk();
      return;
    }
    cluster.region.remove(node);
    calls.until(
        "DecommissionNode",
        "{'Node':%d,'Lost':true}".formatted(node.number()),
        response -> response.isOk() || response.body().contains("has no node"));
    cluster.region.join(node.zone());
  }
}

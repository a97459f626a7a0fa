package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;

/// Changes the cluster settings, and checks from a client's view that every process applies them.
///
/// The stored values stay for the later steps. A recovery, a clone and a copy that is put back must
/// keep them, and a restored region must only name them.
final class SettingChanges {
  /// The `slow-request` of every simulated process.
  private static final long OWN_SLOW_MILLIS = 100;

  private final Cluster cluster;

  /// The stored `slow-request`, or 0 if there is none.
  private long slowMillis;

  /// When `slow-request` was last changed.
  long changedAt;

  SettingChanges(Cluster cluster) {
    this.cluster = cluster;
  }

  void run() {
    Deployment all = cluster.deployment;

    set("scrub-interval", all.any(List.of("0", "20s", "1h")));
    set("leader-zones", all.any(cluster.storageNodes()).zone());
    set("tables-max", "1");
    changeSlowRequest(Math.max(slowMillis, OWN_SLOW_MILLIS) + all.random.nextLong(1, 1_000));
    cluster.region.nodes().forEach(this::checkTableQuota);
    restart(all.any(cluster.region.nodes()));
    reset("tables-max");
    for (String name : List.of("scrub-interval", "leader-zones")) {
      if (all.random.nextBoolean()) {
        reset(name);
      }
    }

    changeSlowRequest(all.random.nextInt(3) == 0 ? 0 : slowMillis + 1);
  }

  /// Waits until every process has the value. All settings are in one record, so each process then
  /// has the earlier changes too.
  private void changeSlowRequest(long millis) {
    if (millis == 0) {
      reset("slow-request");
    } else {
      set("slow-request", millis + "ms");
    }
    slowMillis = millis;
    changedAt = cluster.deployment.now();
    for (ZonedNode process : cluster.region.nodes()) {
      cluster.deployment.eventually(() -> checkSlowRequest(process, this));
    }
  }

  /// A process must have the stored values from its first response on.
  private void restart(ZonedNode process) {
    if (cluster.deployment.random.nextBoolean()) {
      process.stopGracefully();
    } else {
      process.stop();
    }
    cluster.calls.await("the process exits", () -> !process.machine().isUp());
    cluster.deployment.sleepUpTo(SECOND);
    process.resume(false);
    checkSlowRequest(process, this);
    checkTableQuota(process);
  }

  private void checkTableQuota(ZonedNode process) {
    ClientResponse response =
        cluster.calls.until(
            () -> process,
            "CreateTable",
            Calls.creation("over-quota", ""),
            each -> each.isOk() || (!each.error().isEmpty() && !each.isServerError()));
    Guarantee.DURABLE.require(
        response.body().contains("limit of 1 tables"), "tables-max on", process.number(), response);
  }

  /// Checks that every process of a cluster has the values that were stored in this one.
  void checkIn(Cluster other) {
    other.region.nodes().forEach(process -> other.settings.checkSlowRequest(process, this));
  }

  /// Checks the summary of a restore that includes every change.
  void checkNamedIn(String summary) {
    Guarantee.HONEST.require(
        slowMillis == 0
            ? !summary.contains("slow-request=")
            : summary.contains("slow-request=" + slowMillis + "ms"),
        "slow-request was",
        slowMillis,
        summary);
  }

  private void checkSlowRequest(ZonedNode process, SettingChanges source) {
    long expected = source.slowMillis == 0 ? OWN_SLOW_MILLIS : source.slowMillis;
    long actual =
        cluster
            .calls
            .until(() -> process, "DescribeSlowRequests", "{'Local':true}", ClientResponse::isOk)
            .integer("thresholdMillis");
    Guarantee.DURABLE.require(
        actual == expected, "slow-request on", process.number(), "is", actual, "and not", expected);
  }

  private void set(String name, String value) {
    cluster.deployment.note(name + "=" + value);
    cluster.calls.ok("SetSetting", "{'Name':'%s','Value':'%s'}".formatted(name, value));
  }

  private void reset(String name) {
    cluster.deployment.note("resetting " + name);
    cluster.calls.ok("ResetSetting", "{'Name':'%s'}".formatted(name));
  }
}

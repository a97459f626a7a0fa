package dev.evenkeel.control.fleet;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.control.health.VerdictService;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Grants permission to stop to one storage node at a time. Thread-safe, and all methods block.
///
/// A health verdict alone is not enough, because two nodes can both be safe to stop until one of
/// them has stopped. A permit lasts until its node has started again, or until it expires. It is
/// stored in the system item `stop-permit`, which earlier releases ignore.
final class StopPermits {
  private static final Codec<Permit> CODEC =
      new Codec<>(
          permit ->
              new ItemFields()
                  .put("node", permit.node)
                  .put("identity", permit.identity)
                  .put("starts", permit.startCount)
                  .put("granted", permit.grantedMillis)
                  .put("millis", permit.millis),
          item ->
              new Permit(
                  (int) item.number("node"),
                  item.number("identity"),
                  item.number("starts"),
                  item.number("granted"),
                  item.number("millis")));

  /// @param identity with the start count, names the process that may stop; 0 if it was not
  ///   connected
  /// @param millis the duration
  private record Permit(int node, long identity, long startCount, long grantedMillis, long millis) {
    static final Permit NONE = new Permit(0, 0, 0, 0, 0);
  }

  private final SystemRecord<Permit> record;
  private final RegionView region;
  private final VerdictService verdicts;

  StopPermits(SystemTable items, RegionView region, VerdictService verdicts) {
    this.record = new SystemRecord<>(items, "stop-permit", CODEC);
    this.region = region;
    this.verdicts = verdicts;
  }

  /// Returns the task that makes this node's groups wait for the holder of the permit. It reads the
  /// permit only while a node is missing.
  BackgroundTask task() {
    return BackgroundTask.every(
        "stop-permit",
        Duration.ofMillis(500),
        () -> {
          StorageNode self = region.localNodes().first();
          if (region.connected().stream()
                  .filter(each ->
                      isStorageNode(NodeIdentity.node(each))
                          && (each == self.self() || self.isReachable(each)))
                  .count()
              < region.zones().places().size()) {
            readPermit();
          }
        });
  }

  private void readPermit() {
    try {
      Permit held = record.getOrElse(Permit.NONE);
      region.absences().onPermit(held.node, remaining(held));
    } catch (ApiException _) {
      // The catalogue may be electing a leader, because its last one has just stopped.
    }
  }

  private Duration remaining(Permit held) {
    // A permit from the future also expires, so that a corrected clock does not block all stops.
    long age = Math.abs(region.peers().agreedTime().wallMillis() - held.grantedMillis);
    return Duration.ofMillis(hasRestarted(held) ? 0 : Math.max(0, held.millis - age));
  }

  /// Returns why the node would not get a permit now, or null if it would.
  @Nullable String check(int node) {
    @Nullable String reason = reasonNeeded(node);
    try {
      return reason != null || !isStorageNode(node)
          ? reason
          : conflict(record.getOrElse(Permit.NONE), node);
    } catch (ApiException e) {
      return unavailable(e);
    }
  }

  /// Grants or renews the node's permit. Returns null on success, and otherwise the reason.
  @Nullable String acquire(int node, Duration duration) {
    // Without a quorum, this fails sooner than the read below, and with a better reason.
    @Nullable String reason = check(node);
    try {
      while (reason == null && isStorageNode(node)) {
        // The verdict must be computed after the last permit has ended, and before the next begins.
        @Nullable Stored<Permit> seen = record.read();
        reason = seen == null ? null : conflict(seen.value(), node);
        reason = reason == null ? reasonNeeded(node) : reason;
        if (reason == null && record.replace(seen, permit(node, duration)) != null) {
          break;
        }
      }
      return reason;
    } catch (ApiException e) {
      return unavailable(e);
    }
  }

  /// Ends the node's permit, if it has one.
  void release(int node) {
    record.update(Permit.NONE, permit -> permit.node == node ? Permit.NONE : permit);
  }

  private static String unavailable(ApiException cause) {
    return "the permission to stop cannot be read or stored: " + cause.getMessage();
  }

  private @Nullable String reasonNeeded(int node) {
    HealthVerdict verdict = verdicts.fresh();
    return verdict.state() == HealthVerdict.State.UNKNOWN
        ? verdict.problems().getFirst().message()
        : verdict.indispensable().get(node);
  }

  private @Nullable String conflict(Permit held, int node) {
    if (held.node == node
        || remaining(held).isZero()
        || region.zones().published().removed().contains(held.node)) {
      return null;
    }
    return "node "
        + held.node
        + " has permission to stop until it has restarted, or until "
        + Instant.ofEpochSecond((held.grantedMillis + held.millis) / 1_000);
  }

  private boolean hasRestarted(Permit held) {
    Permit now = permit(held.node, Duration.ZERO);
    return held.identity != 0
        && now.identity != 0
        && (now.identity != held.identity || now.startCount > held.startCount);
  }

  /// Returns a permit for the node's current process.
  private Permit permit(int node, Duration duration) {
    long identity =
        region.connected().stream()
            .filter(each -> NodeIdentity.node(each) == node)
            .findAny()
            .orElse(0L);
    long starts = region.localNodes().messenger().startCount(identity);
    return new Permit(
        node,
        starts < 0 ? 0 : identity,
        starts,
        region.peers().agreedTime().wallMillis(),
        duration.toMillis());
  }

  private boolean isStorageNode(int node) {
    return region.zones().places().containsKey(node);
  }
}

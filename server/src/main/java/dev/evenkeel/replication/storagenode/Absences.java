package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides how long the groups wait for a failed node. Thread-safe.
///
/// Most failed nodes return within minutes, but copying their items can take hours. A log replica
/// therefore restores the vote at once, and the copy waits. Each process counts on its own
/// monotonic clock, so a wrong wall clock cannot postpone a rebuild.
public final class Absences {
  private final ReplicaContext node;
  private final Zones zones;
  private final FailureDetector detector;
  private final Supplier<Duration> rebuildAfter;

  /// When each absence began. A node that keeps failing before it has its places back must not
  /// restart its wait.
  private final Map<Long, Long> since = new ConcurrentHashMap<>();

  private volatile @Nullable Permit permit;

  /// The absent nodes whose wait was over at the last poll. Accessed only by the ticker.
  private Set<Long> overdue = Set.of();

  private record Permit(int node, long untilNanos) {}

  /// The wait for one node.
  ///
  /// @param isRestart whether the node has permission to stop
  public record Wait(boolean isRestart, Duration elapsed, Duration remaining) {}

  /// What a log replica should be.
  ///
  /// @param reasonToCopy why the partition is copied to it, for the log; empty if it waits
  record Review(Member member, String reasonToCopy) {}

  Absences(
      ReplicaContext node, Zones zones, FailureDetector detector, Supplier<Duration> rebuildAfter) {
    this.node = node;
    this.zones = zones;
    this.detector = detector;
    this.rebuildAfter = rebuildAfter;
  }

  /// Records that a node may stay stopped for this much longer. It replaces any earlier permit.
  public void onPermit(int number, Duration remaining) {
    permit = new Permit(number, now() + remaining.toNanos());
  }

  /// Returns whether a wait has ended since the last call.
  boolean poll() {
    Set<Long> before = overdue;
    overdue = new HashSet<>(since.keySet());
    overdue.removeIf(member -> waitFor(member).isPresent());
    return !before.containsAll(overdue);
  }

  /// Returns the wait for a member that is missing, or nothing if its items are needed now.
  public Optional<Wait> waitFor(long member) {
    long now = now();
    Duration elapsed =
        Duration.ofNanos(now - since.computeIfAbsent(member, _ -> detector.lastAlive(member, now)));
    @Nullable Permit held = permit;
    Duration permitted =
        Duration.ofNanos(
            held != null && held.node == NodeIdentity.node(member) ? held.untilNanos - now : 0);
    Duration remaining = Collections.max(List.of(rebuildAfter.get().minus(elapsed), permitted));
    return mayReturn(member) && remaining.isPositive()
        ? Optional.of(new Wait(permitted.isPositive(), elapsed, remaining))
        : Optional.empty();
  }

  /// False if the node has lost its disk, or the operator has drained or decommissioned it.
  private boolean mayReturn(long member) {
    return !detector.isReplaced(member) && !zones.isLeaving(member) && !zones.of(member).isEmpty();
  }

  /// Returns the log replica that replaces a failed member. If that was a stand-in, its successor
  /// stands in for the same node.
  Review successor(StorageReplica replica, Member failed, long spare, long now) {
    Member.StandIn standIn =
        Objects.requireNonNullElse(failed.standIn(), new Member.StandIn(failed.node(), true));
    return review(replica, new Member(spare, Member.Kind.LOG, standIn), now);
  }

  /// Returns what a stand-in should be now. One that stops waiting remains a stand-in while it
  /// copies, because a late return is still cheaper than the rest of the copy.
  Review review(StorageReplica replica, Member member, long now) {
    Member.StandIn standIn = Objects.requireNonNull(member.standIn());
    long absent = standIn.absent();
    if (!mayReturn(absent)) {
      return new Review(
          new Member(member.node(), Member.Kind.LOG),
          name(absent)
              + (detector.isReplaced(absent)
                  ? " has lost its data"
                  : " was drained or decommissioned"));
    }
    String reason =
        standIn.waits()
            ? reasonToStopWaiting(replica, absent, now)
            : "the node that was copying it in place of " + name(absent) + " has failed";
    return new Review(
        new Member(member.node(), Member.Kind.LOG, new Member.StandIn(absent, reason.isEmpty())),
        reason);
  }

  /// Returns an empty string if the group can wait for the absent member.
  private String reasonToStopWaiting(StorageReplica replica, long absent, long now) {
    long stores =
        replica.configuration().members().stream()
            .filter(
                each -> each.kind() == Member.Kind.STORAGE && !detector.hasFailed(each.node(), now))
            .count();
    if (stores <= 1) {
      return "it has only one storage replica left";
    }
    // A group splits only while all its members are storage replicas (R9). A hot partition would
    // otherwise throttle its clients for the rest of the wait.
    if (replica.isSplitRequested()) {
      return "it must split while " + name(absent) + " is away";
    }
    return waitFor(absent).isPresent()
        ? ""
        : name(absent) + " has not returned within rebuild-after";
  }

  /// Whether a member is a stand-in that must keep waiting for a node that is still absent.
  boolean keepsWaiting(StorageReplica replica, Member member, long now) {
    return member.standIn() instanceof Member.StandIn(long absent, _)
        && !node.support().isHeld(absent, now)
        && member.waits()
        && review(replica, member, now).member().waits();
  }

  static String name(long member) {
    return "node " + NodeIdentity.node(member);
  }

  /// Ends the absences of the stable nodes for which no log replica stands in.
  void forgetReturned(Collection<StorageReplica> replicas) {
    if (!since.isEmpty()) {
      Set<Long> returned = new HashSet<>(detector.stable());
      replicas.forEach(each -> each.configuration().absent().forEach(returned::remove));
      since.keySet().removeAll(returned);
    }
  }

  private long now() {
    return node.environment().clock().monotonicNanos();
  }
}

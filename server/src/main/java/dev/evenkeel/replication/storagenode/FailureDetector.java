package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.replica.ReplicaContext;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/// Classifies peers as failed or stable based on their heartbeats. Failed nodes are replaced in
/// their groups, and stable nodes are candidates for new replicas.
final class FailureDetector {
  /// The warm-up time as a multiple of the failure timeout: 20 seconds by default.
  private static final int WARM_FACTOR = 5;

  private final ReplicaContext node;
  private final long failedAfterNanos;

  /// When each node was last known to be alive. Thread-safe.
  private final Map<Long, Long> alive = new ConcurrentHashMap<>();

  /// The latest report from each node. Thread-safe.
  private final Map<Long, NodeReport> reports = new ConcurrentHashMap<>();

  /// Since when each node has been continuously reachable. Changed only by the ticker.
  private final Map<Long, Long> reachableSince = new ConcurrentHashMap<>();

  /// Since when each node has been continuously connected. Changed only by the ticker.
  private final Map<Long, Long> connectedSince = new ConcurrentHashMap<>();

  /// Accessed only by the ticker.
  private boolean hasLostPeer;

  private volatile Set<Long> failed = Set.of();
  private volatile SortedSet<Long> stable = new TreeSet<>();

  /// @param failedAfter a node that is silent for this long has failed. A node is stable once it
  ///   has been reachable for twice as long, so that a flapping node receives no replicas
  FailureDetector(ReplicaContext node, Duration failedAfter) {
    this.node = node;
    this.failedAfterNanos = failedAfter.toNanos();
  }

  /// Updates the sets of failed and stable nodes.
  ///
  /// @return whether the failed, connected or stable nodes have changed since the last poll
  boolean poll(long now) {
    Set<Long> connected = node.messenger().connected();
    Set<Long> reachable = new TreeSet<>(connected);
    reachable.removeIf(peer -> !node.support().isHeld(peer, now));
    reachable.forEach(peer -> {
      alive.put(peer, now);
      reachableSince.putIfAbsent(peer, now);
    });
    hasLostPeer |= reachableSince.keySet().retainAll(reachable);
    SortedSet<Long> stableNow = new TreeSet<>(reachable);
    stableNow.removeIf(peer -> now - reachableSince.getOrDefault(peer, now) < 2 * failedAfterNanos);
    Set<Long> failedNow = new TreeSet<>(alive.keySet());
    failedNow.removeIf(each -> !hasFailed(each, now));
    boolean hasChanged =
        !failedNow.equals(failed)
            || !connected.equals(connectedSince.keySet())
            || !stableNow.equals(stable);
    failed = failedNow;
    stable = stableNow;
    connectedSince.keySet().retainAll(connected);
    connected.forEach(peer -> connectedSince.putIfAbsent(peer, now));
    return hasChanged;
  }

  /// Records a peer's report.
  void onHeartbeat(long peer, NodeReport report) {
    reports.put(peer, report);
  }

  /// Returns a peer's latest report. Thread-safe.
  NodeReport report(long peer) {
    return reports.getOrDefault(peer, NodeReport.EMPTY);
  }

  /// Starts the failure timeout for a member that has never been seen.
  void expect(long member, long now) {
    alive.putIfAbsent(member, now);
  }

  /// Whether a node has been silent for too long or has been replaced by another incarnation.
  boolean hasFailed(long member, long now) {
    if (member == node.self()) {
      return false;
    }
    return isReplaced(member) || now - lastAlive(member, now) > failedAfterNanos;
  }

  /// Whether a node counts as failed although it has been connected for the whole failure timeout.
  boolean isLate(long member, long now) {
    return hasFailed(member, now)
        && now - connectedSince.getOrDefault(member, now) > failedAfterNanos;
  }

  /// Whether the node's number has returned with another identity, so its data is lost.
  boolean isReplaced(long member) {
    return node.messenger().connected().stream()
        .anyMatch(peer -> peer != member && NodeIdentity.node(peer) == NodeIdentity.node(member));
  }

  /// Returns when a node was last reachable, or first expected. Thread-safe.
  long lastAlive(long member, long now) {
    return alive.computeIfAbsent(member, _ -> now);
  }

  /// Whether a node that was reachable is not any more, once for each such change.
  boolean takeLoss() {
    boolean taken = hasLostPeer;
    hasLostPeer = false;
    return taken;
  }

  /// Returns the failed nodes as of the last poll. Thread-safe.
  Set<Long> failed() {
    return failed;
  }

  /// Whether a peer has been reachable for long enough to have compiled its code and filled its
  /// caches as a follower. Thread-safe.
  boolean isWarm(long peer, long now) {
    return now - reachableSince.getOrDefault(peer, now) >= WARM_FACTOR * failedAfterNanos;
  }

  /// Returns the stable nodes as of the last poll. Thread-safe.
  SortedSet<Long> stable() {
    return stable;
  }
}

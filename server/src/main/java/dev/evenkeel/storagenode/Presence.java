package dev.evenkeel.storagenode;

import dev.evenkeel.message.About;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.rpc.NodeIdentity;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Classifies peers as failed or stable based on their heartbeats. Failed nodes are replaced in
/// their groups, and stable nodes are candidates for new replicas.
final class Presence {
  private final NodeParts node;
  private final long failedAfterNanos;

  /// When each node was last known to be alive. Thread-safe.
  private final Map<Long, Long> alive = new ConcurrentHashMap<>();

  /// The latest report from each node. Thread-safe.
  private final Map<Long, About> said = new ConcurrentHashMap<>();

  /// Since when each node has been continuously reachable. Accessed only by the ticker.
  private final Map<Long, Long> heardSince = new ConcurrentHashMap<>();

  /// The nodes that were connected at the last poll. Accessed only by the ticker.
  private Set<Long> seen = Set.of();

  private volatile Set<Long> failed = Set.of();
  private volatile SortedSet<Long> steady = new TreeSet<>();

  /// @param failedAfter a node that is silent for this long has failed. A node is stable once it
  ///     has been reachable for twice as long, so that a flapping node receives no replicas
  Presence(NodeParts node, Duration failedAfter) {
    this.node = node;
    this.failedAfterNanos = failedAfter.toNanos();
  }

  /// Updates the sets of failed and stable nodes.
  ///
  /// @return whether the failed, connected or stable nodes have changed since the last poll
  boolean look(long now) {
    Set<Long> connected = node.messenger().connected();
    Set<Long> heard = new TreeSet<>(connected);
    heard.removeIf(peer -> !node.support().isHeld(peer, now));
    heard.forEach(peer -> {
      alive.put(peer, now);
      heardSince.putIfAbsent(peer, now);
    });
    heardSince.keySet().retainAll(heard);
    SortedSet<Long> steadyNow = new TreeSet<>(heard);
    steadyNow.removeIf(peer -> now - heardSince.getOrDefault(peer, now) < 2 * failedAfterNanos);
    Set<Long> failedNow = new TreeSet<>(alive.keySet());
    failedNow.removeIf(each -> !hasFailed(each, now));
    boolean isNews =
        !failedNow.equals(failed) || !connected.equals(seen) || !steadyNow.equals(steady);
    failed = failedNow;
    steady = steadyNow;
    seen = connected;
    return isNews;
  }

  /// Records a peer's report.
  void heard(long peer, About about) {
    said.put(peer, about);
  }

  /// Returns a peer's latest report. Thread-safe.
  About about(long peer) {
    return said.getOrDefault(peer, About.NOTHING);
  }

  /// See [Peers#allKnownSupport]. Thread-safe.
  boolean allKnownSupport(Predicate<About> feature) {
    return said.values().stream().allMatch(feature);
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
    boolean replaced =
        node.messenger().connected().stream()
            .anyMatch(
                peer -> peer != member && NodeIdentity.node(peer) == NodeIdentity.node(member));
    long seenAlive = alive.computeIfAbsent(member, _ -> now);
    return replaced || now - seenAlive > failedAfterNanos;
  }

  /// Returns the failed nodes as of the last poll. Thread-safe.
  Set<Long> failed() {
    return failed;
  }

  /// Returns the stable nodes as of the last poll. Thread-safe.
  SortedSet<Long> steady() {
    return steady;
  }
}

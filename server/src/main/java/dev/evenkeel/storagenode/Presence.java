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

/// Which of the other nodes are there, as far as this one hears: those that have failed lose their
/// places in groups, and those that are steady may be given one.
final class Presence {
  private final NodeParts node;
  private final long failedAfterNanos;

  /// When a node was last known to be alive. Any thread.
  private final Map<Long, Long> alive = new ConcurrentHashMap<>();

  /// What a node said of itself last. Any thread.
  private final Map<Long, About> said = new ConcurrentHashMap<>();

  /// Since when a node is heard without a gap. The ticker's.
  private final Map<Long, Long> heardSince = new ConcurrentHashMap<>();

  /// Nodes that were connected at the last look. The ticker's.
  private Set<Long> seen = Set.of();

  private volatile Set<Long> failed = Set.of();
  private volatile SortedSet<Long> steady = new TreeSet<>();

  /// @param failedAfter a node that is silent for so long has failed; one that was heard for twice
  ///   as long is steady, so that one that comes and goes gets no places to lose again
  Presence(NodeParts node, Duration failedAfter) {
    this.node = node;
    this.failedAfterNanos = failedAfter.toNanos();
  }

  /// Takes in who is there now.
  ///
  /// @return whether a node has failed, come, or become steady since the last time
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

  /// A node says that of itself.
  void heard(long peer, About about) {
    said.put(peer, about);
  }

  /// What that node said of itself last. Any thread.
  About about(long peer) {
    return said.getOrDefault(peer, About.NOTHING);
  }

  /// See [Peers#allKnownSupport]. Any thread.
  boolean allKnownSupport(Predicate<About> feature) {
    return said.values().stream().allMatch(feature);
  }

  /// One that was never heard counts as alive from here on, and may fail then.
  void expect(long member, long now) {
    alive.putIfAbsent(member, now);
  }

  /// Whether a node is silent for too long, or another incarnation has taken its place.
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

  /// Nodes that have failed, as of the last look. Any thread.
  Set<Long> failed() {
    return failed;
  }

  /// Nodes that have been there for a while, as of the last look. Any thread.
  SortedSet<Long> steady() {
    return steady;
  }
}

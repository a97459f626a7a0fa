package dev.evenkeel.simulation.model;

import dev.evenkeel.simulation.model.AbstractAction.HoldLease;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The epoch-based support between nodes, and the leader leases that depend on it.
final class Supports {
  private final Map<Pair, Grant> grants = new HashMap<>();

  /// Maps each node to the nodes it currently supports. Kept separately because it is read far more
  /// often than it changes.
  private final Map<Long, List<Long>> active = new HashMap<>();

  /// The support epoch in which each node last adopted each ballot.
  private final Map<Adoption, Long> stamps = new HashMap<>();

  /// The leases by leader.
  private final Map<Long, Held> leases = new HashMap<>();

  /// Restarted nodes that are still waiting for their earlier support to expire.
  private final Set<Long> waiting = new HashSet<>();

  /// The epochs of support that was active when a node crashed. It remains binding until the node's
  /// waiting period ends.
  private final Map<Pair, Set<Long>> former = new HashMap<>();

  /// The newest of its own ballots that each node has given up in a transfer.
  private final Map<Long, AbstractBallot> released = new HashMap<>();

  private record Pair(long node, long to) {}

  private record Adoption(AbstractBallot ballot, long node) {}

  private record Grant(long epoch, boolean isActive) {
    static final Grant NONE = new Grant(0, false);
  }

  /// @param counted the nodes whose support the lease counts
  private record Held(AbstractBallot ballot, Set<Long> counted) {}

  private Grant grant(long node, long to) {
    return grants.getOrDefault(new Pair(node, to), Grant.NONE);
  }

  boolean isActive(long node, long to) {
    return active(node).contains(to);
  }

  /// Returns the nodes that the node currently supports.
  List<Long> active(long node) {
    return active.getOrDefault(node, List.of());
  }

  /// Returns the latest epoch in which the node supported the other node, or 0 if it never has.
  long epoch(long node, long to) {
    return grant(node, to).epoch();
  }

  void grant(long node, long to, long epoch) {
    grants.put(new Pair(node, to), new Grant(epoch, true));
    if (!isActive(node, to)) {
      List<Long> more = new ArrayList<>(active(node));
      more.add(to);
      active.put(node, List.copyOf(more));
    }
  }

  void lapse(long node, long to) {
    grants.put(new Pair(node, to), new Grant(epoch(node, to), false));
    active.put(node, active(node).stream().filter(each -> each != to).toList());
  }

  void restart(long node) {
    waiting.add(node);
    active.remove(node);
    grants.replaceAll((pair, grant) -> {
      if (pair.node() != node || !grant.isActive()) {
        return grant;
      }
      former.computeIfAbsent(pair, _ -> new HashSet<>()).add(grant.epoch());
      return new Grant(grant.epoch(), false);
    });
  }

  void waitedOut(long node) {
    waiting.remove(node);
    former.keySet().removeIf(pair -> pair.node() == node);
  }

  boolean isWaiting(long node) {
    return waiting.contains(node);
  }

  /// Whether any lease depends on support that the node granted in a previous incarnation.
  boolean isFormerCounted(long node) {
    return leases.values().stream()
        .anyMatch(held -> held.counted().contains(node) && isFormer(held.ballot(), node));
  }

  private boolean isFormer(AbstractBallot ballot, long node) {
    long epoch = stamps.getOrDefault(new Adoption(ballot, node), 0L);
    return former.getOrDefault(new Pair(node, ballot.node()), Set.of()).contains(epoch);
  }

  /// Records that the node adopted the ballot in the given epoch. A late message from an earlier
  /// epoch does not release it.
  void stamp(AbstractBallot ballot, long node, long epoch) {
    if (epoch != 0) {
      stamps.merge(new Adoption(ballot, node), epoch, Math::max);
    }
  }

  /// Whether the node still supports the ballot's leader in the epoch in which it adopted the
  /// ballot. A leader always supports itself.
  boolean counts(AbstractBallot ballot, long node) {
    long leader = ballot.node();
    return node == leader
        || (isActive(node, leader)
            && stamps.getOrDefault(new Adoption(ballot, node), 0L) == epoch(node, leader))
        || isFormer(ballot, node);
  }

  void hold(AbstractBallot ballot, Set<Long> counted) {
    leases.put(ballot.node(), new Held(ballot, counted));
  }

  void release(long leader) {
    leases.remove(leader);
  }

  boolean holds(AbstractBallot ballot) {
    Held held = leases.get(ballot.node());
    return held != null && held.ballot().equals(ballot);
  }

  @Nullable HoldLease lease(long node) {
    Held held = leases.get(node);
    return held == null ? null : new HoldLease(held.ballot(), held.counted());
  }

  boolean isHolder(long node) {
    return leases.containsKey(node);
  }

  boolean isHeldByAnother(long node) {
    return leases.keySet().stream().anyMatch(holder -> holder != node);
  }

  /// Whether the lease of `to` counts the support of `node`.
  boolean isCounted(long node, long to) {
    Held held = leases.get(to);
    return held != null && held.counted().contains(node);
  }

  void giveUp(AbstractBallot ballot) {
    released.merge(ballot.node(), ballot, (a, b) -> a.isBelow(b) ? b : a);
  }

  private boolean isGivenUp(AbstractBallot ballot) {
    AbstractBallot newest = released.get(ballot.node());
    return newest != null && !newest.isBelow(ballot);
  }

  /// Whether the node is prevented from adopting the ballot, either by its own lease or by still
  /// supporting the owner of its latest promise in the epoch that it reported.
  boolean blocks(long node, AbstractBallot promised, AbstractBallot ballot) {
    long owner = promised.node();
    if (promised.equals(AbstractBallot.NONE) || owner == ballot.node()) {
      return false;
    }
    return isHolder(node)
        || (isWaiting(node) && owner != node && !isGivenUp(promised))
        || (owner != node && counts(promised, node) && !isGivenUp(promised));
  }
}

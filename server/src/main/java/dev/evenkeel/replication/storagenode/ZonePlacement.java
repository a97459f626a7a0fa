package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Places each replica of a group in a different zone where possible, so that a zone failure costs
/// a group only one member.
///
/// @param zones the zone of each node
public record ZonePlacement(Zones zones) {
  /// The target number of members per group, if there are enough nodes.
  private static final int MEMBERS = 3;

  /// The replacement of a member by another node.
  ///
  /// @param from the member to replace, or 0 to add a member
  public record Move(long from, long to) {}

  /// Chooses the node that replaces a failed member: preferably one in the same zone, then one in a
  /// zone without a member, then any. Each group breaks ties differently, so that the groups of a
  /// lost node or zone spread evenly over the remaining nodes.
  ///
  /// @param nodes the candidates
  /// @param declined the node that last declined to open a replica, which loses ties; 0 for none
  public Optional<Long> spare(
      long group, Configuration configuration, long failed, Collection<Long> nodes, long declined) {
    String home = zones.of(failed);
    List<String> taken =
        configuration.members().stream()
            .filter(member -> member.node() != failed)
            .map(member -> zones.of(member.node()))
            .toList();
    long best = 0;
    int lowestPenalty = Integer.MAX_VALUE;
    for (long peer : nodes) {
      String zone = zones.of(peer);
      if (zone.isEmpty() || configuration.contains(peer)) {
        continue;
      }
      // Each penalty outweighs all later ones combined.
      int penalty =
          (zones.isLeaving(peer) ? 8 : 0)
              + (zone.equals(home) ? 0 : 4)
              + (taken.contains(zone) ? 2 : 0)
              + (peer == declined ? 1 : 0);
      if (penalty < lowestPenalty
          || (penalty == lowestPenalty && rank(group, peer) < rank(group, best))) {
        best = peer;
        lowestPenalty = penalty;
      }
    }
    return lowestPenalty == Integer.MAX_VALUE ? Optional.empty() : Optional.of(best);
  }

  /// Whether one of the nodes stands in for a missing member, or could replace it.
  public boolean canReplace(Configuration configuration, Member member, Collection<Long> nodes) {
    return nodes.contains(member.node())
        || spare(0, configuration, member.node(), nodes, 0).isPresent();
  }

  /// Returns the nodes that need a copy of a split parent, whose membership never changes. Together
  /// with the remaining members they make three nodes in three zones, if the region has that many.
  ///
  /// @param nodes the members that have not failed, and the nodes that could hold a copy
  public List<Long> copies(long group, Configuration configuration, Collection<Long> nodes) {
    List<String> covered = new ArrayList<>();
    List<Long> candidates = new ArrayList<>();
    for (long node : nodes) {
      if (!configuration.contains(node)) {
        candidates.add(node);
      } else if (!zones.isLeaving(node)) {
        covered.add(zones.of(node));
      }
    }
    candidates.removeIf(node -> zones.of(node).isEmpty());
    Comparator<Long> bestFirst =
        Comparator.<Long, Boolean>comparing(zones::isLeaving)
            .thenComparing(node -> covered.contains(zones.of(node)))
            .thenComparingLong(node -> rank(group, node));
    List<Long> copies = new ArrayList<>();
    while (!candidates.isEmpty() && new HashSet<>(covered).size() < MEMBERS) {
      Long best = Collections.min(candidates, bestFirst);
      candidates.remove(best);
      if (covered.size() < MEMBERS || !covered.contains(zones.of(best))) {
        copies.add(best);
        covered.add(zones.of(best));
      }
    }
    return copies;
  }

  /// Returns a deterministic pseudo-random rank for the group and node.
  private static long rank(long group, long node) {
    long mixed = node + group * 0x9E37_79B9_7F4A_7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D0_49BB_1331_11EBL;
    return mixed ^ (mixed >>> 31);
  }

  /// Returns a move that brings the group closer to one member in each of three zones, or takes a
  /// member off a draining node. A zone never loses its last member, so no move is undone by a
  /// later one.
  ///
  /// @param leader is never moved
  /// @param nodes the candidates for new members
  public Optional<Move> move(
      long group, Configuration configuration, long leader, Collection<Long> nodes) {
    Set<String> taken = new HashSet<>();
    configuration.members().forEach(member -> taken.add(zones.of(member.node())));
    Optional<Long> newcomer =
        nodes.stream()
            .filter(peer -> !configuration.contains(peer) && !zones.of(peer).isEmpty())
            .filter(peer -> !zones.isLeaving(peer))
            .min(
                Comparator.<Long, Boolean>comparing(peer -> taken.contains(zones.of(peer)))
                    .thenComparingLong(peer -> rank(group, peer)));
    if (configuration.members().size() < MEMBERS) {
      return newcomer.map(to -> new Move(0, to));
    }
    return newcomer
        .filter(peer -> !taken.contains(zones.of(peer)))
        .flatMap(to ->
            configuration.members().stream()
                .map(Member::node)
                .filter(member -> member != leader && sharesZone(configuration, member, member))
                .max(Comparator.naturalOrder())
                .map(from -> new Move(from, to)))
        .or(() -> drainMove(group, configuration, leader, nodes));
  }

  /// Returns a move that takes a member off a draining node. The target must be in the same zone,
  /// or otherwise must not make a zone failure worse.
  private Optional<Move> drainMove(
      long group, Configuration configuration, long leader, Collection<Long> nodes) {
    return configuration.members().stream()
        .map(Member::node)
        .filter(member -> member != leader && zones.isLeaving(member))
        .flatMap(member ->
            spare(group, configuration, member, nodes, 0)
                .filter(to ->
                    !zones.isLeaving(to)
                        && (!sharesZone(configuration, member, to)
                            || sharesZone(configuration, member, member)))
                .map(to -> new Move(member, to))
                .stream())
        .findFirst();
  }

  /// Whether a member other than `from` is in the same zone as `to`.
  private boolean sharesZone(Configuration configuration, long from, long to) {
    return configuration.members().stream()
        .anyMatch(member -> member.node() != from && zones.of(member.node()).equals(zones.of(to)));
  }

  /// Chooses the member that should take over leadership.
  ///
  /// @param nodes the eligible nodes
  public Optional<Long> successor(
      Configuration configuration, long leader, Collection<Long> nodes) {
    return configuration.members().stream()
        .filter(member -> member.kind() == Member.Kind.STORAGE && member.node() != leader)
        .map(Member::node)
        .filter(member -> nodes.contains(member) && !zones.isLeaving(member))
        .findFirst();
  }
}

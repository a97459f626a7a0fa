package dev.evenkeel.storagenode;

import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.routing.Zones;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Where the replicas of a group belong: each in a zone of its own, as far as there are nodes, so
/// that the loss of a zone costs a group one member.
///
/// @param zones in which zone which node is
public record ZonePlacement(Zones zones) {
  /// Members of a group, as far as there are nodes.
  private static final int MEMBERS = 3;

  /// A member that gives way to a node.
  ///
  /// @param from 0 where the group has room for a member more
  public record Move(long from, long to) {}

  /// The node that takes the place of a member that has failed: one of its zone, else of a zone
  /// without a member, else any. Among those as good each group has an order of its own, so that
  /// the groups of a lost node, or of a lost zone, go to all that are left alike.
  ///
  /// @param nodes that could
  /// @param refused the one that would not be opened there last: others as good go before it. 0 for
  ///   none
  public Optional<Long> spare(
      long group, Configuration configuration, long failed, Collection<Long> nodes, long refused) {
    String home = zones.of(failed);
    List<String> taken =
        configuration.members().stream()
            .filter(member -> member.node() != failed)
            .map(member -> zones.of(member.node()))
            .toList();
    long best = 0;
    int least = Integer.MAX_VALUE;
    for (long peer : nodes) {
      String zone = zones.of(peer);
      if (zone.isEmpty() || configuration.contains(peer)) {
        continue;
      }
      // Each reason against a node outweighs all that come after it.
      int against =
          (zones.isLeaving(peer) ? 8 : 0)
              + (zone.equals(home) ? 0 : 4)
              + (taken.contains(zone) ? 2 : 0)
              + (peer == refused ? 1 : 0);
      if (against < least || (against == least && lot(group, peer) < lot(group, best))) {
        best = peer;
        least = against;
      }
    }
    return least == Integer.MAX_VALUE ? Optional.empty() : Optional.of(best);
  }

  /// The nodes that need a copy of a split parent, whose members never change. Together with the
  /// members that stay, they are three nodes in three zones, as far as the region has them.
  ///
  /// @param nodes the members that have not failed, and the nodes that could take a copy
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
            .thenComparingLong(node -> lot(group, node));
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

  /// A number by chance, always the same for the same group and node.
  private static long lot(long group, long node) {
    long mixed = node + group * 0x9E37_79B9_7F4A_7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D0_49BB_1331_11EBL;
    return mixed ^ (mixed >>> 31);
  }

  /// What brings a group nearer to a member in each of three zones, or takes one off a node that is
  /// to give its replicas away. A zone that has a member never loses its last one, so no move is
  /// ever taken back by another.
  ///
  /// @param leader stays where it is
  /// @param nodes that could take a place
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
                    .thenComparingLong(peer -> lot(group, peer)));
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
        .or(() -> relief(group, configuration, leader, nodes));
  }

  /// What takes a member off a node that is to give its replicas away, where another one of its
  /// zone can have it, or one that makes the loss of a zone no worse.
  private Optional<Move> relief(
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

  /// Whether another member than `from` is in the zone of `to`.
  private boolean sharesZone(Configuration configuration, long from, long to) {
    return configuration.members().stream()
        .anyMatch(member -> member.node() != from && zones.of(member.node()).equals(zones.of(to)));
  }

  /// The member that leads in the place of another.
  ///
  /// @param nodes that could
  public Optional<Long> heir(Configuration configuration, long leader, Collection<Long> nodes) {
    return configuration.members().stream()
        .filter(member -> member.kind() == Member.Kind.STORAGE && member.node() != leader)
        .map(Member::node)
        .filter(member -> nodes.contains(member) && !zones.isLeaving(member))
        .findFirst();
  }
}

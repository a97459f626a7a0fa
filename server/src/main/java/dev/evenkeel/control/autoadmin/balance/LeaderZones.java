package dev.evenkeel.control.autoadmin.balance;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.LongToIntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/// Plans the transfers that bring leaders to the zones that the operator prefers. A lower rank is
/// preferred to a higher one.
final class LeaderZones {
  private LeaderZones() {}

  /// Returns the numbers of the nodes with the best rank. Leaders are balanced only among them.
  static Set<Integer> preferred(Set<Long> nodes, LongToIntFunction ranks) {
    int best = nodes.stream().mapToInt(ranks::applyAsInt).min().orElse(0);
    return nodes.stream()
        .filter(node -> ranks.applyAsInt(node) == best)
        .map(NodeIdentity::node)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// @param moving the groups that keep their leader, because a replica cannot move while it leads
  static List<BalancePlanner.Handover> handovers(
      SortedMap<Long, Route> routes,
      LongToIntFunction ranks,
      Set<Long> eligible,
      Set<Long> moving,
      int limit) {
    Map<Long, Integer> known = new HashMap<>();
    ToIntFunction<Long> rank = node -> known.computeIfAbsent(node, ranks::applyAsInt);
    List<BalancePlanner.Handover> handovers = new ArrayList<>();
    routes.forEach((group, route) -> {
      int current = route.leader() == 0 ? 0 : rank.applyAsInt(route.leader());
      if (current > 0 && handovers.size() < limit && !moving.contains(group)) {
        route.configuration().members().stream()
            .filter(member -> member.kind() == Member.Kind.STORAGE)
            .map(Member::node)
            .filter(node -> eligible.contains(node) && rank.applyAsInt(node) < current)
            .min(Comparator.comparingInt(rank))
            .ifPresent(
                node -> handovers.add(new BalancePlanner.Handover(group, NodeIdentity.node(node))));
      }
    });
    return handovers;
  }
}

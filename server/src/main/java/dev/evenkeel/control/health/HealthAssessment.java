package dev.evenkeel.control.health;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.HealthVerdict.FailureDomain;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.cluster.message.HealthVerdict.State;
import dev.evenkeel.cluster.message.Inventory;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.membership.Survey;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.ZonePlacement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Computes the region's [HealthVerdict] from one [Survey]. Performs no I/O.
///
/// A replica counts only if it is a storage member of its group, holds the whole partition, has
/// caught up with its leader, and is on a node that accepts writes. A group survives a failure if
/// its remaining counted replicas form a quorum and can reach each other. A split parent never
/// changes, so it survives as long as one copy remains.
final class HealthAssessment {
  private final Survey survey;
  private final Zones zones;
  private final Map<Long, Long> targetSlots;
  private final LongFunction<Optional<HealthProblems.Absence>> absences;

  private final SortedSet<Long> unavailable = new TreeSet<>();

  /// The available groups, keyed by replica set. Most groups share a replica set, so each set is
  /// evaluated only once.
  private final Map<Redundancy, SortedSet<Long>> available = new LinkedHashMap<>();

  /// The groups with a lagging or rebuilding replica, keyed by that replica's node number.
  private final SortedMap<Integer, SortedSet<Long>> incomplete = new TreeMap<>();

  /// The groups that wait for a missing node instead of replacing its replica, by its identity.
  private final SortedMap<Long, SortedSet<Long>> awaited = new TreeMap<>();

  /// The identities in `awaited` that have a replica which no other node can take.
  private final Set<Long> irreplaceable = new HashSet<>();

  /// The unavailable groups that have a quorum of writable replicas, but no leader yet.
  private final Set<Long> electing = new HashSet<>();

  private boolean isTransient;

  /// The replica set of a group.
  ///
  /// @param voters the nodes that currently keep the group available, whether or not their replicas
  ///   are complete
  /// @param counted the nodes whose replicas count
  /// @param quorum the number of replicas that the group needs
  private record Redundancy(List<Long> voters, List<Long> counted, int quorum) {}

  /// Evaluates a survey.
  ///
  /// @param targetSlots the slot that a replica of each group must have applied to count. Missing
  ///   groups are added with their leader's applied slot, so that a later survey can show that the
  ///   followers have reached it
  /// @param absences describes the wait for a missing node, unless it has ended
  HealthAssessment(
      Survey survey,
      Zones zones,
      Map<Long, Long> targetSlots,
      LongFunction<Optional<HealthProblems.Absence>> absences) {
    this.absences = absences;
    this.survey = survey;
    this.zones = zones;
    this.targetSlots = targetSlots;
    for (Survey.Group group : survey.groups()) {
      if (group.isInUse()) {
        @Nullable Redundancy found = group.isSplitParent() ? ofParent(group) : ofGroup(group);
        if (found == null) {
          unavailable.add(group.number());
        } else {
          available.computeIfAbsent(found, _ -> new TreeSet<>()).add(group.number());
        }
      }
    }
  }

  /// Whether a finding may resolve itself within moments, such as an election or a lagging
  /// follower.
  boolean isTransient() {
    return isTransient;
  }

  private static @Nullable Redundancy ofParent(Survey.Group parent) {
    List<Long> copies = parent.nodesWith(Inventory.State.SPLIT_PARENT);
    return copies.isEmpty() ? null : new Redundancy(copies, copies, 1);
  }

  /// Returns the group's replica set, or null if the group cannot accept writes.
  private @Nullable Redundancy ofGroup(Survey.Group group) {
    @Nullable Configuration configuration = group.configuration();
    List<Long> leaders = group.nodesWith(Inventory.State.LEADER);
    if (configuration == null || leaders.isEmpty()) {
      // Before the first election, a new region's ledger has no replicas either.
      isTransient |= configuration == null || !survey.lacksQuorum(group);
      if (configuration != null
          && configuration.isQuorum(
              node -> group.replicas().containsKey(node) && inventory(node).isWritable())) {
        electing.add(group.number());
      }
      return null;
    }
    long leader = leaders.getFirst();
    List<Long> voters = new ArrayList<>(group.replicas().keySet());
    voters.removeIf(node -> !configuration.contains(node) || !inventory(node).acceptsEntries());
    if (!inventory(leader).isWritable() || voters.size() < configuration.quorum()) {
      return null;
    }
    long leaderSlot = Objects.requireNonNull(group.replicas().get(leader)).appliedSlot();
    long target = targetSlots.computeIfAbsent(group.number(), _ -> leaderSlot);
    List<Long> counted = new ArrayList<>(configuration.members().size());
    for (Member member : configuration.members()) {
      // A stand-in that waits is not being rebuilt. The replica that matters is the absent one.
      long node = member.awaited();
      if (!survey.nodes().containsKey(node)) {
        awaited.computeIfAbsent(node, _ -> new TreeSet<>()).add(group.number());
        if (!new ZonePlacement(zones).canReplace(configuration, member, survey.nodes().keySet())) {
          irreplaceable.add(node);
        }
        continue;
      }
      if (!inventory(node).isWritable()) {
        continue;
      }
      if (isComplete(member, group.replicas().get(node), target)) {
        counted.add(node);
      } else {
        incomplete
            .computeIfAbsent(NodeIdentity.node(node), _ -> new TreeSet<>())
            .add(group.number());
      }
    }
    return new Redundancy(voters, counted, configuration.quorum());
  }

  private boolean isComplete(Member member, Inventory.@Nullable Replica replica, long target) {
    if (member.kind() != Member.Kind.STORAGE
        || replica == null
        || replica.state() == Inventory.State.INCOMPLETE) {
      return false;
    }
    boolean lags = replica.appliedSlot() < target;
    isTransient |= lags;
    return !lags;
  }

  private Inventory inventory(long node) {
    return Objects.requireNonNull(survey.nodes().get(node));
  }

  HealthVerdict verdict() {
    SortedSet<String> allZones = new TreeSet<>(zones.zones().values());
    FailureDomain domain =
        allZones.size() > 1
            ? FailureDomain.ZONE
            : zones.zones().size() > 1 ? FailureDomain.NODE : FailureDomain.NOTHING;
    List<Problem> waits = new ArrayList<>();
    // These groups need no repair: their replicas are catching up, or their node may return.
    Set<Long> passing = new HashSet<>();
    Set<Long> overdue = new HashSet<>();
    incomplete.values().forEach(passing::addAll);
    awaited.forEach((node, groups) -> {
      Optional<HealthProblems.Absence> absence = absences.apply(node);
      absence.ifPresent(each ->
          waits.add(
              HealthProblems.absent(
                  NodeIdentity.node(node), each, groups, !irreplaceable.contains(node))));
      (absence.isPresent() ? passing : overdue).addAll(groups);
    });
    passing.removeAll(overdue);

    List<Problem> problems = new ArrayList<>();
    SortedMap<Integer, String> indispensable = new TreeMap<>();
    for (int number : zones.zones().keySet()) {
      SortedSet<Long> groups = unavailableWithout(node -> NodeIdentity.node(node) == number);
      if (domain == FailureDomain.NODE && !groups.isEmpty()) {
        problems.add(HealthProblems.atRisk("node " + number, groups, passing.containsAll(groups)));
      }
      if (!unavailable.isEmpty()) {
        indispensable.put(number, HealthProblems.unavailable(unavailable).message());
      } else if (!groups.isEmpty()) {
        indispensable.put(number, HealthProblems.dependOnNode(groups));
      }
    }
    for (String zone : domain == FailureDomain.ZONE ? allZones : List.<String>of()) {
      SortedSet<Long> groups = unavailableWithout(node -> zones.of(node).equals(zone));
      if (!groups.isEmpty()) {
        problems.add(HealthProblems.atRisk("zone " + zone, groups, passing.containsAll(groups)));
      }
    }
    State state = problems.isEmpty() ? State.HEALTHY : State.AT_RISK;
    problems.addAll(0, waits);
    incomplete.forEach((node, groups) -> problems.add(HealthProblems.incomplete(node, groups)));
    if (!unavailable.isEmpty()) {
      problems.addFirst(
          electing.containsAll(unavailable)
              ? HealthProblems.electing(unavailable)
              : HealthProblems.unavailable(unavailable));
      state = State.FAILING;
    }
    return new HealthVerdict(state, domain, problems, indispensable);
  }

  /// Returns the groups that would become unavailable if the given nodes were lost.
  private SortedSet<Long> unavailableWithout(LongPredicate lost) {
    SortedSet<Long> stopped = new TreeSet<>();
    available.forEach((redundancy, groups) -> {
      List<Long> left = redundancy.counted.stream().filter(node -> !lost.test(node)).toList();
      boolean isAffected = redundancy.voters.stream().anyMatch(lost::test);
      if (isAffected && left.stream().noneMatch(node -> reach(node, left) >= redundancy.quorum)) {
        stopped.addAll(groups);
      }
    });
    return stopped;
  }

  /// Returns how many of the given nodes, including `from` itself, exchange heartbeats with `from`.
  private long reach(long from, List<Long> nodes) {
    return nodes.stream()
        .filter(to -> inventory(from).peers().contains(to) && inventory(to).peers().contains(from))
        .count();
  }
}

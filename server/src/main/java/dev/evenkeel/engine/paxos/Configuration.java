package dev.evenkeel.engine.paxos;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// The membership of a replication group, in effect from a given slot.
///
/// @param generation 0 for a group's first configuration, incremented by each change
/// @param members sorted by node, without duplicates
public record Configuration(long generation, List<Member> members) {
  public Configuration {
    members = members.stream().sorted(Comparator.comparingLong(Member::node)).toList();
    if (members.isEmpty()) {
      throw new IllegalArgumentException("a configuration must have at least one member");
    }
    if (members.stream().map(Member::node).distinct().count() != members.size()) {
      throw new IllegalArgumentException(
          "duplicate node in configuration: " + members.stream().map(Member::node).toList());
    }
  }

  /// Returns the initial configuration of a group.
  public static Configuration first(List<Member> members) {
    return new Configuration(0, members);
  }

  public int quorum() {
    return members.size() / 2 + 1;
  }

  /// Whether the members that match the predicate form a quorum. Non-members are not counted.
  public boolean isQuorum(LongPredicate predicate) {
    int count = 0;
    for (Member member : members) {
      if (predicate.test(member.node())) {
        count++;
      }
    }
    return count >= quorum();
  }

  public boolean contains(long node) {
    return member(node) != null;
  }

  public @Nullable Member member(long node) {
    for (Member member : members) {
      if (member.node() == node) {
        return member;
      }
    }
    return null;
  }

  /// Whether the node is a storage replica in this configuration.
  public boolean isStorage(long node) {
    Member member = member(node);
    return member != null && member.kind() == Member.Kind.STORAGE;
  }

  public boolean hasOnlyStorageReplicas() {
    return members.stream().allMatch(member -> member.kind() == Member.Kind.STORAGE);
  }

  /// Returns the former members for which log replicas stand in.
  public List<Long> absent() {
    return members.stream()
        .map(Member::standIn)
        .filter(Objects::nonNull)
        .map(Member.StandIn::absent)
        .toList();
  }

  /// Returns the same members, without what they stand in for.
  public Configuration votersOnly() {
    return absent().isEmpty()
        ? this
        : new Configuration(
            generation,
            members.stream().map(each -> new Member(each.node(), each.kind())).toList());
  }

  /// Returns the next configuration, with a member added or changed.
  public Configuration with(Member added) {
    Set<Member> next = new HashSet<>(members);
    next.removeIf(member -> member.node() == added.node());
    next.add(added);
    return new Configuration(generation + 1, List.copyOf(next));
  }

  /// Returns the next configuration, with a node removed.
  public Configuration without(long removed) {
    return new Configuration(
        generation + 1, members.stream().filter(member -> member.node() != removed).toList());
  }

  /// Returns the next configuration, with one member replaced by another.
  public Configuration replacing(long removed, Member added) {
    return new Configuration(generation + 1, without(removed).with(added).members());
  }

  /// Whether `next` is a valid successor of this configuration. It must add, remove or replace one
  /// member, or change one member, and it must contain a storage replica.
  boolean mayBecome(Configuration next) {
    Set<Long> removedNodes = nodes();
    removedNodes.removeAll(next.nodes());
    Set<Long> addedNodes = next.nodes();
    addedNodes.removeAll(nodes());
    long converted =
        members.stream()
            .filter(member -> next.contains(member.node()) && !next.members.contains(member))
            .count();
    boolean swaps =
        removedNodes.size() <= 1
            && addedNodes.size() <= 1
            && removedNodes.size() + addedNodes.size() > 0;
    boolean isOneApart =
        swaps ? converted == 0 : removedNodes.size() + addedNodes.size() == 0 && converted == 1;
    boolean hasStorageReplica =
        next.members.stream().anyMatch(m -> m.kind() == Member.Kind.STORAGE);
    return next.generation == generation + 1 && isOneApart && hasStorageReplica;
  }

  private Set<Long> nodes() {
    Set<Long> nodes = new HashSet<>();
    members.forEach(member -> nodes.add(member.node()));
    return nodes;
  }
}

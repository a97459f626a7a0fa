package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Value;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/// Decides which losses a group must be able to survive. The only guarantee is that losing one disk
/// out of three loses no data.
final class Redundancy {
  private Redundancy() {}

  /// Whether the group can currently survive the permanent loss of the node's disk.
  static boolean mayLose(World world, GroupInvariants group, long node) {
    if (openChanges(world, group).findAny().isPresent()) {
      return false;
    }
    for (Machine machine : world.machines) {
      Host host = machine.host(group.number());
      if (host != null && mayHaveChange(host)) {
        return false;
      }
    }
    NodeDisk.Group lost = world.machines[Machine.index(node)].disk.groups.get(group.number());
    long base = Math.max(group.newestSlot(), lost == null ? 0 : lost.written.truncated);
    Configuration newest = group.newest();
    int others = 0;
    int stores = 0;
    for (Member member : newest.members()) {
      if (member.node() != node) {
        if (!isIntact(world, group, member) || mayBecomeVoid(world, group, member, base)) {
          return false;
        }
        others++;
        stores += member.kind() == Member.Kind.STORAGE ? 1 : 0;
      }
    }
    return others >= newest.quorum() && stores >= 1 && (stores >= 2 || newest.members().size() > 2);
  }

  /// Whether an in-flight base could invalidate a member's store. The sender's disk must then
  /// survive.
  private static boolean mayBecomeVoid(
      World world, GroupInvariants group, Member member, long base) {
    Machine machine = world.machines[Machine.index(member.node())];
    NodeDisk.Group disk = machine.disk.group(group.number());
    return member.kind() == Member.Kind.STORAGE && disk.store.durable().applied() < base;
  }

  /// Returns the configurations that a node has accepted, but that are not chosen yet.
  private static Stream<Configuration> openChanges(World world, GroupInvariants group) {
    return Arrays.stream(world.machines)
        .map(machine -> machine.disk.groups.get(group.number()))
        .filter(Objects::nonNull)
        .flatMap(disk -> disk.written.entries.tailMap(group.last(), false).values().stream())
        .map(entry -> entry.value() instanceof Value.Reconfigure(var next) ? next : null)
        .filter(Objects::nonNull);
  }

  /// Whether a leader may be holding a configuration change until earlier slots are chosen. Such a
  /// change relies on the members that existed when it was requested.
  private static boolean mayHaveChange(Host host) {
    return host.participant.leads() && !host.participant.mayPropose();
  }

  /// Whether a member is intact: it has its disk, knows that it is a member, and has its state
  /// (storage replica) or its log (log replica).
  static boolean isIntact(World world, GroupInvariants group, Member member) {
    Machine machine = world.machines[Machine.index(member.node())];
    NodeDisk.Group disk = machine.disk.groups.get(group.number());
    if (machine.identity() != member.node() || disk == null) {
      return false;
    }
    boolean knows = disk.durable.chosen >= group.newestSlot();
    long stored = disk.store.durable().applied();
    return knows
        && switch (member.kind()) {
          case STORAGE -> stored >= Math.max(0, disk.written.truncated);
          // If the store were ahead, the log would start after it on the next restart. A storage
          // replica that is missing earlier entries could then not be elected with this member's
          // vote.
          case LOG -> stored <= disk.durable.chosen;
        };
  }

  /// Whether a leader is streaming the log to the node in order to add it as a member.
  private static boolean isJoining(World world, long group, long node) {
    for (Machine machine : world.machines) {
      Host host = machine.host(group);
      if (host != null && host.participant.lag(node) >= 0) {
        return true;
      }
    }
    return false;
  }

  /// Whether an open entry would make the node a member. The next leader may complete it, so a real
  /// node deletes a replica only when a leader without an open change agrees.
  private static boolean isProposed(World world, GroupInvariants group, long node) {
    return openChanges(world, group).anyMatch(next -> next.contains(node));
  }

  /// Whether a removed member's log is no longer needed, because a quorum of the new configuration
  /// has all entries up to the removal.
  static boolean mayWipe(World world, GroupInvariants group, long node) {
    Configuration newest = group.newest();
    return !newest.contains(node)
        && !isJoining(world, group.number(), node)
        && !isProposed(world, group, node)
        && newest.isQuorum(each -> {
          Member member = newest.member(each);
          return member != null && isIntact(world, group, member);
        });
  }
}

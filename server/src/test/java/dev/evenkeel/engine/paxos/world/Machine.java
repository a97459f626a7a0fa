package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.Configuration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A simulated machine with a disk, a clock and at most one node process.
final class Machine {
  static final int INDEX_SHIFT = 48;

  final int index;
  final NodeClock clock;
  NodeDisk disk;

  /// The number of times that the machine's disk has been lost.
  long incarnation;

  /// The number of times that the process has been started on the current disk.
  long startCount;

  /// The factor by which everything on this machine is slowed down.
  int slowness = 1;

  /// The maximum duration of a sync.
  long syncNanos;

  @Nullable NodeProcess process;

  private final Invariants invariants;

  Machine(int index, long clockOrigin, Invariants invariants) {
    this.index = index;
    this.invariants = invariants;
    this.disk = emptyDisk();
    this.clock = new NodeClock(clockOrigin);
  }

  private NodeDisk emptyDisk() {
    return new NodeDisk((group, record) -> invariants.becomesDurable(identity(), group, record));
  }

  /// Returns the identity of the node on the current disk, which is never 0.
  long identity() {
    return identity(index, incarnation);
  }

  static long identity(int index, long incarnation) {
    return (long) (index + 1) << INDEX_SHIFT | incarnation;
  }

  static int index(long identity) {
    return (int) (identity >>> INDEX_SHIFT) - 1;
  }

  /// Returns the group's replica in the running process, or null.
  @Nullable Host host(long group) {
    return process == null ? null : process.hosts.get(group);
  }

  /// Replaces a lost disk with an empty one.
  void replaceDisk() {
    disk = emptyDisk();
    incarnation++;
    startCount = 0;
  }

  /// Creates a replica of a new group.
  void bootstrap(long group, Configuration first) {
    disk.groups.put(
        group, new NodeDisk.Group(new LogImage(first), new Store(Store.initial(first))));
  }

  /// Creates an empty replica that is about to receive the log. It knows only the group's initial
  /// configuration, of which it was never a member.
  void join(long group, List<Configuration> first) {
    Configuration known = first.get((int) group - 1);
    disk.groups.put(group, new NodeDisk.Group(new LogImage(known), new Store(Store.empty(known))));
  }
}

package dev.evenkeel.paxos.world;

import dev.evenkeel.paxos.Configuration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A simulated machine with a disk, a clock and at most one node process.
final class Machine {
  static final int PLACE_SHIFT = 48;

  final int place;
  final NodeClock clock;
  NodeDisk disk;

  /// The number of times that the machine's disk has been lost.
  long incarnation;

  /// The number of times that the process has been started on the current disk.
  long life;

  /// The factor by which everything on this machine is slowed down.
  int slowness = 1;

  /// The maximum duration of a sync.
  long syncNanos;

  @Nullable NodeProcess process;

  private final Truth truth;

  Machine(int place, long clockOrigin, Truth truth) {
    this.place = place;
    this.truth = truth;
    this.disk = emptyDisk();
    this.clock = new NodeClock(clockOrigin);
  }

  private NodeDisk emptyDisk() {
    return new NodeDisk((group, record) -> truth.hardens(identity(), group, record));
  }

  /// Returns the identity of the node on the current disk, which is never 0.
  long identity() {
    return identity(place, incarnation);
  }

  static long identity(int place, long incarnation) {
    return (long) (place + 1) << PLACE_SHIFT | incarnation;
  }

  static int place(long identity) {
    return (int) (identity >>> PLACE_SHIFT) - 1;
  }

  /// Returns the group's replica in the running process, or null.
  @Nullable Host host(long group) {
    return process == null ? null : process.hosts.get(group);
  }

  /// Replaces a lost disk with an empty one.
  void replaceDisk() {
    disk = emptyDisk();
    incarnation++;
    life = 0;
  }

  /// Creates a replica of a new group.
  void found(long group, Configuration first) {
    disk.groups.put(
        group, new NodeDisk.Group(new LogImage(first), new Store(Store.beginning(first))));
  }

  /// Creates an empty replica that is about to receive the log. It knows only the group's initial
  /// configuration, of which it was never a member.
  void join(long group, List<Configuration> first) {
    Configuration known = first.get((int) group - 1);
    disk.groups.put(
        group, new NodeDisk.Group(new LogImage(known), new Store(Store.nothing(known))));
  }
}

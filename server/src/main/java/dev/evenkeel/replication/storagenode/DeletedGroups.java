package dev.evenkeel.replication.storagenode;

import java.util.Arrays;

/// The groups that were most recently deleted on this node. Not thread-safe.
///
/// A leader that has missed its group's deletion gives the other members new replicas. One of them
/// could lead after the leader's own deletion and do the same, so the group would never end. A node
/// therefore rejects a replica of a group that it has deleted. If it has forgotten the group, the
/// catalogue makes it delete the replica again.
final class DeletedGroups {
  private static final int GROUPS_MAX = 1_024;

  /// A ring of group IDs, none of which is 0.
  private final long[] groups = new long[GROUPS_MAX];

  private int next;

  void add(long group) {
    groups[next] = group;
    next = (next + 1) % GROUPS_MAX;
  }

  boolean contains(long group) {
    return Arrays.stream(groups).anyMatch(each -> each == group);
  }
}

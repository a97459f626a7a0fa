package dev.evenkeel.storagenode;

import dev.evenkeel.message.Route;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.StorageReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Transfers leadership of all groups away from a node before a planned shutdown. The groups are
/// transferred concurrently. For each, the members are tried in turn until one is known to lead.
final class HandOver {
  /// How long a node that is shutting down waits for other nodes to take over.
  static final Duration AT_MOST = Duration.ofMillis(1_500);

  /// How long to wait for one member before trying the next.
  private static final Duration ONE_TRY = Duration.ofMillis(500);

  private static final Duration LOOK = Duration.ofMillis(5);

  private final StorageNode node;
  private final NodeParts parts;

  /// The current attempt for each group.
  private final Map<Long, Try> tries = new HashMap<>();

  /// @param number the number of earlier attempts
  /// @param until when the attempt times out
  private record Try(int number, long until) {}

  HandOver(StorageNode node, NodeParts parts) {
    this.node = node;
    this.parts = parts;
  }

  /// Blocks until this node leads no group that another member could lead, or until the timeout.
  void run() throws InterruptedException {
    long until = now() + AT_MOST.toNanos();
    node.replicas().forEach(replica -> replica.retire(0));
    int open = look();
    while (open > 0 && now() - until < 0) {
      parts.environment().tasks().pause(LOOK);
      open = look();
    }
    // Keep the replicas from taking back the leadership that they have transferred.
    node.replicas().forEach(replica -> replica.retire(0));
    parts.probes().hit(open == 0 ? "replica.handed-over" : "replica.hand-over-given-up");
  }

  private int look() {
    int open = 0;
    for (StorageReplica replica : node.replicas()) {
      open += isOpen(replica) ? 1 : 0;
    }
    return open;
  }

  /// Advances the group's transfer and returns whether it is still waiting for a new leader.
  private boolean isOpen(StorageReplica replica) {
    if (replica.state().hasEnded()) {
      // No request waits for the leader of a split group.
      return false;
    }
    boolean leads = replica.leader() == node.self();
    if (!leads) {
      @Nullable Route route = node.routes().find(replica.group());
      return route != null && route.leader() == node.self();
    }
    List<Long> successors = successors(replica);
    if (successors.isEmpty()) {
      return false;
    }
    Try last = tries.get(replica.group());
    if (last == null || now() - last.until >= 0) {
      int number = last == null ? 0 : last.number + 1;
      tries.put(replica.group(), new Try(number, now() + ONE_TRY.toNanos()));
      replica.retire(successors.get(Math.floorMod(replica.group() + number, successors.size())));
    }
    return true;
  }

  /// Returns the members that could take over: storage replicas that are reachable in both
  /// directions and accept writes.
  private List<Long> successors(StorageReplica replica) {
    List<Long> all = new ArrayList<>();
    for (Member member : replica.configuration().members()) {
      boolean isThere =
          member.node() != node.self()
              && parts.messenger().connected().contains(member.node())
              && parts.support().isHeld(member.node(), now())
              && parts.support().disks().takeWrites(member.node(), now())
              && node.hears(member.node());
      if (isThere && member.kind() == Member.Kind.STORAGE) {
        all.add(member.node());
      }
    }
    return all;
  }

  private long now() {
    return parts.environment().clock().monotonicNanos();
  }
}

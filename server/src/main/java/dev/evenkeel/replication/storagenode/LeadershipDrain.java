package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Transfers leadership of all groups away from a node before a planned shutdown. The groups are
/// transferred concurrently. For each, the members are tried in turn until one is known to lead.
final class LeadershipDrain {
  /// How long a node that is shutting down waits for other nodes to take over.
  static final Duration TIMEOUT = Duration.ofMillis(1_500);

  /// How long to wait for one member before trying the next.
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(500);

  /// Long enough for a round trip to a busy peer.
  private static final Duration LINGER = Duration.ofMillis(250);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private static final int TRANSFER_ROUND_TRIPS = 4;

  private final StorageNode node;
  private final ReplicaContext context;

  /// The current attempt for each group.
  private final Map<Long, Attempt> attempts = new HashMap<>();

  /// @param number the number of earlier attempts
  /// @param deadline when the attempt times out
  private record Attempt(int number, long deadline) {}

  LeadershipDrain(StorageNode node, ReplicaContext context) {
    this.node = node;
    this.context = context;
  }

  /// Blocks until this node leads no group that another member could lead, or until the timeout.
  void run() throws InterruptedException {
    long deadline = now() + TIMEOUT.plus(roundTrips(2 * TRANSFER_ROUND_TRIPS)).toNanos();
    announce();
    node.replicas().forEach(replica -> replica.prepareShutdown(0));
    int pending = poll();
    while (pending > 0 && now() - deadline < 0) {
      context.environment().tasks().pause(POLL_INTERVAL);
      pending = poll();
    }
    // Keep the replicas from taking back the leadership that they have transferred.
    node.replicas().forEach(replica -> replica.prepareShutdown(0));
    context.probes().hit(pending == 0 ? "replica.handed-over" : "replica.hand-over-given-up");
  }

  /// Reports that this node avoids leadership, before any peer takes over. The rebalancer would
  /// otherwise return groups to it, and each would have no leader until an election timeout.
  private void announce() {
    node.reporter().onStopping();
    LivenessMessage.Heartbeat heartbeat = context.heartbeat();
    context.messenger().connected().forEach(peer -> context.messenger().send(peer, heartbeat));
  }

  /// Keeps the connections open after the node has announced its shutdown, so that requests that
  /// are already on their way get a redirect. If a connection closed instead, the sender could not
  /// tell whether its write had been applied, and would have to fail it.
  void linger() {
    if (!context.messenger().connected().isEmpty()) {
      try {
        context.environment().tasks().pause(LINGER.plus(roundTrips(1)));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private int poll() {
    int pending = 0;
    for (StorageReplica replica : node.replicas()) {
      pending += advance(replica) ? 1 : 0;
    }
    return pending;
  }

  /// Advances the group's transfer and returns whether it is still waiting for a new leader.
  private boolean advance(StorageReplica replica) {
    if (replica.state().isSplit()) {
      // A split parent takes no more requests, so its leadership need not be transferred.
      return false;
    }
    boolean leads = replica.leader() == node.self();
    if (!leads) {
      @Nullable Route route = node.routes().find(replica.group());
      // Until the successor's first entry arrives, `ShuttingDown` could overtake the handover on
      // another lane.
      boolean isUnconfirmed =
          attempts.containsKey(replica.group()) && replica.state().promised().node() == node.self();
      return isUnconfirmed || (route != null && route.leader() == node.self());
    }
    List<Long> successors = successors(replica);
    if (successors.isEmpty()) {
      return false;
    }
    Attempt last = attempts.get(replica.group());
    if (last == null || now() - last.deadline >= 0) {
      int number = last == null ? 0 : last.number + 1;
      attempts.put(
          replica.group(),
          new Attempt(
              number, now() + ATTEMPT_TIMEOUT.plus(roundTrips(TRANSFER_ROUND_TRIPS)).toNanos()));
      List<Long> candidates = number == 0 ? preferred(successors) : successors;
      replica.prepareShutdown(
          candidates.get(Math.floorMod(replica.group() + number, candidates.size())));
    }
    return true;
  }

  /// Avoids a node that is also stopping, and then one that has just been restarted. Among the
  /// rest, the leader zones decide.
  private List<Long> preferred(List<Long> successors) {
    FailureDetector detector = node.healer().failureDetector();
    List<Long> willing = prefer(successors, each -> !detector.report(each).lossy());
    List<Long> warm = prefer(willing, each -> detector.isWarm(each, now()));
    int best = warm.stream().mapToInt(each -> detector.report(each).leaderRank()).min().orElse(0);
    return prefer(warm, each -> detector.report(each).leaderRank() == best);
  }

  private static List<Long> prefer(List<Long> nodes, Predicate<Long> condition) {
    List<Long> matching = nodes.stream().filter(condition).toList();
    return matching.isEmpty() ? nodes : matching;
  }

  /// Returns the members that could take over: storage replicas that are reachable in both
  /// directions and accept writes.
  private List<Long> successors(StorageReplica replica) {
    List<Long> all = new ArrayList<>();
    for (Member member : replica.configuration().members()) {
      boolean isAvailable =
          member.node() != node.self()
              && context.messenger().connected().contains(member.node())
              && context.support().isHeld(member.node(), now())
              && context.support().disks().acceptsWrites(member.node(), now())
              && node.isReachable(member.node());
      if (isAvailable && member.kind() == Member.Kind.STORAGE) {
        all.add(member.node());
      }
    }
    return all;
  }

  private Duration roundTrips(int count) {
    return context.protocol().roundTrip().multipliedBy(count);
  }

  private long now() {
    return context.environment().clock().monotonicNanos();
  }
}

package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.Participant;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Periodically compares each replica with its group's leader.
///
/// An idle group has no traffic that would repeat a lost message. A replica could therefore wait
/// forever for a leader that has resigned, or miss its own removal, and a leader could wait forever
/// for a report. So every replica repeats one exchange, whether or not anything seems wrong:
///
/// ```
/// replica     sends                  the response                 leads to
/// leader      a request for reports  each member's progress       a promotion, a parent's drop
///                                    NoSuchReplica                a new replica for that member
/// member      LeaderProbe            Resign                       an election
///                                    NotMember                    the replica's deletion
/// non-member  MayRemoveReplica       Confirmed                    the replica's deletion
/// ```
///
/// The number of these exchanges per heartbeat is limited, so a round takes hours on a node with
/// very many replicas. A faster round therefore compares the replicas with the partition map, which
/// is cheap, and lets the unfinished ones go first. The map may be wrong, so it decides nothing.
///
/// Not here: the replicas of dropped groups, for which the catalogue is the authority. Accessed
/// only by the [Ticker].
final class ReplicaReconciler {
  /// The shortest round, in lease durations. That is 30 seconds by default.
  private static final int ROUND_LEASES = 15;

  // The most replicas per heartbeat: in routine exchanges, in exchanges that go first, and in
  // comparisons with the map.
  private static final int ROUTINE_MAX = 1;
  private static final int UNFINISHED_MAX = 30;
  private static final int COMPARED_MAX = 300;

  private final StorageNode node;
  private final ReplicaContext context;
  private final ReplicaRound routine;
  private final ReplicaRound comparisons;

  /// The replicas whose routes were requested at the last heartbeat.
  private List<StorageReplica> located = List.of();

  /// The groups whose exchange goes first, in the order in which they were found.
  private final SequencedSet<Long> unfinished = new LinkedHashSet<>();

  ReplicaReconciler(StorageNode node, ReplicaContext context, ReplicaRegistry replicas) {
    this.node = node;
    this.context = context;
    Duration round = context.protocol().lease().multipliedBy(ROUND_LEASES);
    long now = context.environment().clock().monotonicNanos();
    this.routine = new ReplicaRound(replicas, round, ROUTINE_MAX, now);
    this.comparisons = new ReplicaRound(replicas, round, COMPARED_MAX, now);
  }

  /// Does one heartbeat's share of the work.
  void poll(long now) {
    located.stream().filter(this::seemsUnfinished).forEach(each -> unfinished.add(each.group()));
    located = comparisons.next(now);
    if (!located.isEmpty()) {
      node.routeService().refresh(located.stream().flatMap(ReplicaReconciler::routed).toList());
    }

    for (int i = 0; i < UNFINISHED_MAX && !unfinished.isEmpty(); i++) {
      @Nullable StorageReplica replica = node.replica(unfinished.removeFirst());
      if (replica != null) {
        reconcile(replica);
      }
    }
    routine.next(now).forEach(this::reconcile);
  }

  /// Returns the groups whose routes concern a replica. A split parent has no route, and its drop
  /// depends on the members of its children.
  private static Stream<Long> routed(StorageReplica replica) {
    return replica.state().isSplit()
        ? replica.lineage().children().stream().map(Partition::group)
        : Stream.of(replica.group());
  }

  /// Whether the replica is in a state that should end, or differs from the partition map.
  private boolean seemsUnfinished(StorageReplica replica) {
    Configuration configuration = replica.configuration();
    if (replica.state().isSplit()) {
      return replica.leader() == context.self();
    }
    @Nullable Route route = node.routes().peek(replica.group());
    return route == null
        || route.leader() != replica.leader()
        || route.configuration().generation() != configuration.generation()
        || !configuration.contains(context.self())
        || (replica.serves()
            && configuration.members().stream()
                .anyMatch(member -> member.kind() == Member.Kind.LOG && !member.waits()));
  }

  private void reconcile(StorageReplica replica) {
    replica.step(now -> {
      Participant participant = replica.participant();
      participant.requestReports(now);
      if (replica.serves()) {
        return;
      }
      if (participant.configuration().contains(context.self())) {
        ReplicaMessage probe =
            new ReplicaMessage.Protocol(
                replica.group(), new Message.LeaderProbe(participant.ballot()));
        possibleLeaders(replica).forEach(peer -> context.messenger().send(peer, probe));
      } else if (!replica.state().isSplit()) {
        // A split replica outside the group is a copy, which stays until the group is dropped.
        possibleLeaders(replica)
            .forEach(peer -> node.replicaRemover().requestRemoval(replica, peer));
      }
    });
  }

  /// Returns the connected nodes that may lead the group, or know its final members if it has
  /// split. Any of them may have left the group unnoticed.
  private Set<Long> possibleLeaders(StorageReplica replica) {
    Set<Long> nodes = new TreeSet<>();
    nodes.add(replica.participant().ballot().node());
    replica.configuration().members().forEach(member -> nodes.add(member.node()));
    @Nullable Route route = node.routes().peek(replica.group());
    if (route != null) {
      route.configuration().members().forEach(member -> nodes.add(member.node()));
    }
    nodes.retainAll(context.messenger().connected());
    return nodes;
  }
}

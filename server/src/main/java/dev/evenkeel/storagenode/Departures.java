package dev.evenkeel.storagenode;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Route;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.paxos.Message;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.rpc.CallOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Deletes replicas that are no longer members of their group.
///
/// A member that was unreachable when it was replaced still considers itself a member. It probes
/// for its leader and receives [NodeMessage.NotMember]. If it never lost contact with the leader's
/// node, it probes only once the partition map shows the group without it.
///
/// A member that was reachable knows that it was removed, as does a replica that never finished
/// joining. Such a replica periodically asks whether it may be deleted ([NodeMessage.Spares]). It
/// is kept while the group is short of storage replicas.
///
/// Deleting a replica must not lose votes that the group relies on. A replica therefore stops
/// voting as soon as it learns that it is not a member. It is deleted only if it has neither
/// accepted nor promised anything since it asked, which it would have done had it rejoined.
final class Departures {
  private static final Duration ASK_WITHIN = Duration.ofSeconds(2);
  private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

  private final StorageNode node;
  private final NodeParts parts;

  Departures(StorageNode node, NodeParts parts) {
    this.node = node;
    this.parts = parts;
  }

  /// Handles a leader's notice that this node is not a member.
  void notMember(NodeMessage.NotMember news) {
    StorageReplica replica = node.replica(news.group());
    if (replica != null) {
      replica.step(now -> {
        boolean newer =
            news.configuration().generation() > replica.participant().configuration().generation();
        if (newer && !news.configuration().contains(parts.self())) {
          leave(replica);
        }
      });
    }
  }

  /// Starts removing the replicas that are no longer members, whether or not they know it.
  void look(List<StorageReplica> replicas) {
    node.whereabouts().renew(replicas.stream().map(StorageReplica::group).toList());
    for (StorageReplica replica : replicas) {
      if (!replica.configuration().contains(parts.self())) {
        knowing(replica).forEach(other -> ask(replica, other));
      } else if (isLeftOut(replica)) {
        parts.probes().hit("replica.left-out-unawares");
        knowing(replica).forEach(other -> askForLeader(replica, other));
      }
    }
  }

  /// Whether the partition map shows the group without this node. The map may be wrong, so this
  /// only triggers a probe.
  private boolean isLeftOut(StorageReplica replica) {
    @Nullable Route route = node.routes().peek(replica.group());
    return route != null
        && route.configuration().generation() > replica.configuration().generation()
        && !route.configuration().contains(parts.self());
  }

  /// Sends a leader probe, like a member that has lost its leader.
  private void askForLeader(StorageReplica replica, long knowing) {
    replica.step(_ -> {
      Message hears = new Message.Hears(replica.participant().ballot());
      parts.messenger().send(knowing, new NodeMessage.Protocol(replica.group(), hears));
    });
  }

  /// Asks whether a replica that is known not to be a member may be deleted, and deletes it if so.
  private void ask(StorageReplica replica, long knowing) {
    replica.step(_ -> {
      long appends = replica.progress().appends();
      parts
          .messenger()
          .call(
              knowing,
              new NodeMessage.Spares(replica.group()),
              ASK_WITHIN,
              outcome -> {
                if (isYes(outcome)) {
                  replica.step(_ -> {
                    if (appends == replica.progress().appends()
                        && !replica.participant().configuration().contains(parts.self())) {
                      leave(replica);
                    }
                  });
                }
              });
    });
  }

  private static boolean isYes(CallOutcome<NodeMessage> outcome) {
    return outcome instanceof CallOutcome.Answered<NodeMessage>(var answer)
        && answer instanceof NodeMessage.Done(var problem)
        && problem.isEmpty();
  }

  /// Returns the connected nodes that may know the group's membership. The leader knows it, as does
  /// any member of a split group. All candidates are queried, because any of them may have left the
  /// group unnoticed.
  private Set<Long> knowing(StorageReplica replica) {
    Set<Long> nodes = new TreeSet<>();
    replica.configuration().members().forEach(member -> nodes.add(member.node()));
    @Nullable Route route = node.routes().peek(replica.group());
    if (route != null) {
      route.configuration().members().forEach(member -> nodes.add(member.node()));
    }
    nodes.retainAll(parts.messenger().connected());
    return nodes;
  }

  /// Responds to a node that asks whether it may delete its replica of the group.
  void answer(long from, long group, Consumer<NodeMessage> answer) {
    StorageReplica replica = node.replica(group);
    if (replica == null) {
      answer.accept(new NodeMessage.Done("no such replica"));
      return;
    }
    replica.step(_ -> {
      boolean isSpared = isSpared(replica, from);
      if (isSpared) {
        replica.participant().part(from);
      }
      answer.accept(new NodeMessage.Done(isSpared ? "" : "the replica may still be needed"));
    });
  }

  /// Whether the node's replica may be deleted. Only a leader with a lease and no reconfiguration
  /// in progress can confirm that; otherwise the node may have become a member.
  private boolean isSpared(StorageReplica replica, long from) {
    Configuration configuration = replica.participant().configuration();
    if (replica.state().hasEnded()) {
      // The membership of a split group is final.
      return !configuration.contains(from);
    }
    return replica.serves()
        && replica.participant().mayPropose()
        && replica.participant().isSettled()
        && !configuration.contains(from)
        && configuration.members().stream().allMatch(member -> member.kind() == Member.Kind.STORAGE)
        && !node.healing().isJoining(replica.group(), from);
  }

  /// Deletes a replica that cannot catch up because its group has split. It never voted in the
  /// children, so no votes are lost.
  void outlived(StorageReplica replica) {
    replica.step(_ -> leave(replica));
  }

  /// Stops the replica and schedules its deletion. Runs on the replica's serial executor.
  private void leave(StorageReplica replica) {
    replica.fail("this replica is no longer a member of its group");
    parts.probes().hit("replica.former-member-gone");
    parts.environment().tasks().fork("remove-" + replica.group(), () -> remove(replica));
  }

  /// Deletes the replica, retrying while the store rejects writes, because nothing else would
  /// trigger a retry.
  private void remove(StorageReplica replica) {
    try {
      while (!node.drop(replica).isEmpty()) {
        parts.environment().tasks().pause(AGAIN_AFTER);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}

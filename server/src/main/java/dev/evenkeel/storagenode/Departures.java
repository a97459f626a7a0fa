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

/// How replicas go whose group does without them.
///
/// A member that was away when it was replaced still takes itself for one: it looks for its leader,
/// and is told ([NodeMessage.NotMember]). If it has never ceased to hear that node it looks for
/// nobody, until the region's map has the group without it. One that was there knows that it is
/// out, and so does a replica that was to join and never did: such a one asks now and then whether
/// it may go, and is kept while the group has less than its storage replicas
/// ([NodeMessage.Spares]).
///
/// What a member forgets it must not have voted for. So a replica votes no more from the moment at
/// which it is found to be none, and goes only if it has accepted and promised nothing since it
/// asked: had it become a member again meanwhile, it would have.
final class Departures {
  private static final Duration ASK_WITHIN = Duration.ofSeconds(2);
  private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

  private final StorageNode node;
  private final NodeParts parts;

  Departures(StorageNode node, NodeParts parts) {
    this.node = node;
    this.parts = parts;
  }

  /// A leader says that this node is no member.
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

  /// Sees to those of the replicas that are no members, whether they know it or not.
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

  /// The map may be wrong: that is only a reason to ask.
  private boolean isLeftOut(StorageReplica replica) {
    @Nullable Route route = node.routes().peek(replica.group());
    return route != null
        && route.configuration().generation() > replica.configuration().generation()
        && !route.configuration().contains(parts.self());
  }

  /// As a member does that has lost its leader.
  private void askForLeader(StorageReplica replica, long knowing) {
    replica.step(_ -> {
      Message hears = new Message.Hears(replica.participant().ballot());
      parts.messenger().send(knowing, new NodeMessage.Protocol(replica.group(), hears));
    });
  }

  /// Asks whether the group can spare a replica that knows itself to be no member, and lets it go
  /// then.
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

  /// The group's leader knows, and of a group that has ended any member. All are asked, since any
  /// of them may have left the group unheard.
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

  /// Answers whether the group can spare that node's replica, as its leader knows.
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
      answer.accept(new NodeMessage.Done(isSpared ? "" : "it may be needed"));
    });
  }

  /// Only one that leads beyond doubt, and changes nothing at present, can tell: else the node may
  /// be a member by now.
  private boolean isSpared(StorageReplica replica, long from) {
    Configuration configuration = replica.participant().configuration();
    if (replica.state().hasEnded()) {
      // Nobody comes to a group that has ended: who was no member then is none.
      return !configuration.contains(from);
    }
    return replica.serves()
        && replica.participant().mayPropose()
        && replica.participant().isSettled()
        && !configuration.contains(from)
        && configuration.members().stream().allMatch(member -> member.kind() == Member.Kind.STORAGE)
        && !node.healing().isJoining(replica.group(), from);
  }

  /// The replica cannot catch up any more, for its group has ended: what it has not voted for in
  /// the children it cannot forget there.
  void outlived(StorageReplica replica) {
    replica.step(_ -> leave(replica));
  }

  /// On the replica's serial executor.
  private void leave(StorageReplica replica) {
    replica.fail("the group does without this replica");
    parts.probes().hit("replica.former-member-gone");
    parts.environment().tasks().fork("remove-" + replica.group(), () -> remove(replica));
  }

  /// Again while the store takes no writes: nobody else asks for it.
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

package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.function.Consumer;

/// Deletes replicas that are no longer members of their group.
///
/// A member that was unreachable when it was replaced still considers itself a member. It probes
/// for its leader and receives [PlacementMessage.NotMember].
///
/// A member that was reachable knows that it was removed, as does a replica that never finished
/// joining. Such a replica asks whether it may be deleted ([PlacementMessage.MayRemoveReplica]). It
/// is kept while the group is short of storage replicas. [ReplicaReconciler] repeats both requests.
///
/// Deleting a replica must not lose votes that the group relies on. A replica therefore stops
/// voting as soon as it learns that it is not a member. It is deleted only if it has neither
/// accepted nor promised anything since it asked, which it would have done had it rejoined.
final class ReplicaRemover {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final StorageNode node;
  private final ReplicaContext context;

  ReplicaRemover(StorageNode node, ReplicaContext context) {
    this.node = node;
    this.context = context;
  }

  /// Handles a leader's notice that this node is not a member.
  void onNotMember(PlacementMessage.NotMember notice) {
    StorageReplica replica = node.replica(notice.group());
    if (replica != null) {
      replica.step(now -> {
        boolean newer =
            notice.configuration().generation()
                > replica.participant().configuration().generation();
        if (newer && !notice.configuration().contains(context.self())) {
          leave(replica);
        }
      });
    }
  }

  /// Asks whether a replica that is known not to be a member may be deleted, and deletes it if so.
  /// Runs on the replica's serial executor.
  void requestRemoval(StorageReplica replica, long peer) {
    long appends = replica.progress().appends();
    context
        .messenger()
        .call(
            peer,
            new PlacementMessage.MayRemoveReplica(replica.group()),
            REQUEST_TIMEOUT,
            outcome -> {
              if (isApproved(outcome)) {
                replica.step(_ -> {
                  if (appends == replica.progress().appends()
                      && !replica.participant().configuration().contains(context.self())) {
                    leave(replica);
                  }
                });
              }
            });
  }

  private static boolean isApproved(CallOutcome<NodeMessage> outcome) {
    return outcome instanceof CallOutcome.Responded<NodeMessage>(PlacementMessage.Confirmed _);
  }

  /// Responds to a node that asks whether it may delete its replica of the group.
  void handleRemovalRequest(long from, long group, Consumer<NodeMessage> respond) {
    StorageReplica replica = node.replica(group);
    if (replica == null) {
      respond.accept(new PlacementMessage.Declined("no such replica"));
      return;
    }
    replica.step(_ -> {
      boolean isRemovable = isRemovable(replica, from);
      if (isRemovable) {
        replica.participant().removeJoiner(from);
      }
      respond.accept(
          isRemovable
              ? PlacementMessage.Result.CONFIRMED
              : new PlacementMessage.Declined("the replica may still be needed"));
    });
  }

  /// Whether the node's replica may be deleted. Only a leader with a lease and no reconfiguration
  /// in progress can confirm that; otherwise the node may have become a member.
  private boolean isRemovable(StorageReplica replica, long from) {
    Configuration configuration = replica.participant().configuration();
    if (replica.state().isSplit()) {
      // The membership of a split group is final.
      return !configuration.contains(from);
    }
    return replica.serves()
        && replica.participant().mayPropose()
        && replica.participant().isSettled()
        && !configuration.contains(from)
        && configuration.hasOnlyStorageReplicas()
        && !node.healer().isJoining(replica.group(), from);
  }

  /// Deletes a replica that cannot catch up because its group has split. It never voted in the
  /// children, so no votes are lost.
  void onMissedSplit(StorageReplica replica) {
    replica.step(_ -> leave(replica));
  }

  /// Stops the replica and schedules its deletion. Runs on the replica's serial executor.
  private void leave(StorageReplica replica) {
    replica.fail("this replica is no longer a member of its group");
    context.probes().hit("replica.former-member-gone");
    context.environment().tasks().fork("remove-" + replica.group(), () -> remove(replica));
  }

  /// Deletes the replica, retrying while the store rejects writes, because nothing else would
  /// trigger a retry.
  private void remove(StorageReplica replica) {
    try {
      while (node.drop(replica) instanceof PlacementMessage.Declined) {
        context.environment().tasks().pause(RETRY_DELAY);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}

package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.SnapshotChunks;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Copies the remaining data of a split parent to other nodes, so that its change records survive
/// the loss of its members' disks.
///
/// The data no longer changes, so copying needs no consensus. For each member that is missing, has
/// failed or is being drained, another node makes a copy. A copy is a non-voting replica that
/// delivers the change records when no member is reachable.
final class SplitParentCopier {
  private static final System.Logger LOGGER = System.getLogger(SplitParentCopier.class.getName());
  private static final int CHUNK_BYTES = 512 << 10;
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

  private final ReplicaContext context;
  private final ReplicaLifecycle replicaLifecycle;

  /// The groups that are being copied to this node.
  private final Set<Long> inProgress = ConcurrentHashMap.newKeySet();

  SplitParentCopier(ReplicaContext context, ReplicaLifecycle replicaLifecycle) {
    this.context = context;
    this.replicaLifecycle = replicaLifecycle;
  }

  /// Asks another node to make a copy, unless it already has one.
  void offer(StorageReplica parent, long to) {
    Partition remainder = parent.partition().withoutItems();
    PlacementMessage.Open open =
        new PlacementMessage.Open(
            remainder,
            parent.state().appliedSlot(),
            true,
            parent.configuration(),
            Ballot.NONE,
            true);
    context.messenger().call(to, open, REQUEST_TIMEOUT, _ -> {});
  }

  /// Starts copying a group, unless a copy exists or is in progress.
  void startCopy(long group, long source) {
    if (!replicaLifecycle.has(group) && inProgress.add(group)) {
      context
          .environment()
          .tasks()
          .fork(
              "copy-" + group,
              () -> {
                try {
                  fetch(group, source);
                } catch (IOException e) {
                  // The source will offer the copy again.
                  LOGGER.log(
                      System.Logger.Level.WARNING,
                      "cannot copy a split parent, will retry: " + e.getMessage());
                } finally {
                  inProgress.remove(group);
                }
              });
    }
  }

  private void fetch(long group, long source) throws IOException {
    byte[] next = SnapshotChunks.splitParentCursor();
    while (next.length > 0) {
      ReplicaMessage.SnapshotChunk chunk =
          SnapshotChunks.fetch(
              context, source, new ReplicaMessage.Fetch(group, next, CHUNK_BYTES), REQUEST_TIMEOUT);
      if (chunk == null || !chunk.problem().isEmpty()) {
        return;
      }
      next = chunk.next();
      replicaLifecycle.installCopyChunk(group, chunk.pairs(), next.length == 0);
      context.jobs().onCopied(chunk.pairs().length);
    }
    if (replicaLifecycle.has(group)) {
      LOGGER.log(
          System.Logger.Level.INFO,
          "copied the change records of split partition "
              + group
              + " to "
              + Absences.name(context.self())
              + ": one of its members is missing or is being drained");
    }
  }
}

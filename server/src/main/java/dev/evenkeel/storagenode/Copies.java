package dev.evenkeel.storagenode;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.model.Partition;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.SnapshotPieces;
import dev.evenkeel.replica.StorageReplica;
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
final class Copies {
  private static final System.Logger LOGGER = System.getLogger(Copies.class.getName());
  private static final int PIECE_BYTES = 512 << 10;
  private static final Duration ASK_WITHIN = Duration.ofSeconds(5);

  private final NodeParts parts;
  private final Openings openings;

  /// The groups that are being copied to this node.
  private final Set<Long> underWay = ConcurrentHashMap.newKeySet();

  Copies(NodeParts parts, Openings openings) {
    this.parts = parts;
    this.openings = openings;
  }

  /// Asks another node to make a copy, unless it already has one.
  void offer(StorageReplica ended, long to) {
    Partition left = ended.partition().withoutItems();
    NodeMessage.Open open =
        new NodeMessage.Open(
            left, ended.state().appliedSlot(), true, ended.configuration(), Ballot.NONE, true);
    parts.messenger().call(to, open, ASK_WITHIN, _ -> {});
  }

  /// Starts copying a group, unless a copy exists or is in progress.
  void make(long group, long source) {
    if (!openings.has(group) && underWay.add(group)) {
      parts
          .environment()
          .tasks()
          .fork(
              "copy-" + group,
              () -> {
                try {
                  fetch(group, source);
                } catch (IOException e) {
                  // The source will offer the copy again.
                  LOGGER.log(System.Logger.Level.WARNING, "cannot copy a split parent, will retry: " + e.getMessage());
                } finally {
                  underWay.remove(group);
                }
              });
    }
  }

  private void fetch(long group, long source) throws IOException {
    byte[] next = SnapshotPieces.ofEnded();
    while (next.length > 0) {
      NodeMessage.Piece piece =
          SnapshotPieces.ask(
              parts, source, new NodeMessage.Fetch(group, next, PIECE_BYTES), ASK_WITHIN);
      if (piece == null || !piece.problem().isEmpty()) {
        return;
      }
      next = piece.next();
      openings.take(group, piece.pairs(), next.length == 0);
    }
  }
}

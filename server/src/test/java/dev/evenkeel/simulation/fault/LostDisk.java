package dev.evenkeel.simulation.fault;

import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import java.util.random.RandomGenerator;

/// Replaces a node's disk with an empty one, so that the node returns with a new identity. This
/// happens only while every group is fully replicated, because a group can lose just one of its
/// three members at a time. Some of the snapshot chunks used for the rebuild are also corrupted.
public final class LostDisk implements RegionFault {
  private static final int DAMAGED_ONE_IN = 10;

  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("lost disk");
    ReplicasAgree agreement = new ReplicasAgree(region);
    region.injectRepeatedly(
        "disk lost",
        meanNanos,
        () -> {
          if (agreement.isFullyReplicated()) {
            region.any(random).loseDisk();
            region.hit("simulation.disk-lost");
          }
        });
    RandomGenerator damage = region.simulator().stream("damaged pieces");
    region.whenReceived(message -> {
      if (message instanceof ReplicaMessage.SnapshotChunk chunk
          && chunk.pairs().length > 0
          && damage.nextInt(DAMAGED_ONE_IN) == 0) {
        region.hit("simulation.piece-damaged");
        return damaged(chunk);
      }
      return message;
    });
  }

  /// Returns a copy of the chunk with its last byte changed.
  public static ReplicaMessage.SnapshotChunk damaged(ReplicaMessage.SnapshotChunk chunk) {
    byte[] pairs = chunk.pairs().clone();
    pairs[pairs.length - 1] ^= 1;
    return new ReplicaMessage.SnapshotChunk(
        chunk.problem(), chunk.applied(), chunk.totals(), pairs, chunk.next(), chunk.checksum());
  }
}

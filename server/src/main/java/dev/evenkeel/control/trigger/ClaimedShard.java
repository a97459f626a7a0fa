package dev.evenkeel.control.trigger;

import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A worker's claim on a shard, through which it stores the shard's state. Thread-safe. Methods
/// block.
final class ClaimedShard {
  private final CheckpointTable table;
  private final String shardId;
  private final ShardState.Claim claim;
  private final ReentrantLock lock = new ReentrantLock();

  /// The last state that was read or written. Changed only while holding `lock`.
  private volatile ShardState stored;

  private ClaimedShard(CheckpointTable table, String shardId, ShardState stored) {
    this.table = table;
    this.shardId = shardId;
    this.claim = stored.claim();
    this.stored = stored;
  }

  /// Returns null if the stored state is no longer `seen`.
  static @Nullable ClaimedShard take(
      CheckpointTable table, String shardId, ShardState seen, ShardState.Claim claim)
      throws IOException {
    ShardState next = seen.with(claim);
    return table.replace(shardId, seen, next) ? new ClaimedShard(table, shardId, next) : null;
  }

  ShardState stored() {
    return stored;
  }

  /// Stores the current state, and returns false if the claim is no longer held.
  ///
  /// @param current called while no other write of this claim is in progress
  boolean save(Supplier<ShardState> current) throws IOException {
    lock.lock();
    try {
      ShardState next = current.get();
      while (stored.claim().equals(claim)) {
        if (next.equals(stored) || table.replace(shardId, stored, next)) {
          stored = next;
          return true;
        }
        // An earlier write with an unknown outcome may have been applied.
        @Nullable ShardState found = table.read(shardId);
        stored = found == null ? stored.with(ShardState.Claim.RELEASED) : found;
      }
      return false;
    } finally {
      lock.unlock();
    }
  }
}

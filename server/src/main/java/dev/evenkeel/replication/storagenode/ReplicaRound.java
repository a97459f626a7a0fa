package dev.evenkeel.replication.storagenode;

import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Visits all replicas of a node again and again, and spreads each round evenly over a period. Not
/// thread-safe.
final class ReplicaRound {
  private final ReplicaRegistry replicas;
  private final long periodNanos;
  private final int batchMax;

  /// The last group that this round has visited.
  private long lastGroup;

  private long visited;
  private long startedAt;

  /// @param batchMax the most replicas per call. A round that needs more takes longer than its
  ///   period.
  /// @param now when the first round starts, on the monotonic clock
  ReplicaRound(ReplicaRegistry replicas, Duration period, int batchMax, long now) {
    this.replicas = replicas;
    this.periodNanos = period.toNanos();
    this.batchMax = batchMax;
    this.startedAt = now;
  }

  /// Returns the replicas that have become due since the last call.
  List<StorageReplica> next(long now) {
    long elapsed = now - startedAt;
    boolean isOverdue = elapsed >= periodNanos;
    long due = isOverdue ? Long.MAX_VALUE : replicas.size() * elapsed / periodNanos;
    List<StorageReplica> batch = new ArrayList<>();
    for (StorageReplica replica : replicas.after(lastGroup)) {
      if (visited >= due || batch.size() == batchMax) {
        return batch;
      }
      visited++;
      lastGroup = replica.group();
      batch.add(replica);
    }
    if (isOverdue) {
      lastGroup = 0;
      visited = 0;
      startedAt = now;
    }
    return batch;
  }
}

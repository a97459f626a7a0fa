package dev.evenkeel.service.index;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.replication.partition.ParentRecord;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The position up to which a table partition has nothing left to send to any partition of an
/// index. A new leader resumes there. The table partition stores it like an index position, with
/// the index ID in place of the table partition's group. Not thread-safe.
final class Checkpoint {
  /// A checkpoint and the deletion of change records take one log entry each, so a partition with
  /// few writes stores its progress less often.
  private static final Duration BUSY_INTERVAL = Duration.ofSeconds(1);

  private static final Duration QUIET_INTERVAL = Duration.ofMinutes(1);
  private static final long BUSY_SLOTS = 50;

  private final Partition base;
  private final long index;

  /// The stored record, which the next write replaces.
  private IndexPosition stored;

  /// The stored position, or null if there is none from which a leader may resume.
  private @Nullable IndexPosition position;

  /// The latest change record that has been read.
  private ChangePosition newest = ChangePosition.START;

  /// When the checkpoint was last read or written, on the monotonic clock.
  private long updatedAt;

  private boolean isWriting;
  private boolean hasFailed;

  /// Reads the checkpoint. Blocks on disk I/O.
  ///
  /// @param trimmed the position up to which the partition's change records are deleted
  Checkpoint(StorageReplica replica, GlobalIndex index, ChangePosition trimmed, long now)
      throws IOException {
    this.base = replica.partition();
    this.index = index.id();
    this.updatedAt = now;
    byte[] value = replica.store().get(key(base.group(), index.id()));
    this.stored = IndexPosition.of(value == null ? null : BinaryItem.wrap(value));
    // A split copies the parent's checkpoint, which does not cover the parent's last changes.
    ParentRecord parent = replica.lineage().parentRecord();
    boolean isOwn = value != null && (parent == null || stored.upTo().slot() >= parent.slot());
    this.position = isOwn && stored.upTo().compareTo(trimmed) >= 0 ? stored : null;
  }

  static byte[] key(long tableGroup, long indexId) {
    return StoredKeys.indexPosition(/* index= */ tableGroup, /* base= */ indexId);
  }

  @Nullable IndexPosition position() {
    return position;
  }

  void onRead(ChangePosition change) {
    newest = newest.max(change);
  }

  /// Whether storing `floor` would save a new leader work or release change records.
  boolean isBehind(IndexPosition floor) {
    return !isWriting
        && (position == null
            || (!position.isBackfilled(base) && !position.filled().equals(floor.filled()))
            || (newest.compareTo(position.upTo()) > 0
                && floor.upTo().compareTo(position.upTo()) > 0));
  }

  /// Returns when `floor` should be stored, on the monotonic clock.
  long dueAt(IndexPosition floor) {
    // The activation of the index waits for the end of the backfill.
    if (position == null || (floor.isBackfilled(base) && !position.isBackfilled(base))) {
      return updatedAt + (hasFailed ? BUSY_INTERVAL.toNanos() : 0);
    }
    boolean isBusy =
        !floor.isBackfilled(base) || floor.upTo().slot() - position.upTo().slot() >= BUSY_SLOTS;
    return updatedAt + (isBusy ? BUSY_INTERVAL : QUIET_INTERVAL).toNanos();
  }

  /// Returns the request that stores `floor`. Its outcome must be passed to [#onOutcome].
  Request.ApplyIndexBatch write(IndexPosition floor) {
    isWriting = true;
    return new Request.ApplyIndexBatch(base.group(), IndexBatch.empty(index, stored, floor));
  }

  void onOutcome(IndexPosition floor, WriteOutcome outcome, long now) {
    isWriting = false;
    hasFailed = !(outcome instanceof WriteOutcome.Applied);
    updatedAt = now;
    if (!hasFailed) {
      stored = floor;
      position = floor;
    } else if (outcome instanceof WriteOutcome.ConditionFailed(var item)) {
      stored = IndexPosition.of(item);
    }
  }
}

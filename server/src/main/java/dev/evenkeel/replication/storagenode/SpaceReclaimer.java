package dev.evenkeel.replication.storagenode;

import dev.evenkeel.replication.replica.ReplicaContext;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Returns the space of deleted data to the file system while a node has reached its disk reserve.
/// The store normally does that as a side effect of new writes, which have stopped. Only the ticker
/// may call [#poll].
final class SpaceReclaimer {
  private static final System.Logger LOGGER = System.getLogger(SpaceReclaimer.class.getName());

  /// A pass is due once the items have shrunk by their size divided by this.
  private static final int SHRINK_DIVISOR = 100;

  /// A pass is also due after this time, because change records and old values are not counted.
  private static final Duration INTERVAL = Duration.ofMinutes(10);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private final ReplicaContext node;
  private final Checkpointer checkpointer;

  /// Compactions block in native code. Most nodes never need this thread.
  private @Nullable Executor compactions;

  /// The greatest size of the node's items since the last pass was requested.
  private long peakBytes;

  private boolean isRequested;
  private volatile boolean isRunning;
  private volatile long dueAt;

  SpaceReclaimer(ReplicaContext node, Checkpointer checkpointer) {
    this.node = node;
    this.checkpointer = checkpointer;
    this.dueAt = node.environment().clock().monotonicNanos();
  }

  /// @param itemBytes the size of the node's items
  void poll(long itemBytes, long now) {
    peakBytes = Math.max(peakBytes, itemBytes);
    // A flush that runs out of space would stop the store.
    if (!node.reserve().isReached()
        || node.log().freeDiskBytes() <= node.store().gauges().memtableBytes()) {
      return;
    }
    if (peakBytes - itemBytes > peakBytes / SHRINK_DIVISOR || (!isRunning && now - dueAt >= 0)) {
      peakBytes = itemBytes;
      isRequested = true;
      // After a flush, the store compacts large deletions without waiting for the next pass.
      checkpointer.request();
    }
    if (isRequested && !isRunning) {
      isRequested = false;
      isRunning = true;
      if (compactions == null) {
        compactions = node.environment().tasks().dedicated("store-compaction");
      }
      compactions.execute(this::compact);
    }
  }

  private void compact() {
    Duration delay = INTERVAL;
    try {
      node.store().compact();
    } catch (IOException e) {
      delay = RETRY_DELAY;
      LOGGER.log(System.Logger.Level.WARNING, "cannot reclaim disk space yet: " + e.getMessage());
    }
    dueAt = node.environment().clock().monotonicNanos() + delay.toNanos();
    isRunning = false;
  }
}

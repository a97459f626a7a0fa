package dev.evenkeel.replication.storagenode;

import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.engine.storage.StoreGauges;
import dev.evenkeel.replication.replica.ReplicaContext;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Paces the store's compactions, and returns the space of deleted data to the file system. The
/// store itself does that only as a side effect of new writes.
///
/// Normally, [ReclaimPolicy] decides when to compact. Within the disk reserve, even a small gain is
/// worth a pass at full speed. Only the ticker may call [#poll].
final class SpaceReclaimer {
  private static final System.Logger LOGGER = System.getLogger(SpaceReclaimer.class.getName());

  /// Within the reserve, a pass is due once the items have shrunk by their size divided by this.
  private static final int SHRINK_DIVISOR = 100;

  /// A pass is also due after this time, because change records and old values are not counted.
  private static final Duration INTERVAL = Duration.ofMinutes(10);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private final ReplicaContext node;
  private final Checkpointer checkpointer;
  private final Duration interval;

  /// Compactions block in native code.
  private @Nullable Executor compactions;

  /// The greatest size of the node's items since the last pass was requested.
  private long peakBytes;

  /// Accessed only on the compaction thread.
  private final ReclaimPolicy policy = new ReclaimPolicy();

  /// The greatest size of the node's items since `checkedAt`, when the policy was last applied.
  private long recentPeakBytes;

  private long checkedAt;
  private boolean isRequested;
  private final AtomicBoolean hasBecomeIdle = new AtomicBoolean();
  private volatile boolean isRunning;
  private volatile long dueAt;

  SpaceReclaimer(ReplicaContext node, Checkpointer checkpointer, RetentionLimits retention) {
    this.node = node;
    this.checkpointer = checkpointer;
    this.interval = retention.interval(INTERVAL);
    this.dueAt = node.environment().clock().monotonicNanos();
    this.checkedAt = dueAt;
  }

  /// Thread-safe.
  void onIdle() {
    hasBecomeIdle.set(true);
  }

  /// @param itemBytes the size of the node's items
  void poll(long itemBytes, long now) {
    peakBytes = Math.max(peakBytes, itemBytes);
    recentPeakBytes = Math.max(recentPeakBytes, itemBytes);
    if (node.reserve().isReached()) {
      node.store().stopPacing();
      pollWithinReserve(itemBytes, now);
      return;
    }
    node.store().pace(now);
    if (!isRunning
        && now - checkedAt >= ReclaimPolicy.INTERVAL.toNanos()
        && node.store().files() != null) {
      long peak = recentPeakBytes;
      recentPeakBytes = itemBytes;
      checkedAt = now;
      start(() -> applyPolicy(itemBytes, peak));
    }
  }

  private void pollWithinReserve(long itemBytes, long now) {
    // A flush that runs out of space would stop the store.
    if (node.log().freeDiskBytes() <= node.store().gauges().memtableBytes()) {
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
      start(this::compact);
    }
  }

  private void start(Runnable work) {
    isRunning = true;
    if (compactions == null) {
      compactions = node.environment().tasks().dedicated("store-compaction");
    }
    compactions.execute(() -> {
      work.run();
      isRunning = false;
    });
  }

  private void applyPolicy(long itemBytes, long peakItemBytes) {
    try {
      StoreGauges gauges = node.store().gauges();
      long storeBytes = gauges.fileBytes() + gauges.memtableBytes();
      if (hasBecomeIdle.getAndSet(false)) {
        policy.onIdle();
      }
      switch (policy.next(itemBytes, peakItemBytes, storeBytes, node.store().deletedBytes())) {
        case NONE -> {}
        case FLUSH -> checkpointer.request();
        case COMPACT -> {
          if (!node.store().isBusy()) {
            node.store().compact();
            policy.onCompacted();
          }
        }
      }
    } catch (IOException e) {
      // The store reports damage itself, and the next check retries.
      LOGGER.log(System.Logger.Level.DEBUG, "cannot reclaim disk space yet: " + e.getMessage());
    }
  }

  private void compact() {
    Duration delay = interval;
    try {
      node.store().compact();
    } catch (IOException e) {
      delay = RETRY_DELAY;
      LOGGER.log(System.Logger.Level.WARNING, "cannot reclaim disk space yet: " + e.getMessage());
    }
    dueAt = node.environment().clock().monotonicNanos() + delay.toNanos();
  }
}

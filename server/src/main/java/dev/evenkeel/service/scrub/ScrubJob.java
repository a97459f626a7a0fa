package dev.evenkeel.service.scrub;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.replica.ScrubAccess;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.archive.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One running task of a local replica. It paces the task's reads, and ends the task when its
/// result is no longer wanted. Accessed only by the task's thread.
final class ScrubJob {
  /// What a lookup of a single key is charged, in addition to its value.
  static final int LOOKUP_BYTES = 4 << 10;

  private static final int CHECKS_PER_POLL = 20;

  private final ScrubContext context;
  private final Progress progress;
  private final StorageNode node;
  private final StorageReplica replica;
  private final BooleanSupplier isAbandoned;

  /// The bytes that scans have read since the last [#charge].
  private long uncharged;

  /// Receives the pairs of a scan in key order.
  interface PairVisitor {
    void visit(byte[] key, byte[] value) throws IOException;
  }

  ScrubJob(
      ScrubContext context,
      Progress progress,
      StorageNode node,
      StorageReplica replica,
      BooleanSupplier isAbandoned) {
    this.context = context;
    this.progress = progress;
    this.node = node;
    this.replica = replica;
    this.isAbandoned = isAbandoned;
  }

  /// Returns a job for the same replica, which also ends when `isCanceled` becomes true.
  ScrubJob branch(BooleanSupplier isCanceled) {
    return new ScrubJob(
        context,
        progress,
        node,
        replica,
        () -> isAbandoned.getAsBoolean() || isCanceled.getAsBoolean());
  }

  StorageNode node() {
    return node;
  }

  StorageReplica replica() {
    return replica;
  }

  Partition partition() {
    return replica.partition();
  }

  boolean isAbandoned() {
    return isAbandoned.getAsBoolean() || replica.hasFailed();
  }

  private void requireWanted() throws IOException {
    if (isAbandoned()) {
      throw new IOException("the check was interrupted");
    }
  }

  /// @throws IOException unless the replica holds its group's lease
  void requireLeader() throws IOException {
    if (!replica.serves()) {
      throw new IOException("its leader has changed");
    }
  }

  /// Accounts for a read, and pauses if the rate requires it.
  void charge(long bytes) throws IOException {
    // This wait comes first, because only it ends when the job is abandoned.
    context.awaitResume(this::isAbandoned);
    requireWanted();
    progress.onRead(uncharged + bytes);
    uncharged = 0;
  }

  /// Reads the latest applied value of a key.
  byte @Nullable [] get(byte[] key) throws IOException {
    byte @Nullable [] value = replica.store().get(key);
    charge(LOOKUP_BYTES + (value == null ? 0L : value.length));
    return value;
  }

  void scan(Cursor cursor, PairVisitor visitor) throws IOException {
    while (cursor.next()) {
      byte[] key = cursor.key();
      byte[] value = cursor.value();
      visitor.visit(key, value);
      uncharged += (long) key.length + value.length;
      if (uncharged >= Work.SCRUB.slice()) {
        charge(0);
      }
    }
  }

  void scan(ItemStore store, List<StoredKeys.Range> ranges, PairVisitor visitor)
      throws IOException {
    for (StoredKeys.Range range : ranges) {
      try (Cursor cursor = store.scanOnce(range.from(), range.to())) {
        scan(cursor, visitor);
      }
    }
  }

  /// Waits until `source` returns a value.
  ///
  /// @param problem the error if it does not do so in time
  <T> T await(Supplier<@Nullable T> source, Duration timeout, String problem) throws IOException {
    long deadline = context.monotonicNanos() + timeout.toNanos();
    Backoff backoff =
        new Backoff(
            Duration.ofMillis(1), context.options().pollInterval().dividedBy(CHECKS_PER_POLL));
    for (int tries = 0; ; tries++) {
      @Nullable T value = source.get();
      if (value != null) {
        return value;
      }
      requireWanted();
      if (context.monotonicNanos() - deadline > 0) {
        throw new IOException(problem);
      }
      try {
        context.environment().tasks().pause(backoff.delay(tries));
      } catch (InterruptedException e) {
        throw interrupted(e);
      }
    }
  }

  void awaitTrue(BooleanSupplier condition, Duration timeout, String problem) throws IOException {
    await(() -> condition.getAsBoolean() ? Boolean.TRUE : null, timeout, problem);
  }

  /// Waits for the snapshot of a digest entry, which the caller must close.
  ScrubAccess.Snapshot snapshot(long entry) throws IOException {
    String subject = "its replica on node " + NodeIdentity.node(node.self());
    if (!replica.state().isServing()) {
      throw new RebuildingException(subject + " is being rebuilt");
    }
    return await(
        () -> replica.scrub().take(entry), context.options().catchUpTimeout(), subject + " lags");
  }

  /// Appends a digest entry to the group's log.
  void proposeDigest(long entry) throws IOException {
    replica.scrub().proposeDigest(entry);
  }

  private static IOException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new IOException("the node is shutting down", cause);
  }
}

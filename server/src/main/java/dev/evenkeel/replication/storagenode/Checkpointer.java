package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.engine.rpc.Messenger;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.Log;
import dev.evenkeel.engine.wal.LogPins;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.replica.DiskReserve;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.replica.StoreProgress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps the log short. When the log exceeds its limit, flushes the store and releases the records
/// that the store now covers.
final class Checkpointer implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Checkpointer.class.getName());

  /// The log may grow to this multiple of its limit while a member lags.
  private static final int LAGGING_FACTOR = 3;

  /// Shrinking takes several checkpoints, because the other members and the archive must first
  /// catch up.
  private static final int SHRINK_POLLS = 20;

  private static final int POLLS_PER_SHRINK = 5;

  private final Environment environment;
  private final ItemStore store;
  private final Log log;
  private final DiskReserve reserve;
  private final Messenger<NodeMessage> messenger;
  private final Collection<StorageReplica> replicas;
  private final Set<Long> dropped;
  private final StorageOptions options;

  /// A dedicated thread for flushes. A flush blocks in native code, which would pin the carrier of
  /// a virtual thread.
  private final Executor flushes;

  /// Held during a checkpoint.
  private final ReentrantLock checkpointLock = new ReentrantLock();

  /// The log's length at the last checkpoint. A log that stays long because a replica lags triggers
  /// no further checkpoint until it grows by a quarter of its limit.
  private int keptSegments;

  private final BackgroundTask task;
  private final AtomicInteger shrinkPolls = new AtomicInteger();
  private volatile boolean requested;
  private volatile boolean waitsForArchive;

  /// @param replicas a live view of the node's replicas
  /// @param dropped the dropped groups; each is removed from the set once its log records are
  ///   released
  Checkpointer(
      ReplicaContext node,
      Collection<StorageReplica> replicas,
      Set<Long> dropped,
      StorageOptions options) {
    this.environment = node.environment();
    this.store = node.store();
    this.log = node.log();
    this.reserve = node.reserve();
    this.messenger = node.messenger();
    this.replicas = replicas;
    this.dropped = dropped;
    this.options = options;
    this.flushes = environment.tasks().dedicated("store-flush");
    this.task = BackgroundTask.every("checkpointer", options.checkpointInterval(), this::poll);
  }

  BackgroundTask task() {
    return task;
  }

  /// Requests a checkpoint soon, regardless of the log's length.
  void request() {
    requested = true;
  }

  /// Requests a checkpoint, and the release of all log segments that an idle node does not need.
  void shrink() {
    shrinkPolls.set(SHRINK_POLLS);
    request();
  }

  /// See [ReplicaContext.ReplicaHost#waitsForArchive].
  boolean waitsForArchive() {
    return waitsForArchive;
  }

  /// Waits for any running checkpoint to finish and prevents further ones.
  @Override
  public void close() {
    checkpointLock.lock();
    try {
      task.stop();
    } finally {
      checkpointLock.unlock();
    }
  }

  /// Within the disk reserve, the log must reuse its segments instead of growing.
  private int segmentsMax() {
    return reserve.isReached() && log.hasSpace() ? 1 : options.logSegmentsMax();
  }

  private void poll() {
    int segments = log.liveSegments();
    boolean isLong = segments > segmentsMax();
    int shrinking = shrinkPolls.getAndUpdate(left -> Math.max(0, left - 1));
    if (shrinking > 0) {
      log.deleteSpares();
    }
    boolean isShrinkDue = shrinking > 0 && shrinking % POLLS_PER_SHRINK == 0 && segments > 1;
    boolean hasGrown = isLong && segments >= keptSegments + Math.ceilDiv(segmentsMax(), 4);
    ArchiveBacklog backlog = options.backlog();
    waitsForArchive = backlog.rejectsWrites() && backlog.isFull(segments);
    // While writes are rejected the log cannot grow, so keep checkpointing as the archive catches
    // up.
    if (requested || waitsForArchive || hasGrown || isShrinkDue) {
      requested = false;
      checkpointUnlessClosed();
    }
    if (hasGrown || !isLong) {
      keptSegments = isLong ? segments : 0;
    }
  }

  /// Takes a checkpoint now. Blocks.
  void checkpointUnlessClosed() {
    checkpointLock.lock();
    try {
      if (!task.isStopped()) {
        checkpoint();
      }
    } finally {
      checkpointLock.unlock();
    }
  }

  /// Makes the store durable without releasing any of the log. Blocks; returns false on failure.
  boolean flushUnlessClosed() {
    checkpointLock.lock();
    try {
      return !task.isStopped() && flush();
    } finally {
      checkpointLock.unlock();
    }
  }

  private boolean flush() {
    // The store would wait for the log too, but in native code.
    log.sync(log.appended()).join();
    return CompletableFuture.supplyAsync(this::flushStore, flushes).join();
  }

  /// Takes a checkpoint. Everything applied before the flush starts is durable when it finishes.
  private void checkpoint() {
    record Prepared(StoreProgress progress, CompletableFuture<StoreProgress.Saved> saved) {}
    LogPins pins = log.pins(shrinkPolls.get() > 0 ? 1 : segmentsMax()).join();
    Set<Long> pinning = new HashSet<>(pins.groups());
    List<Prepared> prepared = new ArrayList<>();
    List<Long> droppedBefore = new ArrayList<>(dropped);
    for (StorageReplica replica : replicas) {
      StoreProgress progress = replica.progress();
      if (progress.isUnsaved() || progress.awaitsFlush() || pinning.contains(replica.group())) {
        prepared.add(new Prepared(progress, progress.save()));
      }
    }
    prepared.forEach(each -> each.saved.join());
    if (!flush()) {
      // An idle replica would be left out of later checkpoints, and never count as stored.
      prepared.forEach(each -> each.progress.markUnsaved());
      return;
    }
    boolean mustShrink = log.liveSegments() > LAGGING_FACTOR * segmentsMax();
    if (mustShrink) {
      messenger.connected().forEach(peer -> messenger.send(peer, new ReplicaMessage.Flush()));
    }
    ArchiveBacklog backlog = options.backlog();
    boolean isArchived = backlog.rejectsWrites() || !backlog.isFull(log.liveSegments());
    prepared.forEach(
        each -> each.progress.onFlushed(each.saved.join(), pins.segment(), mustShrink, isArchived));
    droppedBefore.forEach(log::drop);
    droppedBefore.forEach(dropped::remove);
  }

  private boolean flushStore() {
    try {
      store.flush();
      return true;
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "checkpoint postponed: " + e.getMessage());
      return false;
    }
  }
}

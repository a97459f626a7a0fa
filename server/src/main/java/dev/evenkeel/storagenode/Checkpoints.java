package dev.evenkeel.storagenode;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.replica.StoreProgress;
import dev.evenkeel.rpc.Messenger;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.wal.Log;
import dev.evenkeel.wal.LogPins;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps the log short. When the log exceeds its limit, flushes the store and releases the records
/// that the store now covers.
final class Checkpoints implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Checkpoints.class.getName());

  /// The log may grow to this multiple of its limit while a member lags.
  private static final int SPARE_FACTOR = 3;

  private final Environment environment;
  private final ItemStore store;
  private final Log log;
  private final Messenger<NodeMessage> messenger;
  private final Collection<StorageReplica> replicas;
  private final Set<Long> ended;
  private final StorageOptions options;

  /// A dedicated thread for flushes. A flush blocks in native code, which would pin the carrier of
  /// a virtual thread.
  private final Executor flushes;

  /// Held during a checkpoint.
  private final ReentrantLock taking = new ReentrantLock();

  /// The log's length at the last checkpoint. A log that stays long because a replica lags triggers
  /// no further checkpoint until it grows.
  private int keptSegments;

  private final Routine routine;
  private volatile boolean wanted;
  private volatile boolean waitsForArchive;

  /// @param replicas a live view of the node's replicas
  /// @param ended the dropped groups; each is removed from the set once its log records are
  ///     released
  Checkpoints(
      NodeParts node,
      Collection<StorageReplica> replicas,
      Set<Long> ended,
      StorageOptions options) {
    this.environment = node.environment();
    this.store = node.store();
    this.log = node.log();
    this.messenger = node.messenger();
    this.replicas = replicas;
    this.ended = ended;
    this.options = options;
    this.flushes = environment.tasks().dedicated("store-flush");
    this.routine =
        new Routine(environment.tasks(), "checkpoints", options.checkpointInterval(), this::look);
  }

  void start() {
    routine.start();
  }

  /// Requests a checkpoint soon, regardless of the log's length.
  void want() {
    wanted = true;
  }

  /// See [NodeParts.Watch#waitsForArchive].
  boolean waitForArchive() {
    return waitsForArchive;
  }

  /// Waits for any running checkpoint to finish and prevents further ones.
  @Override
  public void close() {
    taking.lock();
    try {
      routine.close();
    } finally {
      taking.unlock();
    }
  }

  private void look() {
    int segments = log.liveSegments();
    boolean isLong = segments > options.logSegmentsMax();
    ArchiveBacklog backlog = options.backlog();
    waitsForArchive = backlog.refusesWrites() && backlog.isFull(segments);
    // While writes are rejected the log cannot grow, so keep checkpointing as the archive catches
    // up.
    if (wanted || waitsForArchive || (isLong && segments > keptSegments)) {
      wanted = false;
      checkpointUnlessClosed();
    }
    keptSegments = isLong ? Math.max(keptSegments, segments) : 0;
  }

  /// Takes a checkpoint now. Blocks.
  void checkpointUnlessClosed() {
    taking.lock();
    try {
      if (!routine.isClosed()) {
        checkpoint();
      }
    } finally {
      taking.unlock();
    }
  }

  /// Makes the store durable without releasing any of the log. Blocks; returns false on failure.
  boolean flushUnlessClosed() {
    taking.lock();
    try {
      return !routine.isClosed() && flush();
    } finally {
      taking.unlock();
    }
  }

  private boolean flush() {
    return CompletableFuture.supplyAsync(this::isFlushed, flushes).join();
  }

  /// Takes a checkpoint. Everything applied before the flush starts is durable when it finishes.
  private void checkpoint() {
    record Prepared(StoreProgress progress, CompletableFuture<StoreProgress.Saved> saved) {}
    LogPins pins = log.pins(options.logSegmentsMax()).join();
    Set<Long> pinning = new HashSet<>(pins.groups());
    List<Prepared> prepared = new ArrayList<>();
    List<Long> endedBefore = new ArrayList<>(ended);
    for (StorageReplica replica : replicas) {
      StoreProgress progress = replica.progress();
      if (progress.isUnsaved() || progress.awaitsFlush() || pinning.contains(replica.group())) {
        prepared.add(new Prepared(progress, progress.save()));
      }
    }
    prepared.forEach(each -> each.saved.join());
    if (!flush()) {
      return;
    }
    boolean mustShrink = log.liveSegments() > SPARE_FACTOR * options.logSegmentsMax();
    if (mustShrink) {
      messenger.connected().forEach(peer -> messenger.send(peer, new NodeMessage.WriteOut()));
    }
    ArchiveBacklog backlog = options.backlog();
    boolean isArchived = backlog.refusesWrites() || !backlog.isFull(log.liveSegments());
    prepared.forEach(
        each -> each.progress.flushed(each.saved.join(), pins.segment(), mustShrink, isArchived));
    endedBefore.forEach(log::drop);
    endedBefore.forEach(ended::remove);
  }

  private boolean isFlushed() {
    try {
      store.flush();
      return true;
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "checkpoint postponed: " + e.getMessage());
      return false;
    }
  }
}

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

/// Keeps the log short: when it has grown over its bound, makes the store durable and releases what
/// the store then holds.
final class Checkpoints implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Checkpoints.class.getName());

  /// For a member that lags the log is kept so many times longer.
  private static final int SPARE_FACTOR = 3;

  private final Environment environment;
  private final ItemStore store;
  private final Log log;
  private final Messenger<NodeMessage> messenger;
  private final Collection<StorageReplica> replicas;
  private final Set<Long> ended;
  private final StorageOptions options;

  /// A flush holds its thread up inside native code, and with a virtual thread all that share its
  /// carrier.
  private final Executor flushes;

  /// Held while a checkpoint is taken.
  private final ReentrantLock taking = new ReentrantLock();

  /// A log that is long since another replica lags brings no checkpoint on until it grows.
  private int keptSegments;

  private final Routine routine;
  private volatile boolean wanted;
  private volatile boolean waitsForArchive;

  /// @param replicas a live view
  /// @param ended groups that are no more; a group is taken out when the log has let go of it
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

  /// Takes one soon, however short the log is.
  void want() {
    wanted = true;
  }

  /// See [NodeParts.Watch#waitsForArchive].
  boolean waitForArchive() {
    return waitsForArchive;
  }

  /// Returns when no checkpoint is being taken, nor will be.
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
    // While nobody may write only the archive makes it shorter.
    if (wanted || waitsForArchive || (isLong && segments > keptSegments)) {
      wanted = false;
      checkpointUnlessClosed();
    }
    keptSegments = isLong ? Math.max(keptSegments, segments) : 0;
  }

  /// Takes one now. Blocks.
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

  /// What was applied before the flush began is durable when it has finished.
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
      LOGGER.log(System.Logger.Level.WARNING, "checkpoint put off: " + e.getMessage());
      return false;
    }
  }
}

package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.BulkWriter;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.PartitionStats;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Loads the initial items of a restored group directly into a replica's store, bypassing the log.
///
/// The log of such a group starts after [#SLOT], and all members start without state, like joining
/// replicas. Every member computes the same state for that slot, so [SnapshotInstaller] treats it
/// as an ordinary snapshot. A replica that cannot be preloaded fetches a snapshot from a member
/// that was.
///
/// Unless noted otherwise, methods may block and must not be called concurrently.
public final class Preload implements AutoCloseable {
  /// The slot that represents the preloaded items. It never has a log entry.
  public static final long SLOT = 1;

  /// How often to check whether a busy node can accept more items.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  /// Items up to this total size are written in ordinary batches, because a small partition does
  /// not justify its own file.
  private static final long BATCHED_BYTES = 1 << 20;

  private static final long BULK_BYTES = 64L << 20;

  private final StorageReplica replica;
  private final ReplicaContext node;
  private final Executor files;

  /// Whether data left by an earlier attempt has been deleted from the store.
  private boolean isCleared;

  /// Buffers the items that are not in the store yet; null if there are none.
  private @Nullable BulkWriter bulkWriter;

  private long bulkBytes;
  private boolean hasLostItems;
  private volatile PartitionStats totals = PartitionStats.NONE;
  private volatile String problem;

  /// @param previous the previous attempt, whose problem is reported until this one has stored
  ///   something
  Preload(StorageReplica replica, ReplicaContext node, Executor files, @Nullable Preload previous) {
    this.replica = replica;
    this.node = node;
    this.files = files;
    this.problem = previous == null ? "" : previous.problem;
  }

  /// Starts a preload from scratch.
  ///
  /// @param replica a replica of a restored group
  /// @param files runs work that blocks on disk I/O in native code
  /// @return null if the replica already has its state or is fetching it from another member
  public static @Nullable Preload begin(StorageReplica replica, Executor files) {
    return SerialWork.await(
            replica.serial(),
            () -> Optional.ofNullable(replica.snapshotInstaller().beginPreload(files)))
        .orElse(null);
  }

  /// Returns a replica's loading progress, whether from a preload or a snapshot. Thread-safe.
  public static PlacementMessage.Preloaded progress(StorageReplica replica) {
    ReplicaState state = replica.state();
    if (state.isServing()) {
      return new PlacementMessage.Preloaded(
          state.items().bytes(), replica.progress().durableSlot() >= SLOT, "");
    }
    @Nullable Preload preload = replica.snapshotInstaller().preload();
    return preload == null
        ? new PlacementMessage.Preloaded(0, false, "")
        : new PlacementMessage.Preloaded(preload.totals.pair(0).bytes(), false, preload.problem);
  }

  /// Returns the bytes that a replica has loaded, divided by the size of its group. Thread-safe.
  public static long shareOfLoadedBytes(StorageReplica replica) {
    return progress(replica).bytes()
        / Math.max(1, replica.state().membership().configuration().members().size());
  }

  /// Whether the replica is still waiting for this preload. Thread-safe.
  public boolean isActive() {
    return replica.snapshotInstaller().preload() == this && !replica.hasFailed();
  }

  /// Reports that the preload is blocked. In the meantime the replica tries to fetch a snapshot
  /// from other members.
  public void reportBlocked(String reason) {
    problem = reason;
  }

  /// Whether the preload is not blocked. Thread-safe.
  boolean isUnblocked() {
    return problem.isEmpty();
  }

  /// Whether a failure has lost some added items, so that the caller must start a new preload.
  public boolean hasLostItems() {
    return hasLostItems;
  }

  /// Adds the next items, waiting until client traffic leaves capacity for them.
  ///
  /// @param items contains only puts, with the items in key order
  /// @throws IOException if the items were not stored; the call may be retried unless
  ///   [#hasLostItems] is true
  public void add(Command items) throws IOException, InterruptedException {
    awaitCapacity();
    clear();
    boolean isLarge = totals.pair(0).bytes() >= BATCHED_BYTES;
    List<Command.Mutation.Put> ordered = new ArrayList<>();
    try (Batch batch = node.store().batch()) {
      for (Command.Mutation mutation : items.mutations()) {
        Command.Mutation.Put put = (Command.Mutation.Put) mutation;
        if (isLarge && StoredKeys.isOf(StoredKeys.Kind.ITEM, put.key())) {
          ordered.add(put);
        } else {
          batch.put(put.key(), put.value());
        }
      }
      if (batch.changes() > 0) {
        ifActive(() -> node.store().write(batch));
      }
    }
    addToBulk(ordered, BULK_BYTES);
    problem = "";
    totals = totals.plus(items.statsDelta());
    replica.limiter().recordLoad(Capacity.writeHalves(0, items.statsDelta().pair(0).bytes()));
  }

  /// @param fullAt the size at which the buffered items are committed to the store
  private void addToBulk(List<Command.Mutation.Put> items, long fullAt) throws IOException {
    try {
      runOn(
          files,
          () -> {
            for (Command.Mutation.Put item : items) {
              bulkWriter().put(item.key(), item.value());
              node.jobs().restore().yieldAfter(item.value().length);
              bulkBytes += (long) item.key().length + item.value().length;
            }
          });
      @Nullable BulkWriter full = bulkWriter;
      if (full != null && bulkBytes >= fullAt) {
        runOn(files, full::seal);
        ifActive(full::commit);
        close();
      }
    } catch (IOException e) {
      hasLostItems = true;
      close();
      throw e;
    }
  }

  private BulkWriter bulkWriter() throws IOException {
    if (bulkWriter == null) {
      bulkWriter = node.store().bulkWriter();
      bulkBytes = 0;
    }
    return bulkWriter;
  }

  /// Deletes data left by an earlier attempt, but only if there is any. A bulk load must be ordered
  /// after every deletion of its keys, and blocks all writes while such a deletion is still in
  /// memory.
  private void clear() throws IOException {
    if (!isCleared && hasLeftovers()) {
      try (Batch batch = node.store().batch()) {
        replica.snapshotInstaller().clear(batch);
        ifActive(() -> node.store().write(batch));
      }
      runOn(files, node.store()::flush);
    }
    isCleared = true;
  }

  private boolean hasLeftovers() throws IOException {
    for (StoredKeys.Range range : PartitionKeys.everything(replica.partition())) {
      try (Cursor cursor = node.store().scan(range.from(), range.to(), false)) {
        if (cursor.next()) {
          return true;
        }
      }
    }
    return false;
  }

  /// Blocks until client traffic leaves capacity for more items.
  ///
  /// @throws IOException if the disk is nearly full
  public void awaitCapacity() throws IOException, InterruptedException {
    while (node.reserve().hasSpareSpace()) {
      if (!isActive() || (!node.store().isBusy() && replica.limiter().mayLoad())) {
        return;
      }
      node.environment().tasks().pause(POLL_INTERVAL);
    }
    throw new IOException("the disk is nearly full");
  }

  /// Completes the preload after all items have been added.
  public void finish() throws IOException {
    clear();
    addToBulk(List.of(), 0);
    ifActive(() -> replica.snapshotInstaller().preloaded(totals));
  }

  /// Discards the items that are not in the store yet.
  @Override
  public void close() {
    if (bulkWriter != null) {
      bulkWriter.close();
      bulkWriter = null;
    }
  }

  private interface Change {
    void run() throws IOException;
  }

  /// Runs the change on the serial executor, so that it cannot race with closing the replica or
  /// installing a snapshot.
  private void ifActive(Change change) throws IOException {
    runOn(
        work -> files.execute(() -> replica.serial().execute(work)),
        () -> {
          if (isActive()) {
            change.run();
          }
        });
  }

  private static void runOn(Executor executor, Change change) throws IOException {
    try {
      SerialWork.await(
          executor,
          () -> {
            change.run();
            return true;
          });
    } catch (CompletionException e) {
      throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
    }
  }
}

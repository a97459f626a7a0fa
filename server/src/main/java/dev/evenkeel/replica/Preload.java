package dev.evenkeel.replica;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.partition.Command;
import dev.evenkeel.partition.Growth;
import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.Bulk;
import dev.evenkeel.storage.Cursor;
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
/// replicas. Every member computes the same state for that slot, so [Restore] treats it as an
/// ordinary snapshot. A replica that cannot be preloaded fetches a snapshot from a member that was.
///
/// Unless noted otherwise, methods may block and must not be called concurrently.
public final class Preload implements AutoCloseable {
  /// The slot that represents the preloaded items. It never has a log entry.
  public static final long SLOT = 1;

  /// How often to check whether a busy node can accept more items.
  private static final Duration LOOK = Duration.ofMillis(2);

  /// Items up to this total size are written in ordinary batches, because a small partition does
  /// not justify its own file.
  private static final long BATCHED_BYTES = 1 << 20;

  private static final long BULK_BYTES = 64L << 20;

  private final StorageReplica replica;
  private final NodeParts node;
  private final Executor files;

  /// Whether data left by an earlier attempt has been deleted from the store.
  private boolean isCleared;

  /// Buffers the items that are not in the store yet; null if there are none.
  private @Nullable Bulk bulk;

  private long bulkBytes;
  private boolean isSpoilt;
  private volatile Growth totals = Growth.NONE;
  private volatile String problem;

  /// @param former the previous attempt, whose problem is reported until this one has stored
  ///     something
  Preload(StorageReplica replica, NodeParts node, Executor files, @Nullable Preload former) {
    this.replica = replica;
    this.node = node;
    this.files = files;
    this.problem = former == null ? "" : former.problem;
  }

  /// Starts a preload from scratch.
  ///
  /// @param replica a replica of a restored group
  /// @param files runs work that blocks on disk I/O in native code
  /// @return null if the replica already has its state or is fetching it from another member
  public static @Nullable Preload begin(StorageReplica replica, Executor files) {
    return SerialWork.await(
            replica.serial(), () -> Optional.ofNullable(replica.restore().beginPreload(files)))
        .orElse(null);
  }

  /// Returns a replica's loading progress, whether from a preload or a snapshot. Thread-safe.
  public static NodeMessage.Preloaded standing(StorageReplica replica) {
    ReplicaState state = replica.state();
    if (state.isServing()) {
      return new NodeMessage.Preloaded(
          state.items().bytes(), replica.progress().durableSlot() >= SLOT, "");
    }
    @Nullable Preload preload = replica.restore().preload();
    return preload == null
        ? new NodeMessage.Preloaded(0, false, "")
        : new NodeMessage.Preloaded(preload.totals.pair(0).bytes(), false, preload.problem);
  }

  /// Whether the replica is still waiting for this preload. Thread-safe.
  public boolean isWanted() {
    return replica.restore().preload() == this && !replica.hasFailed();
  }

  /// Reports that the preload is blocked. In the meantime the replica tries to fetch a snapshot
  /// from other members.
  public void waits(String why) {
    problem = why;
  }

  /// Whether the preload is not blocked. Thread-safe.
  boolean goesOn() {
    return problem.isEmpty();
  }

  /// Whether a failure has lost some added items, so that the caller must start a new preload.
  public boolean isSpoilt() {
    return isSpoilt;
  }

  /// Adds the next items, waiting until client traffic leaves capacity for them.
  ///
  /// @param items contains only puts, with the items in key order
  /// @throws IOException if the items were not stored; the call may be retried unless [#isSpoilt]
  ///     is true
  public void add(Command items) throws IOException, InterruptedException {
    awaitRoom();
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
        ifWanted(() -> node.store().write(batch));
      }
    }
    addToBulk(ordered, BULK_BYTES);
    problem = "";
    totals = totals.plus(items.growth());
    replica.use().loaded(Capacity.writeHalves(0, items.growth().pair(0).bytes()));
  }

  /// @param fullAt the size at which the buffered items are committed to the store
  private void addToBulk(List<Command.Mutation.Put> items, long fullAt) throws IOException {
    try {
      on(
          files,
          () -> {
            for (Command.Mutation.Put item : items) {
              bulk().put(item.key(), item.value());
              bulkBytes += (long) item.key().length + item.value().length;
            }
          });
      @Nullable Bulk full = bulk;
      if (full != null && bulkBytes >= fullAt) {
        on(files, full::seal);
        ifWanted(full::commit);
        close();
      }
    } catch (IOException e) {
      isSpoilt = true;
      close();
      throw e;
    }
  }

  private Bulk bulk() throws IOException {
    if (bulk == null) {
      bulk = node.store().bulk();
      bulkBytes = 0;
    }
    return bulk;
  }

  /// Deletes data left by an earlier attempt, but only if there is any. A bulk load must be ordered
  /// after every deletion of its keys, and blocks all writes while such a deletion is still in
  /// memory.
  private void clear() throws IOException {
    if (!isCleared && hasLeftovers()) {
      try (Batch batch = node.store().batch()) {
        replica.restore().clear(batch);
        ifWanted(() -> node.store().write(batch));
      }
      on(files, node.store()::flush);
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
  public void awaitRoom() throws IOException, InterruptedException {
    while (replica.log().hasRoomToSpare()) {
      if (!isWanted() || (!node.store().isBusy() && replica.use().mayLoad())) {
        return;
      }
      node.environment().tasks().pause(LOOK);
    }
    throw new IOException("the disk is nearly full");
  }

  /// Completes the preload after all items have been added.
  public void finish() throws IOException {
    clear();
    addToBulk(List.of(), 0);
    ifWanted(() -> replica.restore().preloaded(totals));
  }

  /// Discards the items that are not in the store yet.
  @Override
  public void close() {
    if (bulk != null) {
      bulk.close();
      bulk = null;
    }
  }

  private interface Change {
    void make() throws IOException;
  }

  /// Runs the change on the serial executor, so that it cannot race with closing the replica or
  /// installing a snapshot.
  private void ifWanted(Change change) throws IOException {
    on(
        work -> files.execute(() -> replica.serial().execute(work)),
        () -> {
          if (isWanted()) {
            change.make();
          }
        });
  }

  private static void on(Executor executor, Change change) throws IOException {
    try {
      SerialWork.await(
          executor,
          () -> {
            change.make();
            return true;
          });
    } catch (CompletionException e) {
      throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
    }
  }
}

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

/// Fills the store of a replica whose group begins with items, past the log.
///
/// The log of such a group begins behind [#SLOT], and all its members begin like one that joins:
/// without state. The state as of that slot is the same wherever it is worked out, so to [Restore]
/// it is a snapshot like any other. A replica that cannot be preloaded gets one from a member that
/// was.
///
/// One thread at a time, which may block, unless a method says otherwise.
public final class Preload implements AutoCloseable {
  /// Stands for the items; it never has an entry.
  public static final long SLOT = 1;

  /// How often a node is asked again that has other things to do.
  private static final Duration LOOK = Duration.ofMillis(2);

  /// The first items go in by batches: a small partition is not worth a file of its own.
  private static final long BATCHED_BYTES = 1 << 20;

  private static final long BULK_BYTES = 64L << 20;

  private final StorageReplica replica;
  private final NodeParts node;
  private final Executor files;

  /// Whether the store is rid of what an earlier attempt has left.
  private boolean isCleared;

  /// Items that are not in the store yet; null for none.
  private @Nullable Bulk bulk;

  private long bulkBytes;
  private boolean isSpoilt;
  private volatile Growth totals = Growth.NONE;
  private volatile String problem;

  /// @param former attempt, whose problem stands until this one has stored something
  Preload(StorageReplica replica, NodeParts node, Executor files, @Nullable Preload former) {
    this.replica = replica;
    this.node = node;
    this.files = files;
    this.problem = former == null ? "" : former.problem;
  }

  /// Begins from nothing.
  ///
  /// @param replica of a group that begins with items
  /// @param files for what waits for the disk inside native code
  /// @return null where it has its state, or gets it from another member
  public static @Nullable Preload begin(StorageReplica replica, Executor files) {
    return SerialWork.await(
            replica.serial(), () -> Optional.ofNullable(replica.restore().beginPreload(files)))
        .orElse(null);
  }

  /// How far a replica has come, by whatever way. Any thread.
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

  /// Whether the replica still waits for this. Any thread.
  public boolean isWanted() {
    return replica.restore().preload() == this && !replica.hasFailed();
  }

  /// It cannot go on for now; meanwhile the replica asks other members.
  public void waits(String why) {
    problem = why;
  }

  /// Any thread.
  boolean goesOn() {
    return problem.isEmpty();
  }

  /// Whether a failure has lost items that were added: then another has to begin.
  public boolean isSpoilt() {
    return isSpoilt;
  }

  /// Takes the next items, when clients leave room for that.
  ///
  /// @param items nothing but puts; those of items in the order of their keys
  /// @throws IOException when they are not taken; they may be added again unless it [#isSpoilt]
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

  /// @param fullAt from so many bytes on the bulk goes into the store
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

  /// Deletes nothing where nothing is: a bulk has to lie above every deletion of its keys, and
  /// holds all writes up while one is in memory.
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

  /// Returns when clients leave room for more.
  ///
  /// @throws IOException when the disk is nearly full
  public void awaitRoom() throws IOException, InterruptedException {
    while (replica.log().hasRoomToSpare()) {
      if (!isWanted() || (!node.store().isBusy() && replica.use().mayLoad())) {
        return;
      }
      node.environment().tasks().pause(LOOK);
    }
    throw new IOException("the disk is nearly full");
  }

  /// All items were added.
  public void finish() throws IOException {
    clear();
    addToBulk(List.of(), 0);
    ifWanted(() -> replica.restore().preloaded(totals));
  }

  /// Drops what is not in the store.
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

  /// On the serial executor, where the replica is also ended or given a snapshot.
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

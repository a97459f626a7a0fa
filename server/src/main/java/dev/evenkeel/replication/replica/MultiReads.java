package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.admission.PartitionLimiter;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import dev.evenkeel.platform.memory.MemoryShortage;
import dev.evenkeel.replication.partition.ChangedKeys;
import dev.evenkeel.replication.partition.LockTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads several items of a partition atomically, on its leader. Accessed only on the serial
/// executor.
///
/// Items that are not in memory are read on another thread. The serial executor then checks that
/// none of them has changed in the meantime.
final class MultiReads {
  /// The maximum number of attempts when items change while being read.
  private static final int ATTEMPTS_MAX = 4;

  private final StorageReplica replica;
  private final Reads reads;
  private final ItemStore store;
  private final Environment environment;

  MultiReads(StorageReplica replica, ReplicaContext node, Reads reads) {
    this.reads = reads;
    this.replica = replica;
    this.store = node.store();
    this.environment = node.environment();
  }

  void handle(Request.MultiRead request, Consumer<MultiReadOutcome> done) {
    switch (request) {
      case Request.ReadItems(_, var keys) -> admit(keys, done);
      case Request.ValidateReads(_, var keys, long since) -> done.accept(validate(keys, since));
      case Request.ReadUpdates(_, long since) -> readUpdates(since, done);
    }
  }

  /// Like transactional writes, these reads are throttled only where throughput limits are
  /// enforced.
  private void admit(List<byte[]> keys, Consumer<MultiReadOutcome> done) {
    keys.forEach(reads::sample);
    PartitionLimiter limiter = reads.limiter();
    if (limiter.isLimited() && !limiter.mayRead() && replica.serves()) {
      done.accept(new ReadRejected(ApiException.busyPartition()));
      return;
    }
    new ItemsRead(keys, done).attempt(false);
  }

  private void readUpdates(long since, Consumer<MultiReadOutcome> done) {
    MultiReadOutcome rejection = rejection(List.of());
    if (rejection != null) {
      done.accept(rejection);
      return;
    }
    List<ChangedKeys.Change> changes = replica.applier().changedKeys().since(since);
    long slot = replica.state().appliedSlot();
    if (changes == null || changes.isEmpty()) {
      done.accept(
          ifLeaseHeld(new MultiReadOutcome.Updates(slot, changes != null, List.of(), List.of())));
      return;
    }
    environment
        .tasks()
        .reads()
        .execute(() -> {
          try {
            done.accept(ifLeaseHeld(page(changes, slot)));
          } catch (IOException e) {
            done.accept(failure(e));
          }
        });
  }

  /// Reads the changed items, oldest change first. A page ends only between two slots, because the
  /// next page starts after a slot. An item may be newer than the page's slot, in which case it is
  /// reported again. Blocks on disk I/O.
  private MultiReadOutcome.Updates page(List<ChangedKeys.Change> changes, long appliedSlot)
      throws IOException {
    List<Bytes> keys = new ArrayList<>();
    List<@Nullable BinaryItem> items = new ArrayList<>();
    long bytes = 0;
    long reached = 0;
    for (ChangedKeys.Change change : changes) {
      if (bytes >= MultiReadOutcome.Updates.PAGE_BYTES && change.slot() > reached) {
        return new MultiReadOutcome.Updates(reached, false, keys, items);
      }
      keys.add(change.key());
      items.add(item(change.key().array()));
      bytes += BinaryItem.weightOf(items.getLast());
      reached = change.slot();
    }
    return new MultiReadOutcome.Updates(appliedSlot, true, keys, items);
  }

  /// One request for several items, with its memory.
  private final class ItemsRead {
    private final List<byte[]> keys;
    private final Consumer<MultiReadOutcome> done;
    private final Reservation memory = reads.memory().open();
    private final List<@Nullable BinaryItem> items = new ArrayList<>();
    private long bytes;
    private int attempts = 1;

    ItemsRead(List<byte[]> keys, Consumer<MultiReadOutcome> done) {
      this.keys = keys;
      this.done = done;
    }

    void attempt(boolean isLongStep) {
      MultiReadOutcome rejection = rejection(keys);
      if (rejection != null) {
        complete(rejection);
        return;
      }
      // Start tracking changes before reading. A job that only needs a position reads no keys, but
      // in
      // every partition, and the trackers would fill a small heap.
      if (!keys.isEmpty()) {
        replica.applier().recent();
      }
      long slot = replica.state().appliedSlot();
      items.clear();
      bytes = 0;
      for (byte[] key : keys) {
        if (!isLongStep && bytes > LongStep.SHORT_BYTES_MAX) {
          replica.serial().execute(new LongStep(() -> attempt(true)));
          return;
        }
        Lookup lookup = store.lookup(key);
        if (lookup instanceof Lookup.OnDisk) {
          environment.tasks().lookups().execute(() -> readRestFromDisk(slot));
          return;
        }
        if (!tryAdd(lookup instanceof Lookup.Found found ? BinaryItem.wrap(found.value()) : null)) {
          return;
        }
      }
      complete(ifLeaseHeld(new MultiReadOutcome.Items(slot, items)));
    }

    private void readRestFromDisk(long slot) {
      try {
        for (byte[] key : keys.subList(items.size(), keys.size())) {
          if (!tryAdd(item(key))) {
            return;
          }
        }
      } catch (IOException e) {
        complete(failure(e));
        return;
      }
      replica.serial().execute(() -> completeIfUnchanged(slot));
    }

    private void completeIfUnchanged(long slot) {
      MultiReadOutcome validation = validate(keys, slot);
      if (validation instanceof MultiReadOutcome.Items) {
        complete(new MultiReadOutcome.Items(slot, items));
      } else if (validation instanceof MultiReadOutcome.Conflict && attempts++ < ATTEMPTS_MAX) {
        attempt(false);
      } else {
        complete(validation);
      }
    }

    /// Returns false if the item does not fit, in which case the request has been rejected.
    private boolean tryAdd(@Nullable BinaryItem item) {
      items.add(item);
      bytes += BinaryItem.weightOf(item);
      boolean isTooLarge = bytes > Limits.TRANSACTION_BYTES_MAX;
      if (!isTooLarge && memory.tryResize(Limits.STORED_BYTES_PER_BYTE * bytes)) {
        return true;
      }
      ApiException error =
          isTooLarge ? ApiException.responseTooLarge() : ApiException.of(new MemoryShortage(false));
      complete(ifLeaseHeld(new ReadRejected(error)));
      return false;
    }

    private void complete(MultiReadOutcome outcome) {
      if (outcome instanceof MultiReadOutcome.Items) {
        for (BinaryItem item : items) {
          reads
              .limiter()
              .recordRead(Capacity.HALVES * Capacity.readHalves(BinaryItem.sizeOf(item), true));
        }
      }
      done.accept(outcome);
      memory.close();
    }
  }

  /// Reads one item. Blocks on disk I/O.
  private @Nullable BinaryItem item(byte[] key) throws IOException {
    byte[] value = store.get(key);
    return value == null ? null : BinaryItem.wrap(value);
  }

  private MultiReadOutcome failure(IOException cause) {
    return reads.redirects(cause)
        ? replica.notLeader()
        : new ReadFailed(String.valueOf(cause.getMessage()));
  }

  private MultiReadOutcome validate(List<byte[]> keys, long since) {
    MultiReadOutcome rejection = rejection(keys);
    if (rejection != null) {
      return rejection;
    }
    for (int i = 0; i < keys.size(); i++) {
      if (!replica.applier().recent().isUnchangedSince(keys.get(i), since)) {
        return new MultiReadOutcome.Conflict(i);
      }
    }
    return ifLeaseHeld(new MultiReadOutcome.Items(since, List.of()));
  }

  private @Nullable MultiReadOutcome rejection(List<byte[]> keys) {
    boolean isOutOfRange =
        keys.stream().anyMatch(key -> !PartitionKeys.isIn(replica.partition(), key));
    if (replica.lease() == null || replica.schema().isRetired() || isOutOfRange) {
      return replica.notLeader();
    }
    LockTable locks = replica.applier().locks();
    for (int i = 0; i < keys.size(); i++) {
      if (locks.isLocked(keys.get(i))) {
        return new MultiReadOutcome.Conflict(i);
      }
    }
    return null;
  }

  /// Returns the outcome only if the lease is still held after the read.
  private MultiReadOutcome ifLeaseHeld(MultiReadOutcome outcome) {
    return replica.lease() == null ? replica.notLeader() : outcome;
  }
}

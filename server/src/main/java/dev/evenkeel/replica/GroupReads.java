package dev.evenkeel.replica;

import dev.evenkeel.admission.PartitionUse;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.Refused;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.TogetherOutcome;
import dev.evenkeel.message.Unreadable;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.model.Limits;
import dev.evenkeel.partition.ChangedKeys;
import dev.evenkeel.partition.Locks;
import dev.evenkeel.partition.RecentChanges;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.Lookup;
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
final class GroupReads {
  /// The maximum number of attempts when items change while being read.
  private static final int LOOKS_MAX = 4;

  private final StorageReplica replica;
  private final Reads reads;
  private final ItemStore store;
  private final Environment environment;

  GroupReads(StorageReplica replica, NodeParts node, Reads reads) {
    this.reads = reads;
    this.replica = replica;
    this.store = node.store();
    this.environment = node.environment();
  }

  void answer(Request.Together request, Consumer<TogetherOutcome> done) {
    switch (request) {
      case Request.ReadTogether(_, var keys) -> admit(keys, done);
      case Request.StillTogether(_, var keys, long since) -> done.accept(still(keys, since));
      case Request.ReadNews(_, long since) -> news(since, done);
    }
  }

  /// Like transactional writes, these reads are throttled only where throughput limits are
  /// enforced.
  private void admit(List<byte[]> keys, Consumer<TogetherOutcome> done) {
    keys.forEach(reads::remember);
    PartitionUse use = reads.use();
    if (use.isLimited() && !use.mayRead() && replica.serves()) {
      done.accept(new Refused(ApiException.busyPartition()));
      return;
    }
    read(
        keys,
        1,
        outcome -> {
          if (outcome instanceof TogetherOutcome.Items(_, var items)) {
            items.forEach(item ->
                use.hasRead(Capacity.HALVES * Capacity.readHalves(BinaryItem.sizeOf(item), true)));
          }
          done.accept(outcome);
        });
  }

  private void news(long since, Consumer<TogetherOutcome> done) {
    TogetherOutcome refusal = refusal(List.of());
    if (refusal != null) {
      done.accept(refusal);
      return;
    }
    List<ChangedKeys.Change> changes = replica.applier().followed().since(since);
    long slot = replica.state().appliedSlot();
    if (changes == null || changes.isEmpty()) {
      done.accept(held(new TogetherOutcome.News(slot, changes != null, List.of(), List.of())));
      return;
    }
    environment
        .tasks()
        .reads()
        .execute(() -> {
          try {
            done.accept(held(page(changes, slot)));
          } catch (IOException e) {
            done.accept(new Unreadable(String.valueOf(e.getMessage())));
          }
        });
  }

  /// Reads the changed items, oldest change first. A page ends only between two slots, because the
  /// next page starts after a slot. An item may be newer than the page's slot, in which case it is
  /// reported again. Blocks on disk I/O.
  private TogetherOutcome.News page(List<ChangedKeys.Change> changes, long appliedSlot)
      throws IOException {
    List<Bytes> keys = new ArrayList<>();
    List<@Nullable BinaryItem> items = new ArrayList<>();
    long bytes = 0;
    long reached = 0;
    for (ChangedKeys.Change change : changes) {
      if (bytes >= TogetherOutcome.News.PAGE_BYTES && change.slot() > reached) {
        return new TogetherOutcome.News(reached, false, keys, items);
      }
      keys.add(change.key());
      items.add(item(change.key().array()));
      bytes += BinaryItem.sizeOf(items.getLast());
      reached = change.slot();
    }
    return new TogetherOutcome.News(appliedSlot, true, keys, items);
  }

  private void read(List<byte[]> keys, int looks, Consumer<TogetherOutcome> done) {
    TogetherOutcome refusal = refusal(keys);
    if (refusal != null) {
      done.accept(refusal);
      return;
    }
    // Start tracking changes before reading.
    replica.applier().recent();
    long slot = replica.state().appliedSlot();
    List<@Nullable BinaryItem> items = new ArrayList<>(keys.size());
    long bytes = 0;
    for (byte[] key : keys) {
      switch (store.lookup(key)) {
        case Lookup.Found found -> items.add(BinaryItem.wrap(found.value()));
        case Lookup.Absent _ -> items.add(null);
        case Lookup.OnDisk _ -> {
          environment.tasks().reads().execute(() -> readDisk(keys, slot, looks, done));
          return;
        }
      }
      bytes += BinaryItem.sizeOf(items.getLast());
      if (bytes > Limits.TRANSACTION_BYTES_MAX) {
        done.accept(tooLarge());
        return;
      }
    }
    done.accept(held(new TogetherOutcome.Items(slot, items)));
  }

  private void readDisk(List<byte[]> keys, long slot, int looks, Consumer<TogetherOutcome> done) {
    List<@Nullable BinaryItem> items = new ArrayList<>(keys.size());
    long bytes = 0;
    try {
      for (byte[] key : keys) {
        items.add(item(key));
        bytes += BinaryItem.sizeOf(items.getLast());
        if (bytes > Limits.TRANSACTION_BYTES_MAX) {
          done.accept(tooLarge());
          return;
        }
      }
    } catch (IOException e) {
      done.accept(new Unreadable(String.valueOf(e.getMessage())));
      return;
    }
    replica
        .serial()
        .execute(() -> {
          TogetherOutcome still = still(keys, slot);
          if (still instanceof TogetherOutcome.Items) {
            done.accept(new TogetherOutcome.Items(slot, items));
          } else if (still instanceof TogetherOutcome.Conflict && looks < LOOKS_MAX) {
            read(keys, looks + 1, done);
          } else {
            done.accept(still);
          }
        });
  }

  /// Reads one item. Blocks on disk I/O.
  private @Nullable BinaryItem item(byte[] key) throws IOException {
    byte[] value = store.get(key);
    return value == null ? null : BinaryItem.wrap(value);
  }

  private TogetherOutcome tooLarge() {
    return held(new Refused(ApiException.transactionTooLarge()));
  }

  private TogetherOutcome still(List<byte[]> keys, long since) {
    TogetherOutcome refusal = refusal(keys);
    if (refusal != null) {
      return refusal;
    }
    RecentChanges recent = replica.applier().recent();
    for (int i = 0; i < keys.size(); i++) {
      if (!recent.isUnchangedSince(keys.get(i), since)) {
        return new TogetherOutcome.Conflict(i);
      }
    }
    return held(new TogetherOutcome.Items(since, List.of()));
  }

  private @Nullable TogetherOutcome refusal(List<byte[]> keys) {
    boolean isElsewhere =
        keys.stream().anyMatch(key -> !PartitionKeys.isIn(replica.partition(), key));
    if (replica.lease() == null || replica.schema().isRetired() || isElsewhere) {
      return replica.notLeader();
    }
    Locks locks = replica.applier().locks();
    for (int i = 0; i < keys.size(); i++) {
      if (locks.isLocked(keys.get(i))) {
        return new TogetherOutcome.Conflict(i);
      }
    }
    return null;
  }

  /// Returns the outcome only if the lease is still held after the read.
  private TogetherOutcome held(TogetherOutcome outcome) {
    return replica.lease() == null ? replica.notLeader() : outcome;
  }
}

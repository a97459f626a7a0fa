package dev.evenkeel.replica;

import dev.evenkeel.admission.PartitionUse;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.ChangePosition;
import dev.evenkeel.message.ChangeRecord;
import dev.evenkeel.message.ChangesOutcome;
import dev.evenkeel.message.ChangesPage;
import dev.evenkeel.message.DescriptionOutcome;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Page;
import dev.evenkeel.message.PageOutcome;
import dev.evenkeel.message.PageRead;
import dev.evenkeel.message.ReadOutcome;
import dev.evenkeel.message.Refused;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.StreamSpan;
import dev.evenkeel.message.Unreadable;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.partition.ChangeRecords;
import dev.evenkeel.partition.LoadSample;
import dev.evenkeel.partition.Middle;
import dev.evenkeel.partition.PageReader;
import dev.evenkeel.partition.StreamBounds;
import dev.evenkeel.paxos.Lease;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.Lookup;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Serves reads from a replica's applied state. A consistent read checks the lease both before and
/// after reading, because the process may be paused in between. Thread-safe.
final class Reads {
  private final StorageReplica replica;
  private final ItemStore store;
  private final Tasks tasks;
  private final LoadSample load = new LoadSample();
  private final PartitionUse use;

  Reads(StorageReplica replica, NodeParts node) {
    this.replica = replica;
    this.store = node.store();
    this.tasks = node.environment().tasks();
    this.use = new PartitionUse(node.limits(), replica.partition().table());
  }

  /// See [StorageReplica#use].
  PartitionUse use() {
    return use;
  }

  /// Samples a write's key. Writes count towards the load just like reads.
  void remember(ItemWrite write) {
    if (load.isDue(use.lastUnits())) {
      load.remember(write.storedKey());
    }
  }

  void remember(byte[] key) {
    if (load.isDue(use.lastUnits())) {
      load.remember(key);
    }
  }

  /// Attributes a page to the partition key at which it starts. The first page of a scan has none.
  private void remember(PageRead read) {
    byte[] from = read.range().from();
    if (load.isDue(use.lastUnits()) && from.length > Long.BYTES + StoredKeys.HASH_BYTES) {
      int behindHash = PartitionKeys.place(from).length() - StoredKeys.HASH_BYTES;
      load.remember(Arrays.copyOf(from, from.length - behindHash));
    }
  }

  /// See [StorageReplica#read(byte\[\], boolean, Consumer)].
  void item(byte[] key, boolean consistent, Consumer<ReadOutcome> done) {
    Lease lease = consistent ? replica.lease() : null;
    if (mayNotBegin(consistent, lease) || !PartitionKeys.isIn(replica.partition(), key)) {
      done.accept(notLeader());
      return;
    }
    remember(key);
    if (StoredKeys.isItem(key) && !use.mayRead()) {
      done.accept(new Refused(ApiException.busyPartition()));
      return;
    }
    switch (store.lookup(key)) {
      case Lookup.Found found ->
          done.accept(counted(new ReadOutcome.Item(BinaryItem.wrap(found.value())), lease));
      case Lookup.Absent _ -> done.accept(counted(new ReadOutcome.Item(null), lease));
      case Lookup.OnDisk _ ->
          tasks.reads().execute(() -> done.accept(counted(fromDisk(key), lease)));
    }
  }

  /// Records the consumed capacity, and returns the outcome if the lease is still held.
  private ReadOutcome counted(ReadOutcome outcome, @Nullable Lease lease) {
    if (outcome instanceof ReadOutcome.Item(var item)) {
      used(BinaryItem.sizeOf(item), lease != null);
    }
    return checked(outcome, lease);
  }

  private void used(long bytes, boolean consistent) {
    use.hasRead(Capacity.readHalves(bytes, consistent));
  }

  /// See [StorageReplica#readMemory].
  @Nullable Page pageFromMemory(PageRead read, boolean consistent) {
    Lease lease = consistent ? replica.lease() : null;
    if (mayNotBegin(consistent, lease) || isElsewhere(read)) {
      return null;
    }
    if (!use.mayRead()) {
      // The caller falls back to the blocking read, which reports the throttling.
      return null;
    }
    try {
      Page page = PageReader.readMemory(store, read);
      if (page != null) {
        remember(read);
        used(page.bytes() + page.fetchedBytes(), consistent);
      }
      return counts(lease) ? page : null;
    } catch (IOException e) {
      // The caller falls back to the blocking read, which hits the same error and reports it.
      return null;
    }
  }

  /// See [StorageReplica#read(PageRead, boolean, BooleanSupplier)].
  PageOutcome page(PageRead read, boolean consistent, BooleanSupplier abandoned) {
    remember(read);
    if (!use.mayRead() && !mayNotBegin(consistent, replica.lease())) {
      return new Refused(ApiException.busyPartition());
    }
    PageOutcome page = anyPage(read, consistent, abandoned);
    if (page instanceof PageOutcome.Read(var found)) {
      used(found.bytes() + found.fetchedBytes(), consistent);
    }
    return page;
  }

  /// Reads a page without admission control.
  PageOutcome anyPage(PageRead read, boolean consistent, BooleanSupplier abandoned) {
    if (isElsewhere(read) || !replica.state().keepsItems()) {
      return notLeader();
    }
    PageOutcome page =
        fromDisk(
            consistent,
            () -> new PageOutcome.Read(PageReader.read(store, read, abandoned)),
            notLeader(),
            Unreadable::new);
    return replica.schema().isRetired() ? notLeader() : page;
  }

  /// See `Request.ReadChanges`. Blocks on disk I/O.
  ChangesOutcome changes(Request.ReadChanges request) {
    return fromDisk(
        // A split partition gets no more changes, so any replica has all of them.
        request.consistent() && !replica.state().hasEnded(),
        () -> {
          // Order matters: records after this slot are harmless, and a concurrent trim is reported.
          long applied = replica.state().appliedSlot();
          List<ChangeRecord> records =
              replica.changes(request.after(), request.recordsMax(), request.bytesMax());
          ChangePosition forgotten = ChangeRecords.forgotten(store, replica.group());
          List<StreamSpan> streams = StreamBounds.all(replica.group(), store);
          return new ChangesOutcome.Read(new ChangesPage(records, applied, forgotten, streams));
        },
        notLeader(),
        Unreadable::new);
  }

  /// See `Request.Describe`. Blocks on disk I/O.
  DescriptionOutcome description(boolean consistent) {
    return fromDisk(
        consistent,
        () -> {
          boolean fills = store.get(StoredKeys.expiryFilling(replica.group())) != null;
          return new DescriptionOutcome.Described(
              replica.state().totals().pairs(), replica.schema().generation(), fills);
        },
        notLeader(),
        Unreadable::new);
  }

  /// See `Request.FindSplitKey`. Blocks on disk I/O.
  DescriptionOutcome middle(boolean byLoad) {
    return fromDisk(
        !byLoad,
        () -> {
          Bytes at =
              byLoad
                  ? load.middle(replica.partition())
                  : Middle.of(store, replica.partition(), replica.state().items().bytes());
          return new DescriptionOutcome.Halved(at == null ? new Bytes(new byte[0]) : at);
        },
        notLeader(),
        Unreadable::new);
  }

  /// Reads an item from the store without checking leadership.
  ReadOutcome fromDisk(byte[] key) {
    try {
      byte[] value = store.get(key);
      return new ReadOutcome.Item(value == null ? null : BinaryItem.wrap(value));
    } catch (IOException e) {
      return new Unreadable(String.valueOf(e.getMessage()));
    }
  }

  /// A read that blocks on disk I/O.
  @FunctionalInterface
  private interface Reading<O> {
    O read() throws IOException;
  }

  /// @param notLeader the outcome if this replica may not serve the read
  /// @param failed converts an error message to an outcome
  private <O> O fromDisk(
      boolean consistent, Reading<? extends O> reading, O notLeader, Function<String, O> failed) {
    Lease lease = consistent ? replica.lease() : null;
    if (consistent ? lease == null : !replica.state().isServing()) {
      return notLeader;
    }
    try {
      O outcome = reading.read();
      return replica.holds(lease) ? outcome : notLeader;
    } catch (IOException e) {
      return failed.apply(String.valueOf(e.getMessage()));
    }
  }

  private NotLeader notLeader() {
    return replica.notLeader();
  }

  /// Whether the requested range is outside this partition.
  private boolean isElsewhere(PageRead read) {
    return !PartitionKeys.isIn(replica.partition(), read.range());
  }

  private boolean mayNotBegin(boolean consistent, @Nullable Lease lease) {
    return consistent ? lease == null : !replica.state().keepsItems();
  }

  private ReadOutcome checked(ReadOutcome outcome, @Nullable Lease lease) {
    return counts(lease) ? outcome : notLeader();
  }

  private boolean counts(@Nullable Lease lease) {
    return replica.holds(lease) && !replica.schema().isRetired();
  }
}

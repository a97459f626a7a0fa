package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.admission.PartitionLimiter;
import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ChangesOutcome;
import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageOutcome;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.SearchOutcome;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.engine.paxos.Lease;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.storage.CorruptStoreException;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.memory.MemoryShortage;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Stage;
import dev.evenkeel.replication.partition.ChangeRecords;
import dev.evenkeel.replication.partition.LoadSample;
import dev.evenkeel.replication.partition.PageReader;
import dev.evenkeel.replication.partition.SplitKeyFinder;
import dev.evenkeel.replication.partition.StreamBounds;
import dev.evenkeel.replication.vector.SearchRun;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Serves reads from a replica's applied state. A consistent read checks the lease both before and
/// after reading, because the process may be paused in between. Thread-safe.
final class Reads {
  /// Searches share the threads slice by slice, so too many would all miss their deadline. All but
  /// a few are refused when they have only this much time left.
  private static final Duration SEARCH_TIME_LEFT_MIN = Duration.ofSeconds(3);

  private static final int LATE_SEARCHES_MAX = 2;

  private final AtomicInteger searches = new AtomicInteger();
  private final StorageReplica replica;
  private final ItemStore store;
  private final ReplicaContext node;
  private final Tasks tasks;
  private final Executor firstSlices;
  private final Executor laterSlices;
  private final long self;
  private final Counter skippedTombstones;
  private final LoadSample load = new LoadSample();
  private volatile long changesReadAt = -1;
  private final PartitionLimiter limiter;

  Reads(StorageReplica replica, ReplicaContext node) {
    this.replica = replica;
    this.node = node;
    this.store = node.store();
    this.self = node.self();
    this.skippedTombstones = node.skippedTombstones();
    this.tasks = node.environment().tasks();
    long table = replica.partition().table();
    this.firstSlices = slice -> node.pages().first().execute(table, slice);
    this.laterSlices = slice -> node.pages().later().execute(table, slice);
    this.limiter = new PartitionLimiter(node.limits(), table);
  }

  /// See [StorageReplica#limiter].
  PartitionLimiter limiter() {
    return limiter;
  }

  /// Returns the pool for the items of requests. The cluster's own tables never wait for those of
  /// clients.
  MemoryPool memory() {
    return limiter.isClientTable() ? node.environment().memory().replicas() : MemoryPool.UNLIMITED;
  }

  void onArrival(CallTimer timer) {
    timer.onArrival(NodeIdentity.node(self), load.hasHotKey());
  }

  /// Samples a write's key. Writes count towards the load just like reads.
  void sample(ItemWrite write) {
    if (load.isDue(limiter.lastUnits())) {
      load.add(write.storedKey());
    }
  }

  void sample(byte[] key) {
    if (load.isDue(limiter.lastUnits())) {
      load.add(key);
    }
  }

  /// Attributes a page to the partition key at which it starts. The first page of a scan has none.
  private void sample(PageRead read) {
    byte[] from = read.range().from();
    if (load.isDue(limiter.lastUnits()) && from.length > Long.BYTES + StoredKeys.HASH_BYTES) {
      int bytesAfterHash = PartitionKeys.place(from).length() - StoredKeys.HASH_BYTES;
      load.add(Arrays.copyOf(from, from.length - bytesAfterHash));
    }
  }

  /// See [StorageReplica#read(byte\[\], boolean, CallTimer, Consumer)].
  void item(byte[] key, boolean consistent, CallTimer timer, Consumer<ReadOutcome> done) {
    onArrival(timer);
    Lease lease = consistent ? replica.lease() : null;
    if (cannotServe(consistent, lease) || !PartitionKeys.isIn(replica.partition(), key)) {
      done.accept(notLeader());
      return;
    }
    sample(key);
    if (StoredKeys.isItem(key) && !limiter.mayRead()) {
      done.accept(new ReadRejected(ApiException.busyPartition()));
      return;
    }
    switch (store.lookup(key)) {
      case Lookup.Found found ->
          done.accept(counted(key, new ReadOutcome.Item(BinaryItem.wrap(found.value())), lease));
      case Lookup.Absent _ -> done.accept(counted(key, new ReadOutcome.Item(null), lease));
      case Lookup.OnDisk _ ->
          timer.submit(tasks.lookups(), () -> done.accept(counted(key, fromDisk(key), lease)));
    }
  }

  /// Records the consumed capacity, and returns the outcome if the lease is still held. Only the
  /// server reads keys other than those of items, so they consume nothing.
  private ReadOutcome counted(byte[] key, ReadOutcome outcome, @Nullable Lease lease) {
    if (StoredKeys.isItem(key) && outcome instanceof ReadOutcome.Item(var item)) {
      recordUsage(BinaryItem.sizeOf(item), lease != null);
    }
    return checked(outcome, lease);
  }

  private void recordUsage(long bytes, boolean consistent) {
    limiter.recordRead(Capacity.readHalves(bytes, consistent));
  }

  /// See [StorageReplica#readMemory].
  @Nullable Page pageFromMemory(PageRead read, boolean consistent, CallTimer timer) {
    onArrival(timer);
    Lease lease = consistent ? replica.lease() : null;
    if (cannotServe(consistent, lease) || isOutOfRange(read)) {
      return null;
    }
    if (!limiter.mayRead()) {
      // The caller falls back to the blocking read, which reports the throttling.
      return null;
    }
    try {
      Page page = PageReader.readMemory(store, read, skipped -> countSkipped(skipped, timer));
      if (page != null) {
        sample(read);
        recordUsage(page.bytes() + page.fetchedBytes(), consistent);
      }
      return isValid(lease) ? page : null;
    } catch (IOException e) {
      // The caller falls back to the blocking read, which hits the same error and reports it.
      return null;
    }
  }

  /// See [StorageReplica#read(PageRead, boolean, BooleanSupplier, CallTimer)].
  PageOutcome page(PageRead read, boolean consistent, BooleanSupplier abandoned, CallTimer timer) {
    onArrival(timer);
    CompletableFuture<PageOutcome> outcome = new CompletableFuture<>();
    PageCall call = new PageCall(abandoned, timer, mayAwaitPool(), outcome::complete);
    if (call.yields) {
      timer.submit(firstSlices, () -> admit(read, consistent, call));
    } else {
      admit(read, consistent, call);
    }
    return outcome.join();
  }

  /// Reads a page on the [PagePools].
  void page(PageRead read, boolean consistent, CallTimer timer, Consumer<PageOutcome> done) {
    onArrival(timer);
    timer.submit(
        firstSlices, () -> admit(read, consistent, new PageCall(() -> false, timer, true, done)));
  }

  /// Reads a page without admission control. Blocks.
  PageOutcome unthrottledPage(PageRead read, boolean consistent, BooleanSupplier abandoned) {
    CompletableFuture<PageOutcome> outcome = new CompletableFuture<>();
    start(
        read,
        consistent,
        new PageCall(abandoned, CallTimer.NONE, mayAwaitPool(), outcome::complete));
    return outcome.join();
  }

  /// Waiting frees a virtual thread's carrier, which a disk read would block. Any other thread may
  /// itself belong to the pool.
  private boolean mayAwaitPool() {
    return tasks.isOnVirtualThread();
  }

  /// The caller of a page.
  ///
  /// @param yields whether the slices run on the [PagePools]
  private record PageCall(
      BooleanSupplier abandoned, CallTimer timer, boolean yields, Consumer<PageOutcome> done) {}

  private void admit(PageRead read, boolean consistent, PageCall call) {
    sample(read);
    if (!limiter.mayRead() && !cannotServe(consistent, replica.lease())) {
      call.done.accept(new ReadRejected(ApiException.busyPartition()));
      return;
    }
    Consumer<PageOutcome> charge =
        page -> {
          if (page instanceof PageOutcome.Read(var found)) {
            recordUsage(found.bytes() + found.fetchedBytes(), consistent);
          }
        };
    start(
        read,
        consistent,
        new PageCall(call.abandoned, call.timer, call.yields, charge.andThen(call.done)));
  }

  private void start(PageRead read, boolean consistent, PageCall call) {
    Lease lease = consistent ? replica.lease() : null;
    if (isOutOfRange(read) || !replica.state().hasItems() || cannotServe(consistent, lease)) {
      call.done.accept(notLeader());
      return;
    }
    try {
      readSlices(
          PageReader.open(store, read, skipped -> countSkipped(skipped, call.timer))
              .reservingFrom(memory()),
          lease,
          call);
    } catch (IOException e) {
      call.done.accept(failedPage(e));
    }
  }

  private void readSlices(PageReader reader, @Nullable Lease lease, PageCall call) {
    PageOutcome outcome;
    try {
      Page page = reader.readSlice(call.abandoned);
      while (page == null && !call.yields) {
        page = reader.readSlice(call.abandoned);
      }
      if (page == null) {
        call.timer.lap(Stage.STORAGE);
        call.timer.submit(laterSlices, () -> readSlices(reader, lease, call));
        return;
      }
      outcome = isValid(lease) ? new PageOutcome.Read(page) : notLeader();
    } catch (IOException e) {
      outcome = failedPage(e);
    } catch (MemoryShortage e) {
      outcome = new ReadRejected(ApiException.of(e));
    } catch (RuntimeException e) {
      reader.close();
      throw e;
    }
    reader.close();
    call.done.accept(outcome);
  }

  /// Searches a vector index on the [PagePools].
  void search(
      Request.SearchVectors request, long deadline, CallTimer timer, Consumer<SearchOutcome> done) {
    onArrival(timer);
    if (cannotServe(false, null)
        || !PartitionKeys.isIn(replica.partition(), request.search().range())) {
      done.accept(notLeader());
    } else if (limiter.mayRead()) {
      recordUsage(0, false);
      SearchRun run = node.vectors().search(replica.group(), request.search(), request.mayScan());
      run.reserveFrom(memory());
      searches.incrementAndGet();
      submit(run, deadline, timer, done);
    } else {
      done.accept(new ReadRejected(ApiException.busyPartition()));
    }
  }

  private void submit(SearchRun run, long deadline, CallTimer timer, Consumer<SearchOutcome> done) {
    timer.submit(
        slice -> node.pages().searches().execute(replica.partition().table(), slice),
        () -> searchSlice(run, deadline, timer, done));
  }

  private void searchSlice(
      SearchRun run, long deadline, CallTimer timer, Consumer<SearchOutcome> done) {
    @Nullable SearchOutcome outcome;
    try {
      long nanosLeft = deadline - node.environment().clock().monotonicNanos();
      if (nanosLeft < SEARCH_TIME_LEFT_MIN.toNanos() && searches.get() > LATE_SEARCHES_MAX) {
        throw ApiException.of(
            ApiException.Kind.SERVICE_UNAVAILABLE,
            "Too many slow searches at once. Try again later.");
      }
      outcome =
          nanosLeft <= 0 ? new ReadFailed("the search did not finish in time") : run.runSlice();
    } catch (IOException e) {
      outcome = redirects(e) ? notLeader() : new ReadFailed(String.valueOf(e.getMessage()));
    } catch (ApiException e) {
      outcome = new ReadRejected(e);
    } catch (MemoryShortage e) {
      outcome = new ReadRejected(ApiException.of(e));
    }
    if (outcome == null) {
      timer.lap(Stage.STORAGE);
      submit(run, deadline, timer, done);
      return;
    }
    run.close();
    searches.decrementAndGet();
    // The slices read the store at different times, so its entries must have stayed in place.
    done.accept(replica.state().hasItems() && !replica.hasFailed() ? outcome : notLeader());
  }

  private PageOutcome failedPage(IOException failure) {
    return redirects(failure) ? notLeader() : new ReadFailed(String.valueOf(failure.getMessage()));
  }

  private void countSkipped(long skipped, CallTimer timer) {
    if (skipped > 0) {
      skippedTombstones.add(skipped);
      timer.onSkipped(skipped);
    }
  }

  /// See `Request.ReadChanges`. Blocks on disk I/O.
  ChangesOutcome changes(Request.ReadChanges request) {
    return fromDisk(
        // A split partition gets no more changes, so any replica has all of them.
        request.consistent() && !replica.state().isSplit(),
        () -> {
          // Order matters: records after this slot are harmless, and a concurrent trim is reported.
          long applied = replica.state().appliedSlot();
          changesReadAt = applied;
          List<ChangeRecord> records =
              replica.changes(request.after(), request.recordsMax(), request.bytesMax());
          // A shard whose start has been deleted must appear as trimmed.
          List<StreamSpan> streams = StreamBounds.all(replica.group(), store);
          ChangePosition trimmed = ChangeRecords.trimmed(store, replica.group());
          if (request.after().equals(ChangePosition.END) && !streams.isEmpty()) {
            trimmed = ChangeRecords.searchUntil(store, replica.group(), trimmed, expiredMicros());
          }
          return new ChangesOutcome.Read(new ChangesPage(records, applied, trimmed, streams));
        },
        notLeader(),
        ReadFailed::new);
  }

  /// Returns the commit time up to which stream records have expired.
  private long expiredMicros() {
    return node.trustedTime().wallMicros() - TimeUnit.MICROSECONDS.convert(node.streamRetention());
  }

  long changesReadAt() {
    return changesReadAt;
  }

  /// See `Request.Describe`. Blocks on disk I/O.
  DescriptionOutcome description(boolean consistent) {
    return fromDisk(
        consistent,
        () -> {
          boolean isBackfilling = store.get(StoredKeys.expiryBackfill(replica.group())) != null;
          return new DescriptionOutcome.Described(
              replica.state().totals().pairs(), replica.schema().generation(), isBackfilling);
        },
        notLeader(),
        ReadFailed::new);
  }

  /// See `Request.FindSplitKey`. Blocks on disk I/O.
  DescriptionOutcome splitKey(boolean byLoad) {
    return fromDisk(
        !byLoad,
        () -> {
          Bytes at =
              byLoad
                  ? load.splitKey(replica.partition())
                  : SplitKeyFinder.of(store, replica.partition(), replica.state().items().bytes());
          return new DescriptionOutcome.SplitKey(at == null ? new Bytes(new byte[0]) : at);
        },
        notLeader(),
        ReadFailed::new);
  }

  /// Reads an item from the store without checking leadership.
  ReadOutcome fromDisk(byte[] key) {
    try {
      byte[] value = store.get(key);
      return new ReadOutcome.Item(value == null ? null : BinaryItem.wrap(value));
    } catch (IOException e) {
      return redirects(e) ? notLeader() : new ReadFailed(String.valueOf(e.getMessage()));
    }
  }

  /// Whether another member should serve a request that has met a damaged block. If so, this
  /// replica gives up leadership. The successor changes every second, in case it is damaged too.
  boolean redirects(IOException failure) {
    List<Member> others =
        replica.configuration().members().stream()
            .filter(member -> member.kind() == Member.Kind.STORAGE && member.node() != self)
            .toList();
    if (!(failure instanceof CorruptStoreException) || others.isEmpty()) {
      return false;
    }
    long second = TimeUnit.MICROSECONDS.toSeconds(replica.clocks().wallMicros());
    replica.transfer(others.get(Math.floorMod(second, others.size())).node());
    return true;
  }

  /// A read that blocks on disk I/O.
  @FunctionalInterface
  private interface BlockingRead<O> {
    O read() throws IOException;
  }

  /// @param notLeader the outcome if this replica may not serve the read
  /// @param failed converts an error message to an outcome
  private <O> O fromDisk(
      boolean consistent,
      BlockingRead<? extends O> blockingRead,
      O notLeader,
      Function<String, O> failed) {
    Lease lease = consistent ? replica.lease() : null;
    if (consistent ? lease == null : !replica.state().isServing() || passesReadsOn()) {
      return notLeader;
    }
    try {
      O outcome = blockingRead.read();
      return replica.holds(lease) ? outcome : notLeader;
    } catch (IOException e) {
      return redirects(e) ? notLeader : failed.apply(String.valueOf(e.getMessage()));
    }
  }

  private boolean passesReadsOn() {
    return replica.lag().substitute() != 0;
  }

  private NotLeader notLeader() {
    long substitute = replica.lag().substitute();
    return substitute == 0 ? replica.notLeader() : new NotLeader(substitute);
  }

  /// Whether the requested range is outside this partition.
  private boolean isOutOfRange(PageRead read) {
    return !PartitionKeys.isIn(replica.partition(), read.range());
  }

  private boolean cannotServe(boolean consistent, @Nullable Lease lease) {
    return consistent ? lease == null : !replica.state().hasItems() || passesReadsOn();
  }

  private ReadOutcome checked(ReadOutcome outcome, @Nullable Lease lease) {
    return isValid(lease) ? outcome : notLeader();
  }

  private boolean isValid(@Nullable Lease lease) {
    return replica.holds(lease) && !replica.schema().isRetired();
  }
}

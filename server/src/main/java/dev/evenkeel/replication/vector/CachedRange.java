package dev.evenkeel.replication.vector;

import dev.evenkeel.cluster.message.VectorSearch;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.vector.Quantizer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps one replica's vectors of one searched range in memory. Thread-safe.
///
/// Its job builds a [VectorSet] and keeps the graph up to date. A set that is mostly dead, or that
/// was inherited in a split, serves searches until its replacement is as good.
final class CachedRange {
  /// How long a range that did not fit waits before it retries.
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(10);

  /// As memory fills up, sets that are being replaced go first, then those that are loading, and
  /// those that serve searches last.
  private static final double REPLACING_FRACTION = 0.85;

  private static final double LOADING_FRACTION = 0.95;

  private static final int CHUNK_BYTES = 256 << 10;
  private static final int CHANGES_PER_STEP = 256;

  /// The work of loading one byte of an entry, in the unit of `Work.VECTOR_INDEX`.
  private static final int LOAD_WORK = 12;

  private final VectorMemory memory;
  private final ItemStore store;
  private final VectorSearch.Layout layout;
  private final StoredKeys.Range range;
  private final Consumer<CachedRange> onClosed;

  /// The calls of [#wake] that the job has not seen. It runs while this is positive.
  private final AtomicInteger wakeUps = new AtomicInteger();

  private final AtomicReference<Sets> sets = new AtomicReference<>(Sets.NONE);
  private volatile long usedAt;
  private volatile long retryAt;

  /// @param serving null until a set has been loaded
  /// @param isInherited whether `serving` also has entries outside the range
  /// @param next the set that is being built, or null
  record Sets(
      @Nullable VectorSet serving, boolean isInherited, @Nullable VectorSet next, boolean isOpen) {
    static final Sets NONE = new Sets(null, false, null, true);
    static final Sets CLOSED = new Sets(null, false, null, false);

    List<VectorSet> all() {
      return Stream.of(serving, next).flatMap(Stream::ofNullable).toList();
    }
  }

  CachedRange(
      VectorMemory memory,
      ItemStore store,
      VectorSearch.Layout layout,
      StoredKeys.Range range,
      Consumer<CachedRange> onClosed) {
    this.memory = memory;
    this.store = store;
    this.layout = layout;
    this.range = range;
    this.onClosed = onClosed;
    this.usedAt = now();
    this.retryAt = usedAt;
  }

  private long now() {
    return memory.environment().clock().monotonicNanos();
  }

  StoredKeys.Range range() {
    return range;
  }

  /// Returns the part of this range in a split child, which shares the serving set, or null if
  /// there is nothing to share.
  @Nullable CachedRange inherit(Partition child, Consumer<CachedRange> onChildClosed) {
    @Nullable VectorSet shared = current().serving;
    if (shared == null || !PartitionKeys.intersects(range, child) || !shared.retain()) {
      return null;
    }
    CachedRange part =
        new CachedRange(memory, store, layout, PartitionKeys.within(child, range), onChildClosed);
    part.sets.set(
        new Sets(shared, current().isInherited || !PartitionKeys.isIn(child, range), null, true));
    return part;
  }

  private Sets current() {
    return Objects.requireNonNull(sets.get());
  }

  /// Returns the sets for a search, and starts the job if it has work.
  Sets use() {
    usedAt = now();
    Sets now = current();
    if (now.next == null && (now.serving == null ? usedAt - retryAt >= 0 : now.isInherited)) {
      wake();
    }
    return now;
  }

  long usedAt() {
    return usedAt;
  }

  boolean isIdle() {
    return now() - usedAt >= VectorMemory.IDLE_MIN.toNanos();
  }

  /// Takes a change that is already in the store. Never blocks.
  void submit(VectorSet.Change change) {
    for (VectorSet set : current().all()) {
      set.submit(change);
      wake();
    }
  }

  /// Never blocks.
  void close() {
    Objects.requireNonNull(sets.getAndSet(Sets.CLOSED)).all().forEach(VectorSet::release);
    onClosed.accept(this);
  }

  /// Publishes the job's sets, and releases those that are no longer in use.
  private void replace(Sets expected, Sets next) {
    boolean isReplaced = expected.isOpen && sets.compareAndSet(expected, next);
    List<VectorSet> unused = new ArrayList<>((isReplaced ? expected : next).all());
    unused.removeAll((isReplaced ? next : expected).all());
    unused.forEach(VectorSet::release);
  }

  private void wake() {
    if (wakeUps.getAndIncrement() == 0) {
      memory.environment().tasks().fork("vector-index", this::run);
    }
  }

  private void run() {
    try {
      int seen;
      do {
        seen = wakeUps.get();
        work();
      } while (!wakeUps.compareAndSet(seen, 0));
    } catch (IOException _) {
      // Searches meet the same failure of the store, and report it.
      close();
    }
  }

  private void work() throws IOException {
    boolean hasWork = true;
    while (hasWork) {
      Sets now = current();
      if (!now.isOpen || (now.serving == null && now() - retryAt < 0)) {
        return;
      }
      if (now.serving == null || now.isInherited || now.serving.view().isMostlyDead()) {
        build(now);
      } else {
        hasWork = step(now.serving.linkNext());
      }
    }
  }

  private void build(Sets before) throws IOException {
    List<float[]> sample = chunk(range.from()).values().stream().map(layout::vector).toList();
    if (sample.isEmpty()) {
      close();
      return;
    }
    VectorSet next = new VectorSet(layout, new Quantizer(layout.function(), sample), memory);
    // From here on, the set gets every change that a later chunk could miss.
    replace(before, new Sets(before.serving, before.isInherited, next, true));
    byte[] from = range.from();
    while (isBuilding(next)) {
      SequencedMap<Bytes, BinaryItem> chunk = chunk(from);
      if (chunk.isEmpty()) {
        break;
      }
      chunk.forEach(next::load);
      from = StoredKeys.successor(chunk.lastEntry().getKey().array());
      step(
          chunk.values().stream()
              .mapToLong(entry -> LOAD_WORK * (long) entry.bytes().length)
              .sum());
    }
    next.endLoading();
    for (Sets now = current(); next.equals(now.next); now = current()) {
      if (now.serving == null || next.view().unlinked() <= now.serving.view().unlinked()) {
        replace(now, new Sets(next, false, null, true));
      } else {
        step(next.linkNext());
      }
    }
  }

  private boolean isBuilding(VectorSet set) {
    return set.equals(current().next);
  }

  /// Ends a step of the job: waits for its turn, applies changes and enforces the memory limit.
  ///
  /// @return whether more work may be waiting
  private boolean step(long work) throws IOException {
    memory.pace().charge(work);
    boolean hasChanged = false;
    for (VectorSet set : current().all()) {
      hasChanged |= set.hasChanges();
      while (!set.applyChanges(CHANGES_PER_STEP)) {
        // Changes cost about as much as the writes that cause them, so they are not delayed.
        memory.yieldThread();
      }
    }
    Sets now = current();
    boolean isReplacing = now.serving != null && now.next != null;
    double fraction = isReplacing ? REPLACING_FRACTION : now.next != null ? LOADING_FRACTION : 1;
    if (now.isOpen && !memory.makeRoom(fraction)) {
      if (!isReplacing) {
        retryAt = now() + RETRY_INTERVAL.toNanos();
        memory.onRefused();
      }
      replace(now, isReplacing ? new Sets(null, false, now.next, true) : Sets.NONE);
    }
    return work > 0 || hasChanged;
  }

  /// Reads on the pool, because a disk read would block the virtual thread's carrier.
  private SequencedMap<Bytes, BinaryItem> chunk(byte[] from) throws IOException {
    CompletableFuture<SequencedMap<Bytes, BinaryItem>> result = new CompletableFuture<>();
    memory
        .environment()
        .tasks()
        .reads()
        .execute(() -> {
          SequencedMap<Bytes, BinaryItem> entries = new LinkedHashMap<>();
          try (Cursor cursor = store.scanOnce(from, range.to())) {
            for (long bytes = 0; bytes < CHUNK_BYTES && cursor.next(); ) {
              byte[] value = cursor.value();
              entries.put(new Bytes(cursor.key()), BinaryItem.wrap(value));
              bytes += value.length;
            }
          } catch (IOException e) {
            result.completeExceptionally(e);
          }
          result.complete(entries);
        });
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw new IOException("cannot read the vector index", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the node is shutting down", e);
    }
  }
}

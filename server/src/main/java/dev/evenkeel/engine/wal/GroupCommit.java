package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.environment.Clock;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The log writer. Commits the records of all groups in batches, with one write and one sync in
/// progress at a time.
///
/// ```
/// opening ──begin──▶ idle ──records and a segment──▶ syncing ──▶ idle ...   ──close──▶ ended
///    └──────────────── write or sync failed ─────────────────────────────────────────▶ ended
/// ```
///
/// Records that arrive during a sync go into the next batch. Unless noted otherwise, fields are
/// accessed only on the `writer` executor.
final class GroupCommit implements SegmentAllocator.Listener {
  private static final Logger LOG = System.getLogger(GroupCommit.class.getName());

  private final Clock clock;
  private final Executor writer;
  private final LogOptions options;
  private final AppendQueue queue;
  private final Acknowledgements acknowledgements;
  private final LogMetrics metrics;
  private final SegmentAllocator allocator;
  private final RecordLocator locator;
  private final Retention retention;
  private final SyncTimes times = new SyncTimes();

  /// Records not yet in a batch, oldest first.
  private final Deque<PendingRecord> backlog = new ArrayDeque<>();

  /// The number of records that have been moved to the backlog.
  private long drained;

  /// See [Log#durable]. May be read by any thread.
  private volatile long written;

  private final List<Awaited> awaited = new ArrayList<>(0);

  private record Awaited(long records, CompletableFuture<Void> done) {}

  private final BatchBuffer batch = new BatchBuffer();

  /// The segment being written. Null until the first segment of a new log is ready.
  private @Nullable Segment active;

  /// The prepared segment that becomes active next.
  private @Nullable Segment next;

  /// Number of the newest batch that was written, or 0.
  private long lastBatch;

  /// Whether the latest batch is a seal or the log is empty. A seal proves that all earlier batches
  /// are durable.
  private boolean sealed;

  private boolean begun;
  private boolean syncing;
  private boolean stepping;
  private boolean ended;
  private long startedAt;
  private @Nullable CompletableFuture<Void> closing;

  /// Set once. Read by appending threads.
  private volatile @Nullable IOException failure;

  private final CompletableFuture<IOException> failed = new CompletableFuture<>();

  /// Free bytes in the active segment. Read by appending threads.
  private volatile int freeBytes;

  /// The number of segments in use. May be read by any thread.
  private volatile int liveSegments;

  GroupCommit(Dependencies dependencies, RecoveredLog recovered) {
    this.clock = dependencies.clock();
    this.writer = dependencies.writer();
    this.options = dependencies.options();
    this.queue = dependencies.queue();
    this.acknowledgements = dependencies.acknowledgements();
    this.metrics = dependencies.metrics();
    this.allocator = dependencies.allocator();
    this.locator = dependencies.locator();
    this.retention = new Retention(recovered.full(), allocator::free);
    this.active = recovered.active();
    this.lastBatch = recovered.lastBatch();
    this.sealed = recovered.sealed();
    publish();
  }

  /// The writer's dependencies.
  record Dependencies(
      Clock clock,
      Executor writer,
      LogOptions options,
      AppendQueue queue,
      Acknowledgements acknowledgements,
      LogMetrics metrics,
      SegmentAllocator allocator,
      RecordLocator locator) {}

  /// Signals that the queue has records. Thread-safe.
  void wake() {
    writer.execute(this::step);
  }

  /// Starts the writer after tail repair has finished or failed. Thread-safe.
  void begin(@Nullable IOException failed) {
    writer.execute(() -> {
      if (failed != null) {
        fail(failed);
      } else {
        stepping = true;
        seal();
        stepping = false;
      }
      begun = true;
      step();
    });
  }

  /// Receives the next segment to write to. Thread-safe.
  @Override
  public void prepared(Segment segment) {
    writer.execute(() -> {
      next = segment;
      step();
      if (ended) {
        closeFile(segment);
      }
    });
  }

  @Override
  public void starved() {
    wake();
  }

  void release(long group, long slot) {
    writer.execute(() -> {
      retention.release(group, slot);
      publish();
    });
  }

  void releaseBefore(long group, long segment) {
    writer.execute(() -> {
      retention.releaseBefore(group, segment);
      publish();
    });
  }

  void pins(int segmentsMax, CompletableFuture<LogPins> result) {
    writer.execute(() -> result.complete(retention.pins(segmentsMax)));
  }

  /// See [Log#sync].
  void await(long records, CompletableFuture<Void> done) {
    writer.execute(() -> {
      awaited.add(new Awaited(records, done));
      step();
      notifyAwaited();
    });
  }

  private void notifyAwaited() {
    if (ended || failure != null || (!syncing && !backlog.isEmpty() && allocator.isStarved())) {
      written = Long.MAX_VALUE;
    } else if (!syncing) {
      written = drained - backlog.size();
    }
    awaited.removeIf(each -> each.records <= written && each.done.complete(null));
  }

  long written() {
    return written;
  }

  void retire(long group) {
    writer.execute(() -> {
      if (active != null) {
        active.unpin(group);
      }
      retention.retire(group);
      publish();
    });
  }

  /// Writes the pending records and shuts down. No records may be queued after this call.
  void close(CompletableFuture<Void> closed) {
    writer.execute(() -> {
      closing = closed;
      queue.markDue();
      step();
    });
  }

  @Nullable IOException failure() {
    return failure;
  }

  void onFailure(Consumer<IOException> listener) {
    var _ = failed.thenAccept(listener);
  }

  int freeBytes() {
    return freeBytes;
  }

  SyncTimes times() {
    return times;
  }

  int liveSegments() {
    return liveSegments;
  }

  /// Makes as much progress as possible without blocking. A sync that completes inline does not
  /// cause recursion.
  private void step() {
    if (stepping || ended) {
      return;
    }
    stepping = true;
    boolean more = begun;
    while (more && !syncing && failure == null) {
      more = commit() || (closing != null && seal());
    }
    stepping = false;
    if (closing != null && isDone()) {
      end(closing);
    }
    notifyAwaited();
  }

  /// Whether no sync is in progress and nothing more can be written.
  private boolean isDone() {
    boolean idle = begun && (backlog.isEmpty() || allocator.isStarved());
    return !syncing && (idle || failure != null);
  }

  /// Fills the batch. Returns false if there are no records or no segment to write them to.
  private boolean gather() {
    int before = backlog.size();
    queue.drainTo(backlog);
    drained += backlog.size() - before;
    while (active == null || !gatherInto(active)) {
      if (next == null || (active != null && backlog.isEmpty())) {
        return false;
      }
      activate(next);
    }
    return true;
  }

  private boolean gatherInto(Segment segment) {
    batch.gather(backlog, Math.min(options.batchBytesMax(), segment.freeBytes()));
    return !batch.isEmpty();
  }

  private void activate(Segment segment) {
    if (active != null) {
      closeFile(active);
      retention.add(active);
    }
    active = segment;
    locator.open(segment.identity(), segment.end());
    next = null;
    allocator.prepare(segment.number() + 1);
    publish();
  }

  /// Starts writing a batch of pending records. Returns false if that is not possible.
  private boolean commit() {
    if (!gather() || active == null) {
      return false;
    }
    sealed = false;
    lastBatch++;
    write(active, batch.encode(active, lastBatch));
    return true;
  }

  /// Starts writing a seal, which proves that the previous batch is durable. Returns false if none
  /// is needed or there is no space.
  private boolean seal() {
    if (sealed || active == null || active.freeBytes() < SegmentFormat.BLOCK_BYTES) {
      return false;
    }
    sealed = true;
    lastBatch++;
    write(active, batch.encodeSeal(active, lastBatch));
    return true;
  }

  private void write(Segment segment, ByteBuffer bytes) {
    long now = clock.monotonicNanos();
    startedAt = now;
    times.begun(now);
    try {
      segment.file().write(segment.end(), bytes);
    } catch (IOException e) {
      fail(e);
      return;
    }
    syncing = true;
    segment.file().sync(failed -> synced(segment, failed));
  }

  private void synced(Segment segment, @Nullable IOException failed) {
    syncing = false;
    if (failed != null) {
      fail(failed);
    } else {
      PendingRecord[] records = batch.records();
      long now = clock.monotonicNanos();
      metrics.batch(records.length, batch.bytes(), now - startedAt);
      times.ended(now);
      locator.add(segment.number(), segment.end(), records);
      segment.grow(batch.bytes());
      notifyAwaited();
      publish();
      acknowledgements.durable(lastBatch, records, segment);
      batch.clear();
    }
    step();
  }

  private void publish() {
    freeBytes = active == null ? 0 : active.freeBytes();
    liveSegments = retention.fullSegments() + (active == null ? 0 : 1);
  }

  private void fail(IOException cause) {
    if (failure == null) {
      failure = cause;
      metrics.hit(LogMetrics.FAILED);
      backlog.clear();
      batch.clear();
      acknowledgements.failed(cause);
      failed.complete(cause);
    }
  }

  private void end(CompletableFuture<Void> closed) {
    ended = true;
    if (active != null) {
      closeFile(active);
    }
    if (next != null) {
      closeFile(next);
    }
    allocator.close(() -> acknowledgements.after(() -> closed.complete(null)));
  }

  /// Only logs a failure to close, because the file's contents are already durable.
  private static void closeFile(Segment segment) {
    try {
      segment.close();
    } catch (IOException e) {
      warn("cannot close a segment of the write-ahead log", e);
    }
  }

  private static void warn(String message, IOException cause) {
    LOG.log(Level.WARNING, message + ": " + cause.getMessage());
  }
}

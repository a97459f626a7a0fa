package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.time.Duration;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The node's write-ahead log.
public final class Log implements AutoCloseable {
  /// See [LogGroup#appendDeferred].
  public static final Duration DEFERRAL = Duration.ofMillis(2);

  /// A batch of this size gains nothing from growing further.
  private static final long DEFERRED_BYTES_MAX = 256 << 10;

  private final Disk disk;
  private final Tasks tasks;
  private final LogOptions options;
  private final AppendQueue queue = new AppendQueue();
  private final LogMetrics metrics;
  private final Acknowledgements acknowledgements;
  private final AtomicLong pendingBytes;
  private final RecordLocator locator;
  private final LogReader reader;
  private final SegmentAllocator allocator;
  private final GroupCommit commit;
  private final AtomicBoolean hasDeferralTimer = new AtomicBoolean();
  private final AtomicLong appended = new AtomicLong();
  private volatile boolean closed;

  private Log(
      Environment environment,
      LogOptions options,
      LogMetrics metrics,
      RecordLocator locator,
      RecoveredLog recovered) {
    this.tasks = environment.tasks();
    this.disk = environment.disk();
    this.options = options;
    this.metrics = metrics;
    this.acknowledgements = new Acknowledgements(tasks.dedicated("log-acknowledgements"), metrics);
    this.pendingBytes = acknowledgements.pendingBytes();
    this.locator = locator;
    this.reader = new LogReader(new SegmentDirectory(disk, options.directory()), locator);
    this.allocator = new SegmentAllocator(environment, options, recovered, metrics, locator);
    this.commit =
        new GroupCommit(
            new GroupCommit.Dependencies(
                environment.clock(),
                tasks.dedicated("log-writer"),
                options,
                queue,
                acknowledgements,
                metrics,
                allocator,
                locator),
            recovered);
  }

  /// Opens the log in the configured directory, creating it if necessary, and replays all its
  /// records. If the environment's syncs are synchronous, the replayed records are durable on
  /// return. Otherwise they are durable before any later append is acknowledged.
  ///
  /// @param expected the files that must already exist; once this method returns, the range file is
  ///   durable and may be required by later calls
  /// @throws CorruptLogException if acknowledged data is damaged or missing
  /// @throws IOException if a file cannot be read or written, or has an unknown version
  public static Log open(
      Environment environment,
      Telemetry telemetry,
      LogOptions options,
      ExpectedContents expected,
      LogReplay replay)
      throws IOException {
    LogMetrics metrics = new LogMetrics(telemetry);
    RecordLocator locator = new RecordLocator();
    RecoveredLog recovered =
        new LogRecovery(environment.disk(), options, expected, metrics, locator).run(replay);
    Log log = new Log(environment, options, metrics, locator, recovered);
    log.start(recovered);
    log.registerMetrics(telemetry);
    return log;
  }

  /// Opens a log that may be new, without exporting its metrics.
  public static Log open(Environment environment, LogOptions options, LogReplay replay)
      throws IOException {
    return open(environment, new Telemetry(), options, ExpectedContents.NOTHING, replay);
  }

  /// Replays a closed log without changing any file.
  ///
  /// @throws IOException if the log is damaged, after replaying the records before the damage
  public static void replay(Disk disk, LogOptions options, LogReplay replay) throws IOException {
    new LogRecovery(
            disk,
            options,
            ExpectedContents.RANGE,
            new LogMetrics(new Telemetry()),
            new RecordLocator())
        .inspect(replay);
  }

  private void start(RecoveredLog recovered) throws IOException {
    @Nullable Segment tail = recovered.active();
    if (tail == null) {
      commit.begin(null);
    } else {
      repair(recovered, tail);
    }
    // Start the allocator last, because it modifies the directory from then on.
    allocator.start(commit, tail == null ? 1 : tail.number() + 1);
  }

  private void repair(RecoveredLog recovered, Segment tail) throws IOException {
    TailRepair repair = new TailRepair(new SegmentDirectory(disk, options.directory()), tail);
    if (recovered.sealed()) {
      int batchEnd = Math.min(tail.end() + options.batchBytesMax(), tail.bytes());
      int eraseTo = Math.max(recovered.remainsEnd(), batchEnd);
      repair.inPlace(recovered.lastBatchBytes(), eraseTo, commit::begin);
    } else {
      repair.byCopy(recovered.spareForCopy(), commit::begin);
    }
  }

  private void registerMetrics(Telemetry telemetry) {
    telemetry.gauge("wal.segments.live", "Segments that hold records.", this::liveSegments);
    telemetry.gauge("wal.pending.bytes", "Bytes waiting to be written to disk.", pendingBytes::get);
  }

  /// Returns a group's handle to the log. May be called only once per group.
  public LogGroup group(long number, LogListener listener) {
    LogGroup group = new LogGroup(this, number, listener);
    acknowledgements.add(group);
    locator.adopt(group);
    return group;
  }

  /// Removes a group permanently. Its records are no longer needed, and it will append no more.
  public void drop(long group) {
    locator.drop(group, acknowledgements.retire(group));
    commit.retire(group);
  }

  /// See [LogOptions#payloadBytesMax].
  public int payloadBytesMax() {
    return options.payloadBytesMax();
  }

  AppendOutcome append(PendingRecord record, boolean isDeferred) {
    int cost = record.cost();
    if (record.payload.length > options.payloadBytesMax()) {
      throw new IllegalArgumentException(
          "a record of " + record.payload.length + " bytes does not fit into a batch");
    }
    AppendOutcome outcome = reserve(cost);
    if (outcome != AppendOutcome.ACCEPTED) {
      pendingBytes.addAndGet(-cost);
      return outcome;
    }
    // Counted first, so that the count covers all records that precede this one in the queue.
    appended.incrementAndGet();
    queue.add(record);
    if (!isDeferred || pendingBytes.get() > DEFERRED_BYTES_MAX) {
      requestSync();
    } else if (!hasDeferralTimer.get() && !hasDeferralTimer.getAndSet(true)) {
      tasks.after(DEFERRAL, this::endDeferral);
    }
    return outcome;
  }

  /// Returns the number of records that all groups have appended since the log was opened.
  public long appended() {
    return appended.get();
  }

  /// Returns how many of those are durable, or have been dropped with their group. Returns
  /// `Long.MAX_VALUE` if the log has failed, ended or run out of space, because waiting is then
  /// futile.
  public long durable() {
    return commit.written();
  }

  /// Completes once [#durable] has reached the count.
  public CompletableFuture<Void> sync(long records) {
    if (closed || durable() >= records) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> synced = new CompletableFuture<>();
    commit.await(records, synced);
    return synced;
  }

  private void endDeferral() {
    hasDeferralTimer.set(false);
    requestSync();
  }

  private void requestSync() {
    if (queue.markDue()) {
      commit.wake();
    }
  }

  /// Reserves queue space before checking disk space, so that every append admitted before the disk
  /// filled up is counted among those that must still fit.
  private AppendOutcome reserve(int cost) {
    long pending = pendingBytes.addAndGet(cost);
    if (closed) {
      return AppendOutcome.CLOSED;
    }
    if (commit.failure() != null) {
      return AppendOutcome.FAILED;
    }
    if (pending > options.queueBytesMax()) {
      metrics.hit(LogMetrics.OVERLOADED);
      return AppendOutcome.OVERLOADED;
    }
    return hasSpace() ? AppendOutcome.ACCEPTED : AppendOutcome.DISK_FULL;
  }

  void release(LogGroup group, long slot) {
    locator.release(group, slot);
    commit.release(group.number(), slot);
  }

  void releaseBefore(LogGroup group, long segment) {
    locator.releaseBefore(group, segment);
    commit.releaseBefore(group.number(), segment);
  }

  LogRead read(LogGroup group, long fromSlot, long toSlot, int bytesMax) throws IOException {
    return reader.read(group, fromSlot, toSlot, bytesMax);
  }

  /// Returns the number of durable bytes in each retained segment, by segment number.
  public SortedMap<Long, Integer> segments() {
    return locator.ends();
  }

  /// Reads a segment from the device and verifies its durable batches. Does nothing if the segment
  /// has been freed. Blocks.
  ///
  /// @throws CorruptLogException if the segment is damaged
  public void verify(long segment) throws IOException {
    try {
      reader.verify(segment);
    } catch (CorruptLogException e) {
      // The directory may hold another log by now.
      throw closed ? new IOException("the log is closed", e) : e;
    }
  }

  /// Returns the groups that keep the log longer than `segmentsMax` segments. Such a group is idle
  /// or nearly idle. It should re-append the old records it still needs and call
  /// [LogGroup#releaseBefore] once they are durable.
  ///
  /// @param segmentsMax the number of most recent segments to ignore; at least 1, for the active
  ///   segment
  public CompletableFuture<LogPins> pins(int segmentsMax) {
    if (segmentsMax < 1) {
      throw new IllegalArgumentException("the segment limit must be at least 1");
    }
    CompletableFuture<LogPins> pins = new CompletableFuture<>();
    commit.pins(segmentsMax, pins);
    return pins;
  }

  /// Whether there is enough disk space to accept appends. If the next segment could not be
  /// allocated, this is true only while the active segment can hold a full queue of pending
  /// records.
  public boolean hasSpace() {
    if (allocator.isSpaceLow() || commit.failure() != null) {
      return false;
    }
    return !allocator.isStarved()
        || commit.freeBytes() >= options.queueBytesMax() + options.batchBytesMax();
  }

  /// Returns the number of segments that hold unreleased records or follow one that does. Flush the
  /// store and call [LogGroup#release] before this grows large.
  public int liveSegments() {
    return commit.liveSegments();
  }

  /// Returns the total size of the records that are accepted but not yet durable, each rounded up
  /// to whole blocks.
  public long pendingBytes() {
    return pendingBytes.get();
  }

  /// Returns the recent time taken to make a batch durable, or 0 if the log is idle.
  ///
  /// @param now the time on the monotonic clock
  public long syncNanos(long now) {
    return commit.times().recentNanos(now);
  }

  /// Returns the error that failed the log, or null if it is healthy.
  public @Nullable IOException failure() {
    return commit.failure();
  }

  /// Calls the listener once when the log fails, or at once if it has failed. It must not block.
  public void onFailure(Consumer<IOException> listener) {
    commit.onFailure(listener);
  }

  /// Rejects further appends, writes the pending records and closes the files. The future completes
  /// after all listeners have been notified and all activity in the log directory has stopped. If
  /// the log has failed or the disk is full, records that cannot be written are dropped; they were
  /// never acknowledged.
  public CompletableFuture<Void> end() {
    closed = true;
    CompletableFuture<Void> ended = new CompletableFuture<>();
    commit.close(ended);
    return ended;
  }

  /// Calls [#end] and waits for it to complete.
  @Override
  public void close() {
    end().join();
  }

  /// Returns the disk's free space, which is measured periodically and for each new segment.
  public long freeDiskBytes() {
    return allocator.freeDiskBytes();
  }

  /// Deletes the old segments that are kept for reuse. Does not block.
  public void deleteSpares() {
    allocator.deleteSpares();
  }
}

package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Prepares the next segment ahead of time, reclaims segments that are no longer needed, and
/// monitors free disk space. Runs on a dedicated thread so that the writer never waits for a file
/// to be zero-filled.
final class SegmentAllocator {
  private static final Logger LOG = System.getLogger(SegmentAllocator.class.getName());

  /// A new segment is synced in chunks of this size. Syncing it all at once would block every other
  /// sync on the device for 100 ms or more.
  private static final int CHUNK_BYTES = 1 << 20;

  /// With less free space than this multiple of the log's reserve, only a few spares are kept. It
  /// exceeds the node's largest reserve, so the other spares never stop writes.
  private static final int TIGHT_RESERVES = 40;

  private static final int TIGHT_SPARES_MAX = 2;

  private final Disk disk;
  private final Tasks tasks;
  private final Executor executor;
  private final RandomGenerator salts;
  private final LogOptions options;
  private final SegmentDirectory directory;
  private final LogMetrics metrics;
  private final RecordLocator locator;
  private final SegmentRange range;
  private @Nullable Listener listener;

  /// The numbers of the spare files that have the right size for reuse.
  private final TreeSet<Long> spares;

  /// Segments waiting to be reclaimed, oldest first.
  private final Deque<Segment> freed = new ArrayDeque<>();

  /// The number of the segment that the writer needs next, or 0 if none.
  private long requested;

  private boolean preparing;

  /// The callback to run once all work has stopped. Null until the allocator is closed.
  private @Nullable Runnable ended;

  private Tasks.@Nullable Timer pollTimer;

  /// Whether free disk space is below the reserve.
  private volatile boolean spaceLow;

  /// See [Log#freeDiskBytes].
  private volatile long freeDiskBytes = Long.MAX_VALUE;

  /// Whether the requested segment could not be allocated. Read by appending threads.
  private volatile boolean starved;

  SegmentAllocator(
      Environment environment,
      LogOptions options,
      RecoveredLog recovered,
      LogMetrics metrics,
      RecordLocator locator) {
    this.disk = environment.disk();
    this.tasks = environment.tasks();
    this.executor = tasks.dedicated("log-segments");
    this.salts = environment.entropy().stream("wal.salts");
    this.options = options;
    this.directory = new SegmentDirectory(disk, options.directory());
    this.spares = new TreeSet<>(recovered.spares());
    this.metrics = metrics;
    this.locator = locator;
    this.range = recovered.range();
  }

  /// Receives prepared segments. Called on the allocator's thread.
  interface Listener {
    void prepared(Segment segment);

    /// Reports that the segment could not be allocated. The allocator will retry.
    void starved();
  }

  boolean isSpaceLow() {
    return spaceLow;
  }

  long freeDiskBytes() {
    return freeDiskBytes;
  }

  boolean isStarved() {
    return starved;
  }

  /// Starts the allocator and prepares segment `number` for the listener.
  void start(Listener target, long number) {
    executor.execute(() -> {
      listener = target;
      requested = number;
      poll();
    });
  }

  /// Requests that segment `number` be prepared. Thread-safe.
  void prepare(long number) {
    executor.execute(() -> {
      requested = number;
      tryPrepare();
    });
  }

  /// Queues a segment for reclamation. Thread-safe. Segments must be passed oldest first.
  void free(Segment segment) {
    executor.execute(() -> {
      freed.add(segment);
      if (ended == null) {
        tryReclaim();
      }
    });
  }

  /// Stops the allocator. No file is accessed after `done` is called, so another log may then open
  /// the directory.
  void close(Runnable done) {
    executor.execute(() -> {
      ended = done;
      if (pollTimer != null) {
        pollTimer.cancel();
      }
      if (!preparing) {
        done.run();
      }
    });
  }

  private void poll() {
    if (ended != null) {
      return;
    }
    tryReclaim();
    deleteSparesWhile(() ->
        spares.size() > TIGHT_SPARES_MAX && !hasFree(TIGHT_RESERVES * options.reserveBytes()));
    boolean low = !hasFree(0);
    if (low != spaceLow) {
      spaceLow = low;
      metrics.hit(low ? LogMetrics.DISK_FULL : LogMetrics.DISK_SPACE_RECOVERED);
      LOG.log(
          low ? Level.WARNING : Level.INFO,
          low ? "the disk is nearly full: rejecting writes" : "disk space is available again");
    }
    tryPrepare();
    pollTimer = tasks.after(options.spaceCheckInterval(), () -> executor.execute(this::poll));
  }

  /// Thread-safe.
  void deleteSpares() {
    executor.execute(() -> deleteSparesWhile(() -> ended == null && !spares.isEmpty()));
  }

  private void deleteSparesWhile(BooleanSupplier hasSurplus) {
    try {
      while (hasSurplus.getAsBoolean()) {
        disk.delete(directory.spare(spares.removeLast()));
      }
    } catch (IOException e) {
      warn("cannot delete a spare segment", e);
    }
  }

  private boolean hasFree(long bytes) {
    try {
      freeDiskBytes = disk.freeBytes();
      return freeDiskBytes >= options.reserveBytes() + bytes;
    } catch (IOException e) {
      warn("cannot determine free disk space", e);
      return false;
    }
  }

  private void tryPrepare() {
    if (requested == 0 || preparing || ended != null) {
      return;
    }
    int bytes = requested == 1 ? options.firstSegmentBytes() : options.segmentBytes();
    boolean fresh = spares.isEmpty() || bytes != options.segmentBytes();
    if (!hasFree(fresh ? bytes : 0)) {
      starve();
      return;
    }
    preparing = true;
    String name = fresh ? directory.unfinished(requested) : directory.spare(spares.removeFirst());
    var identity = new SegmentFormat.Identity(requested, salts.nextLong(), bytes);
    try {
      Segment segment = new Segment(identity, disk.openForDirectWrites(name));
      ByteBuffer zeros = segment.file().buffer(fresh ? Math.min(bytes, CHUNK_BYTES) : 0);
      write(new Preparation(segment, name, fresh, zeros), fresh ? 0 : bytes);
    } catch (IOException e) {
      discard(name, e);
      end();
    }
  }

  /// @param fresh whether the file is new and must be zero-filled
  /// @param zeros shared by all chunks, because only a garbage collection frees a direct buffer
  private record Preparation(Segment segment, String name, boolean fresh, ByteBuffer zeros) {}

  /// Writes the segment from offset `from` onward, syncing each chunk before it writes the next.
  private void write(Preparation preparation, int from) {
    Segment segment = preparation.segment;
    int to = Math.min(from + CHUNK_BYTES, segment.bytes());
    try {
      if (from < to) {
        segment.file().write(from, preparation.zeros.clear().limit(to - from));
      }
      if (to == segment.bytes()) {
        segment.writeHeader();
      }
    } catch (IOException e) {
      closeAfter(segment, e);
      discard(preparation.name, e);
      end();
      return;
    }
    segment
        .file()
        .sync(failure -> {
          if (failure == null && to < segment.bytes()) {
            executor.execute(() -> write(preparation, to));
            return;
          }
          synced(segment, preparation.name, preparation.fresh, failure);
          end();
        });
  }

  private void end() {
    preparing = false;
    if (ended != null) {
      ended.run();
    }
  }

  private void synced(Segment segment, String name, boolean fresh, @Nullable IOException failure) {
    if (failure != null) {
      closeAfter(segment, failure);
      discard(name, failure);
      return;
    }
    try {
      directory.rename(name, directory.segment(segment.number()));
      range.extendTo(segment.number());
      segment.moveTo(disk.openForDirectWrites(directory.segment(segment.number())));
    } catch (IOException e) {
      closeAfter(segment, e);
      discard(name, e);
      return;
    }
    metrics.hit(fresh ? LogMetrics.SEGMENT_CREATED : LogMetrics.SEGMENT_REUSED);
    requested = 0;
    starved = false;
    notifyListener(target -> target.prepared(segment));
  }

  /// Deletes the file of a segment that could not be prepared. The next periodic check retries.
  private void discard(String name, IOException cause) {
    warn("cannot create a write-ahead log segment", cause);
    try {
      if (disk.exists(name)) {
        disk.delete(name);
      }
    } catch (IOException e) {
      warn("cannot delete an unfinished segment", e);
    }
    starve();
  }

  private void starve() {
    if (!starved) {
      starved = true;
      metrics.hit(LogMetrics.DISK_FULL);
      notifyListener(Listener::starved);
    }
  }

  private void notifyListener(Consumer<Listener> event) {
    if (listener == null) {
      throw new AssertionError("the segment allocator ran before it was started");
    }
    event.accept(listener);
  }

  /// Reclaims freed segments in order. Stops at the first one that is being read or fails, because
  /// a newer segment must not be removed before an older one.
  private void tryReclaim() {
    @Nullable Segment oldest = freed.peek();
    try {
      while (oldest != null && locator.tryRemove(oldest.number())) {
        reclaim(oldest);
        metrics.hit(LogMetrics.SEGMENT_FREED);
        freed.remove();
        oldest = freed.peek();
      }
    } catch (IOException e) {
      warn("cannot free a segment of the write-ahead log", e);
    }
  }

  /// Reclaims a segment. Safe to retry after a failure at any step.
  private void reclaim(Segment segment) throws IOException {
    range.forgetUpTo(segment.number());
    String name = directory.segment(segment.number());
    boolean keep = segment.bytes() == options.segmentBytes() && spares.size() < options.sparesMax();
    if (!disk.exists(name)) {
      disk.syncDirectory(options.directory());
    } else if (keep) {
      directory.rename(name, directory.spare(segment.number()));
      spares.add(segment.number());
    } else {
      disk.delete(name);
      disk.syncDirectory(options.directory());
    }
  }

  private static void closeAfter(Segment segment, IOException cause) {
    try {
      segment.close();
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }

  private static void warn(String message, IOException cause) {
    LOG.log(Level.WARNING, message + ": " + cause.getMessage());
  }
}

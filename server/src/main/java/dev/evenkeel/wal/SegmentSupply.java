package dev.evenkeel.wal;

import dev.evenkeel.environment.Disk;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Tasks;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Prepares the next segment ahead of time, reclaims segments that are no longer needed, and
/// monitors free disk space. Runs on a dedicated thread so that the writer never waits for a file
/// to be zero-filled.
final class SegmentSupply {
  private static final Logger LOG = System.getLogger(SegmentSupply.class.getName());
  private static final int FILL_BYTES = 1 << 20;

  /// A new segment is synced in chunks of this size. Syncing it all at once would block every other
  /// sync on the device for 100 ms or more.
  private static final int PIECE_BYTES = 8 << 20;

  /// The multiple of the reserve that must be free for non-urgent work. Leaves space for the next
  /// segments and for store flushes.
  private static final int SPARE_RESERVES = 4;

  private final Disk disk;
  private final Tasks tasks;
  private final Executor executor;
  private final RandomGenerator salts;
  private final LogOptions options;
  private final SegmentFolder folder;
  private final LogMeter meter;
  private final Places places;
  private final SegmentRange range;
  private @Nullable Customer customer;

  /// The numbers of the spare files that have the right size for reuse.
  private final TreeSet<Long> spares;

  /// Segments waiting to be reclaimed, oldest first.
  private final Deque<Segment> freed = new ArrayDeque<>();

  /// The number of the segment that the writer needs next, or 0 if none.
  private long wanted;

  private boolean preparing;

  /// The callback to run once all work has stopped. Null until the allocator is closed.
  private @Nullable Runnable ended;

  private Tasks.@Nullable Timer watch;

  /// Whether free disk space is below the reserve.
  private volatile boolean spaceLow;

  /// Whether the requested segment could not be allocated. Read by appending threads.
  private volatile boolean starved;

  SegmentSupply(
      Environment environment,
      LogOptions options,
      Recovered recovered,
      LogMeter meter,
      Places places) {
    this.disk = environment.disk();
    this.tasks = environment.tasks();
    this.executor = tasks.dedicated("log-segments");
    this.salts = environment.entropy().stream("wal.salts");
    this.options = options;
    this.folder = new SegmentFolder(disk, options.folder());
    this.spares = new TreeSet<>(recovered.spares());
    this.meter = meter;
    this.places = places;
    this.range = recovered.range();
  }

  /// Receives prepared segments. Called on the allocator's thread.
  interface Customer {
    void prepared(Segment segment);

    /// Reports that the segment could not be allocated. The allocator will retry.
    void starved();
  }

  boolean isSpaceLow() {
    return spaceLow;
  }

  /// See [LogGroup#hasRoomToSpare]. Thread-safe.
  boolean hasRoomToSpare() throws IOException {
    return disk.freeBytes() >= SPARE_RESERVES * options.reserveBytes();
  }

  boolean isStarved() {
    return starved;
  }

  /// Starts the allocator and prepares segment `number` for the listener.
  void start(Customer waiting, long number) {
    executor.execute(() -> {
      customer = waiting;
      wanted = number;
      watch();
    });
  }

  /// Requests that segment `number` be prepared. Thread-safe.
  void prepare(long number) {
    executor.execute(() -> {
      wanted = number;
      tryPrepare();
    });
  }

  /// Queues a segment for reclamation. Thread-safe. Segments must be passed oldest first.
  void free(Segment segment) {
    executor.execute(() -> {
      freed.add(segment);
      if (ended == null) {
        tryTakeBack();
      }
    });
  }

  /// Stops the allocator. No file is accessed after `done` is called, so another log may then open
  /// the directory.
  void close(Runnable done) {
    executor.execute(() -> {
      ended = done;
      if (watch != null) {
        watch.cancel();
      }
      if (!preparing) {
        done.run();
      }
    });
  }

  private void watch() {
    if (ended != null) {
      return;
    }
    tryTakeBack();
    boolean low = !hasFree(0);
    if (low != spaceLow) {
      spaceLow = low;
      meter.hit(low ? LogMeter.DISK_FULL : LogMeter.DISK_ROOM_AGAIN);
      LOG.log(Level.WARNING, low ? "the disk is nearly full: rejecting writes" : "disk space is available again");
    }
    tryPrepare();
    watch = tasks.after(options.roomInterval(), () -> executor.execute(this::watch));
  }

  private boolean hasFree(long bytes) {
    try {
      return disk.freeBytes() >= options.reserveBytes() + bytes;
    } catch (IOException e) {
      warn("cannot determine free disk space", e);
      return false;
    }
  }

  private void tryPrepare() {
    if (wanted == 0 || preparing || ended != null) {
      return;
    }
    int bytes = wanted == 1 ? options.firstSegmentBytes() : options.segmentBytes();
    boolean fresh = spares.isEmpty() || bytes != options.segmentBytes();
    if (!hasFree(fresh ? bytes : 0)) {
      starve();
      return;
    }
    preparing = true;
    String name = fresh ? folder.unfinished(wanted) : folder.spare(spares.removeFirst());
    var identity = new SegmentFormat.Identity(wanted, salts.nextLong(), bytes);
    try {
      Segment segment = new Segment(identity, disk.open(name));
      write(new Preparation(segment, name, fresh), fresh ? 0 : bytes);
    } catch (IOException e) {
      discard(name, e);
      end();
    }
  }

  /// @param fresh whether the file is new and must be zero-filled
  private record Preparation(Segment segment, String name, boolean fresh) {}

  /// Writes the segment from offset `from` onward, syncing each chunk before it writes the next.
  private void write(Preparation made, int from) {
    Segment segment = made.segment;
    int to = Math.min(from + PIECE_BYTES, segment.bytes());
    try {
      fill(segment.file(), from, to);
      if (to == segment.bytes()) {
        segment.writeHeader();
      }
    } catch (IOException e) {
      closeAfter(segment, e);
      discard(made.name, e);
      end();
      return;
    }
    segment
        .file()
        .sync(failure -> {
          if (failure == null && to < segment.bytes()) {
            executor.execute(() -> write(made, to));
            return;
          }
          synced(segment, made.name, made.fresh, failure);
          end();
        });
  }

  private static void fill(Disk.File file, int from, int to) throws IOException {
    ByteBuffer zeros = file.buffer(Math.min(to - from, FILL_BYTES));
    for (int position = from; position < to; position += FILL_BYTES) {
      zeros.clear().limit(Math.min(FILL_BYTES, to - position));
      file.write(position, zeros);
    }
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
      folder.rename(name, folder.segment(segment.number()));
      range.extendTo(segment.number());
      segment.moveTo(disk.open(folder.segment(segment.number())));
    } catch (IOException e) {
      closeAfter(segment, e);
      discard(name, e);
      return;
    }
    meter.hit(fresh ? LogMeter.SEGMENT_CREATED : LogMeter.SEGMENT_REUSED);
    wanted = 0;
    starved = false;
    tell(waiting -> waiting.prepared(segment));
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
      meter.hit(LogMeter.DISK_FULL);
      tell(Customer::starved);
    }
  }

  private void tell(Consumer<Customer> news) {
    if (customer == null) {
      throw new AssertionError("the segment allocator ran before it was started");
    }
    news.accept(customer);
  }

  /// Reclaims freed segments in order. Stops at the first one that is being read or fails, because
  /// a newer segment must not be removed before an older one.
  private void tryTakeBack() {
    @Nullable Segment oldest = freed.peek();
    try {
      while (oldest != null && places.letGo(oldest.number())) {
        takeBack(oldest);
        meter.hit(LogMeter.SEGMENT_FREED);
        freed.remove();
        oldest = freed.peek();
      }
    } catch (IOException e) {
      warn("cannot free a segment of the write-ahead log", e);
    }
  }

  /// Reclaims a segment. Safe to retry after a failure at any step.
  private void takeBack(Segment segment) throws IOException {
    range.forgetUpTo(segment.number());
    String name = folder.segment(segment.number());
    boolean keep = segment.bytes() == options.segmentBytes() && spares.size() < options.sparesMax();
    if (!disk.exists(name)) {
      disk.syncFolder(options.folder());
    } else if (keep) {
      folder.rename(name, folder.spare(segment.number()));
      spares.add(segment.number());
    } else {
      disk.delete(name);
      disk.syncFolder(options.folder());
    }
  }

  private static void closeAfter(Segment segment, IOException cause) {
    try {
      segment.close();
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }

  private static void warn(String what, IOException cause) {
    LOG.log(Level.WARNING, what + ": " + cause.getMessage());
  }
}

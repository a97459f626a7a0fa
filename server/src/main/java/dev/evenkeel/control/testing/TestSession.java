package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.environment.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state of the test controls. A reset replaces the database, but not this object. Thread-safe.
public final class TestSession {
  private static final int WARNINGS_MAX = 100;

  /// Tables, items and triggers as they once were.
  ///
  /// @param bytes the heap that the copy takes
  /// @param loader fills an empty database; blocks, and throws an [ApiException] on failure
  public record Snapshot(long bytes, Consumer<Dispatcher> loader) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final Clock clock;
  private final Supplier<Snapshot> snapshots;
  private final Faults faults;
  private final RequestLog log = new RequestLog();
  private final Set<String> initWarnings;

  /// The warnings that no response has carried yet.
  private final Queue<String> warnings = new ConcurrentLinkedQueue<>();

  private volatile @Nullable Snapshot saved;

  /// What the next database starts with; null for the files of `--init`.
  private volatile @Nullable Snapshot next;

  private volatile @Nullable Sweep sweep;
  private volatile @Nullable SweepRun sweepRun;
  private long sweeps;

  /// @param snapshots copies the current database; blocks, and throws an [ApiException] on failure
  /// @param initWarnings the warnings that the process has passed on already; thread-safe
  public TestSession(Clock clock, Supplier<Snapshot> snapshots, Set<String> initWarnings) {
    this.initWarnings = initWarnings;
    this.clock = clock;
    this.snapshots = snapshots;
    this.faults = new Faults(clock, this::warn);
  }

  public Faults faults() {
    return faults;
  }

  /// Returns the heap that the saved state and the start of a sweep take.
  public long savedBytes() {
    return Stream.of(saved, next)
        .filter(Objects::nonNull)
        .distinct()
        .mapToLong(Snapshot::bytes)
        .sum();
  }

  /// Makes the request log keep less than its usual amount.
  public void limitRequestLog(long bytes) {
    log.limit(bytes);
  }

  RequestLog log() {
    return log;
  }

  RecordedCall record(String operation, byte[] body, Caller caller) {
    return new RecordedCall(operation, body, clock.wallMillis(), caller, log.receiver());
  }

  /// Each reset reads the files again, so only the first of equal warnings is passed on.
  public void onInitWarning(String warning) {
    if (initWarnings.add(warning)) {
      warn("--init: " + warning);
    }
  }

  /// The next response of a control carries the warning.
  public void warn(String warning) {
    if (warnings.size() < WARNINGS_MAX) {
      warnings.add(PlainText.line(warning));
    } else if (warnings.size() == WARNINGS_MAX) {
      warnings.add("further warnings were left out");
    }
  }

  /// Adds the new warnings to a response.
  JsonOut withWarnings(JsonOut out) {
    List<String> taken = new ArrayList<>();
    for (String each = warnings.poll(); each != null; each = warnings.poll()) {
      taken.add(each);
    }
    return out.strings("warnings", taken);
  }

  /// Blocks.
  void save() {
    saved = snapshots.get();
  }

  /// Ends any sweep. The caller's response then triggers the reset.
  void prepareReset() {
    lock.lock();
    try {
      sweep = null;
      prepare(saved);
    } finally {
      lock.unlock();
    }
  }

  private void prepare(@Nullable Snapshot state) {
    next = state;
    sweepRun = null;
    faults.onReset();
  }

  /// Replaces any earlier sweep, whose test may have timed out. Blocks.
  Sweep startSweep(Sweep.Options options) {
    Snapshot start = snapshots.get();
    lock.lock();
    try {
      Sweep started = new Sweep(++sweeps, start, options);
      sweep = started;
      prepare(start);
      return started;
    } finally {
      lock.unlock();
    }
  }

  /// @throws ApiException unless that sweep is in progress
  Sweep sweep(long id) {
    @Nullable Sweep current = sweep;
    if (current == null || current.id() != id) {
      throw ApiException.validation(
          "The sweep was ended by a reset or another sweep; a sweep needs the database to itself");
    }
    return current;
  }

  /// Prepares the next run, or the return to the state before the sweep if it has ended.
  void continueSweep(Sweep current) {
    lock.lock();
    try {
      sweep = current.isDone() ? null : current;
      prepare(current.start());
    } finally {
      lock.unlock();
    }
  }

  @Nullable SweepRun sweepRun() {
    return sweepRun;
  }

  /// Returns what a new database starts with, or null for the files of `--init`.
  public @Nullable Snapshot initialState() {
    return next;
  }

  /// Call when a new database has its initial state, before it serves clients. Blocks.
  public void onInitialized(TableCopies copies) {
    faults.onReset();
    log.onReset();
    @Nullable Sweep current = sweep;
    sweepRun = current == null ? null : current.beginRun(copies);
  }
}

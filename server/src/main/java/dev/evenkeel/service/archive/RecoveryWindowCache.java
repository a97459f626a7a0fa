package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Looks up a table's recovery window for callers that cannot wait long. Returns the last known
/// window while the object store is unreachable. Thread-safe. Methods block for at most
/// [#READ_TIMEOUT].
public final class RecoveryWindowCache {
  /// How long a lookup is repeated until its result suffices.
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /// How long a caller waits for one lookup in a slow object store.
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(15);

  private static final Backoff POLLS = Backoff.ofMillis(1, 250);
  private static final int LOOKUPS_MAX = 64;
  private static final int CACHED_MAX = 10_000;

  /// How long a deletion waits for the end of a log, which is enough for a failover.
  private static final Duration END_WAIT = Duration.ofSeconds(30);

  private final Tasks tasks;
  private final Clock time;
  private final ObjectStore objects;
  private final ArchiveRecords records;
  private final ArchiveOptions options;
  private final int deletionsMax;
  private final Supplier<Partitioning> ledger;
  private final Semaphore lookups = new Semaphore(LOOKUPS_MAX);

  /// The last known windows, by table ID.
  private final Map<Long, RecoveryWindow> cache = new ConcurrentHashMap<>();

  /// By table ID.
  private final Map<Long, Deletion> deletions = new ConcurrentHashMap<>();

  /// A deletion's wait for the archive. A slow lookup reports its result to a later call.
  ///
  /// @param since on the monotonic clock
  /// @param archivedMicros how far the log is archived; [Gap#OPEN] once that includes its end
  private record Deletion(long since, AtomicLong archivedMicros) {}

  /// Creates an empty cache.
  ///
  /// @param ledger returns the partitioning of the transaction ledger
  public RecoveryWindowCache(
      Tasks tasks,
      Clock time,
      ObjectStore objects,
      ArchiveRecords records,
      ArchiveOptions options,
      RetentionLimits retention,
      Supplier<Partitioning> ledger) {
    this.tasks = tasks;
    this.time = time;
    this.objects = objects;
    this.records = records;
    this.options = options;
    this.deletionsMax = retention.counts().deletions();
    this.ledger = ledger;
  }

  private interface Condition {
    boolean isMet(Coverage coverage) throws IOException;
  }

  /// Returns the recovery window of a table with point-in-time recovery. If recovery was just
  /// enabled, waits for the first snapshots. The window is empty until they exist.
  public RecoveryWindow of(Table table) {
    long since =
        TimeUnit.MILLISECONDS.toMicros(
            Objects.requireNonNull(table.settings().recovery()).sinceMillis());
    // Watermarks include a safety margin and come from a different clock.
    // If recovery was enabled while the clock was ahead, only the latest state can be restored.
    long earliest =
        since - time.wallMicros() > Coverage.CLOCK_SKEW_MAX
            ? 1
            : since - 2 * Coverage.CLOCK_SKEW_MAX - Coverage.LEDGER_LOOKAHEAD;
    if (cache.size() > CACHED_MAX) {
      cache.clear();
    }
    await(
        READ_TIMEOUT,
        coverage -> {
          RecoveryWindow window =
              inTimeline(coverage.window(table.schema().partitioning(), ledger.get()));
          cache.put(table.id(), window);
          return window.latest() >= earliest;
        });
    RecoveryWindow window = cache.getOrDefault(table.id(), RecoveryWindow.NONE);
    return window.latest() >= earliest ? window : RecoveryWindow.NONE;
  }

  /// A copy may still have the log of earlier times, but clients saw another history then.
  private RecoveryWindow inTimeline(RecoveryWindow window) {
    long since = records.timeline().sinceMicros();
    List<RecoveryWindow.Span> gaps = new ArrayList<>(window.gaps());
    if (since > 0) {
      gaps.add(new RecoveryWindow.Span(0, since));
    }
    return new RecoveryWindow(window.latest(), gaps);
  }

  /// Waits for the end of a deleted table's log to be archived. The last seconds before a deletion
  /// are the ones users most want to restore.
  ///
  /// @param neededMicros the latest time that a pending restore needs, or 0
  /// @return false while log that a restore needs is missing from the archive, and for a limited
  ///   time while the end is missing
  public boolean awaitEnd(Table table, long neededMicros) {
    if (neededMicros == 0 && (!options.covers(table) || table.restoreState() != null)) {
      return true;
    }
    if (deletions.size() > deletionsMax) {
      deletions.clear();
    }
    Partitioning partitions = table.schema().partitioning();
    Deletion deletion =
        deletions.computeIfAbsent(
            table.id(), _ -> new Deletion(time.monotonicNanos(), new AtomicLong()));
    AtomicLong archived = deletion.archivedMicros;
    if (archived.get() != Gap.OPEN) {
      await(
          TIMEOUT,
          coverage ->
              archived.accumulateAndGet(
                      coverage.hasEnd(partitions) ? Gap.OPEN : coverage.latest(partitions),
                      Math::max)
                  == Gap.OPEN);
    }
    return archived.get() == Gap.OPEN
        || (archived.get() >= neededMicros
            && time.monotonicNanos() - deletion.since > END_WAIT.toNanos());
  }

  private void await(Duration timeout, Condition condition) {
    if (!lookups.tryAcquire()) {
      return;
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    long startedAt = time.monotonicNanos();
    Tasks.Timer timer = tasks.after(timeout, () -> done.complete(null));
    tasks.fork(
        "archive-window",
        () -> {
          try {
            POLLS.await(
                tasks,
                TIMEOUT,
                () -> time.monotonicNanos() - startedAt >= TIMEOUT.toNanos() || isMet(condition));
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          } finally {
            lookups.release();
            done.complete(null);
          }
        });
    done.join();
    timer.cancel();
  }

  private boolean isMet(Condition condition) {
    try {
      RegionArchive archive = new RegionArchive(objects, records.timeline().id());
      if (WriterClaim.hasForeignClaim(archive, records)) {
        // The archivers are about to start a new timeline.
        cache.clear();
        return false;
      }
      return condition.isMet(new Coverage(archive));
    } catch (IOException | ApiException _) {
      // The log archiver reports this failure to the operator.
      return false;
    }
  }
}

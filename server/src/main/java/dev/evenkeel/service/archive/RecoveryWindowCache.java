package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.Tasks;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Looks up a table's recovery window for callers that cannot wait long. Returns the last known
/// window while the object store is slow or unreachable. Thread-safe. Methods block for at most
/// [#TIMEOUT].
public final class RecoveryWindowCache {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final int LOOKUPS_MAX = 64;
  private static final int CACHED_MAX = 10_000;

  /// How many timeouts a deletion waits for the end of a log, which is enough for a failover.
  private static final int END_WAITS_MAX = 15;

  private final Tasks tasks;
  private final ObjectStore objects;
  private final ArchiveRecords records;
  private final ArchiveOptions options;
  private final Supplier<Partitioning> ledger;
  private final Semaphore lookups = new Semaphore(LOOKUPS_MAX);

  /// The last known windows, by table ID.
  private final Map<Long, RecoveryWindow> cache = new ConcurrentHashMap<>();

  /// How often a deletion has found the archive without the end of the table's log, by table ID.
  private final Map<Long, Integer> endWaits = new ConcurrentHashMap<>();

  /// Creates an empty cache.
  ///
  /// @param ledger returns the partitioning of the transaction ledger
  public RecoveryWindowCache(
      Tasks tasks,
      ObjectStore objects,
      ArchiveRecords records,
      ArchiveOptions options,
      Supplier<Partitioning> ledger) {
    this.tasks = tasks;
    this.objects = objects;
    this.records = records;
    this.options = options;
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
    long earliest = since - 2 * Coverage.CLOCK_SKEW_MAX - Coverage.LEDGER_LOOKAHEAD;
    if (cache.size() > CACHED_MAX) {
      cache.clear();
    }
    await(coverage -> {
      RecoveryWindow window = coverage.window(table.schema().partitioning(), ledger.get());
      cache.put(table.id(), window);
      return window.latest() >= earliest;
    });
    RecoveryWindow window = cache.getOrDefault(table.id(), RecoveryWindow.NONE);
    return window.latest() >= earliest ? window : RecoveryWindow.NONE;
  }

  /// Waits for the end of a deleted table's log to be archived. The last seconds before a deletion
  /// are the ones users most want to restore.
  ///
  /// @param neededMicros the latest time that a pending restore needs, or 0
  /// @return false while log that a restore needs is missing from the archive; with point-in-time
  ///   recovery, also for a limited time while the end is missing
  public boolean awaitEnd(Table table, long neededMicros) {
    Partitioning partitions = table.schema().partitioning();
    AtomicBoolean hasNeeded = new AtomicBoolean(neededMicros == 0);
    AtomicBoolean isEndMissing = new AtomicBoolean();
    if (options.covers(table) || neededMicros > 0) {
      await(coverage -> {
        hasNeeded.compareAndSet(false, coverage.latest(partitions) >= neededMicros);
        isEndMissing.set(!coverage.hasEnd(partitions));
        return hasNeeded.get() && !isEndMissing.get();
      });
    }
    boolean isRestorable = table.settings().recovery() != null && table.restoreState() == null;
    if (endWaits.size() > CACHED_MAX) {
      endWaits.clear();
    }
    boolean waits =
        isRestorable
            && isEndMissing.get()
            && endWaits.merge(table.id(), 1, Integer::sum) < END_WAITS_MAX;
    return hasNeeded.get() && !waits;
  }

  private void await(Condition condition) {
    if (!lookups.tryAcquire()) {
      return;
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    Tasks.Timer timer = tasks.after(TIMEOUT, () -> done.complete(null));
    tasks.fork(
        "archive-window",
        () -> {
          try {
            for (Duration delay = POLL_INTERVAL;
                !done.isDone() && !isMet(condition);
                delay = delay.plus(POLL_INTERVAL)) {
              tasks.pause(delay);
            }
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

package dev.evenkeel.archive;

import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.RecoveryWindow;
import dev.evenkeel.model.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Looks up a table's recovery window for callers that cannot wait long. Returns the last known
/// window while the object store is slow or unreachable. Thread-safe. Methods block for at most
/// [#PATIENCE].
public final class Windows {
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Duration LOOK = Duration.ofMillis(20);
  private static final int ASKING_MAX = 64;
  private static final int REMEMBERED_MAX = 10_000;

  private final Tasks tasks;
  private final RegionArchive archive;
  private final ArchiveOptions options;
  private final Partitioning ledger;
  private final Semaphore asking = new Semaphore(ASKING_MAX);

  /// The last known windows, by table ID.
  private final Map<Long, RecoveryWindow> known = new ConcurrentHashMap<>();

  /// Creates an empty cache.
  ///
  /// @param ledger the partitioning of the transaction ledger
  public Windows(Tasks tasks, RegionArchive archive, ArchiveOptions options, Partitioning ledger) {
    this.tasks = tasks;
    this.archive = archive;
    this.options = options;
    this.ledger = ledger;
  }

  private interface Question {
    boolean isAnswered(Coverage coverage) throws IOException;
  }

  /// Returns the recovery window of a table with point-in-time recovery. If recovery was just
  /// enabled, waits for the first snapshots. The window is empty until they exist.
  public RecoveryWindow of(Table table) {
    long since =
        TimeUnit.MILLISECONDS.toMicros(
            Objects.requireNonNull(table.settings().recovery()).sinceMillis());
    // Watermarks include a safety margin and come from a different clock.
    long begun = since - 2 * Coverage.CLOCKS - Coverage.DECIDED_WITHIN;
    if (known.size() > REMEMBERED_MAX) {
      known.clear();
    }
    ask(coverage -> {
      RecoveryWindow window = coverage.window(table.schema().partitioning(), ledger);
      known.put(table.id(), window);
      return window.latest() >= begun;
    });
    RecoveryWindow window = known.getOrDefault(table.id(), RecoveryWindow.NONE);
    return window.latest() >= begun ? window : RecoveryWindow.NONE;
  }

  /// Waits for the end of a deleted table's log to be archived. The last seconds before a deletion
  /// are the ones users most want to restore.
  ///
  /// @param neededMicros the latest time that a pending restore needs, or 0
  /// @return false while log that a restore needs is missing from the archive
  public boolean awaitEnd(Table table, long neededMicros) {
    Partitioning partitions = table.schema().partitioning();
    AtomicBoolean hasNeeded = new AtomicBoolean(neededMicros == 0);
    if (options.covers(table) || neededMicros > 0) {
      ask(coverage -> {
        hasNeeded.compareAndSet(false, coverage.latest(partitions) >= neededMicros);
        return hasNeeded.get() && coverage.hasEnd(partitions);
      });
    }
    return hasNeeded.get();
  }

  private void ask(Question question) {
    if (!asking.tryAcquire()) {
      return;
    }
    CompletableFuture<Void> over = new CompletableFuture<>();
    Tasks.Timer timer = tasks.after(PATIENCE, () -> over.complete(null));
    tasks.fork(
        "archive-window",
        () -> {
          try {
            for (Duration rest = LOOK;
                !over.isDone() && !isAnswered(question);
                rest = rest.plus(LOOK)) {
              tasks.pause(rest);
            }
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          } finally {
            asking.release();
            over.complete(null);
          }
        });
    over.join();
    timer.cancel();
  }

  private boolean isAnswered(Question question) {
    try {
      return question.isAnswered(new Coverage(archive));
    } catch (IOException _) {
      // The log archiver reports this failure to the operator.
      return false;
    }
  }
}

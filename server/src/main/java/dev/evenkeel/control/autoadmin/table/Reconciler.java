package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A control loop on the system leader that runs a step on every table that is due. Its work
/// depends only on those tables. Each step has its own thread, and retries have their own limit, so
/// a slow or failing table delays no other.
public final class Reconciler {
  /// The delay before a step is repeated on an unchanged table, and the interval at which another
  /// process checks whether it has become the system leader.
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private static final int STEPS_MAX = 16;
  private static final int RETRIES_MAX = 8;

  /// Advances one table by one step. Must be idempotent, and safe to run in two processes at once.
  public interface Step {
    void run(Table table) throws IOException, InterruptedException;
  }

  /// A step that has ended.
  ///
  /// @param table the state that the step started from
  /// @param at on the monotonic clock
  private record Attempt(Table table, long at, @Nullable Exception failure) {}

  private final Environment environment;
  private final TableSelection due;
  private final Step step;
  private final BackgroundTask task;
  private final Semaphore steps = new Semaphore(STEPS_MAX);
  private final Semaphore retries = new Semaphore(RETRIES_MAX);

  /// The IDs of the tables whose step is running.
  private final Set<Long> running = ConcurrentHashMap.newKeySet();

  /// The latest attempt for each table that is still due, by ID.
  private final Map<Long, Attempt> attempts = new ConcurrentHashMap<>();

  /// @param name the name of the background task
  /// @param due selects the tables that need the step
  public Reconciler(
      Environment environment, Catalogue catalogue, String name, Predicate<Table> due, Step step) {
    this.environment = environment;
    this.due = catalogue.select(due);
    this.step = step;
    this.task = BackgroundTask.onDemand(name, this::runOnce).onSystemLeader(this::standBy);
  }

  public void start(TaskRunner runner) {
    due.onChange(task::wake);
    runner.start(task);
  }

  private void standBy() {
    attempts.clear();
    pollWhileDue();
  }

  private void pollWhileDue() {
    if (!due.isEmpty()) {
      task.wakeAfter(RETRY_DELAY);
    }
  }

  private void runOnce() {
    Map<Long, Table> tables = new LinkedHashMap<>();
    due.tables().forEach(table -> tables.put(table.id(), table));
    attempts.keySet().retainAll(tables.keySet());
    List<Attempt> unchanged = new ArrayList<>();
    for (Table table : tables.values()) {
      @Nullable Attempt last = attempts.get(table.id());
      if (last != null && last.failure != null) {
        task.deferred("table " + table.name() + " is still " + table.status(), last.failure);
      }
      if (last != null && last.table.equals(table)) {
        unchanged.add(last);
      } else {
        begin(table, steps);
      }
    }
    long now = environment.clock().monotonicNanos();
    unchanged.stream()
        .filter(last -> now - last.at >= RETRY_DELAY.toNanos() / 2)
        .sorted(Comparator.comparingLong(last -> last.at - now))
        .forEach(last -> begin(last.table, retries));
    pollWhileDue();
  }

  private void begin(Table table, Semaphore permits) {
    if (!running.contains(table.id()) && permits.tryAcquire()) {
      running.add(table.id());
      environment.tasks().fork("reconcile", () -> run(table, permits));
    }
  }

  private void run(Table table, Semaphore permits) {
    @Nullable Exception failure = null;
    try {
      step.run(table);
    } catch (IOException | RuntimeException e) {
      task.reportIfUnexpected("cannot reconcile table " + table.name(), e);
      failure = e;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    attempts.put(table.id(), new Attempt(table, environment.clock().monotonicNanos(), failure));
    running.remove(table.id());
    permits.release();
    task.wake();
  }
}

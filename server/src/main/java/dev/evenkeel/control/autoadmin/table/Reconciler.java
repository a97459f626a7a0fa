package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Routine;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/// A control loop that runs one step on every matching table whenever the catalogue changes.
public final class Reconciler {
  /// Delay before a failed step is retried.
  static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /// Advances one table by one step. Must be idempotent.
  public interface Step {
    void run(Table table) throws Exception;
  }

  private final Tasks tasks;
  private final Catalogue catalogue;
  private final Predicate<Table> due;
  private final Step step;
  private final Problems problems;

  private final Routine routine;

  /// The last failure of each table, so that it is reported only once.
  private final Map<String, String> lastReported = new HashMap<>();

  /// Creates a loop.
  ///
  /// @param name a human-readable name for the loop
  /// @param due selects the tables that need the step
  public Reconciler(
      Tasks tasks,
      Catalogue catalogue,
      String name,
      Predicate<Table> due,
      Step step,
      Problems problems) {
    this.tasks = tasks;
    this.catalogue = catalogue;
    this.due = due;
    this.step = step;
    this.problems = problems;
    this.routine = Routine.onDemand(tasks, "autoadmin-" + name, this::runOnce);
  }

  /// Starts the loop without blocking.
  public void start() {
    catalogue.onChange(routine::wake);
    routine.start();
  }

  /// Stops the loop after its current step.
  public void stop() {
    routine.close();
  }

  private void runOnce() throws InterruptedException {
    if (!reconcileAll() && !routine.isClosed()) {
      tasks.pause(RETRY_DELAY);
      routine.wake();
    }
  }

  /// Runs the step on all matching tables and returns whether every step succeeded.
  private boolean reconcileAll() throws InterruptedException {
    boolean allSucceeded = true;
    for (Table table : catalogue.tables()) {
      if (due.test(table) && !routine.isClosed()) {
        allSucceeded &= tryStep(table);
      }
    }
    return allSucceeded;
  }

  private boolean tryStep(Table table) throws InterruptedException {
    try {
      step.run(table);
      lastReported.remove(table.name());
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      String reason = String.valueOf(e.getMessage());
      if (!reason.equals(lastReported.put(table.name(), reason))) {
        problems.stepFailed(table.name(), table.status().name(), e);
      }
      return false;
    }
  }
}

package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.Table;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/// A control loop that runs one step on every matching table whenever the catalogue changes.
final class Reconciler {
  /// Delay before a failed step is retried.
  static final Duration RETRY = Duration.ofSeconds(1);

  /// Advances one table by one step. Must be idempotent.
  interface Step {
    void take(Table table) throws Exception;
  }

  private final Tasks tasks;
  private final Catalogue catalogue;
  private final Predicate<Table> due;
  private final Step step;
  private final Problems problems;

  private final Routine routine;

  /// The last failure of each table, so that it is reported only once.
  private final Map<String, String> told = new HashMap<>();

  /// Creates a loop.
  ///
  /// @param name a human-readable name for the loop
  /// @param due selects the tables that need the step
  Reconciler(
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
    this.routine = Routine.onCall(tasks, "autoadmin-" + name, this::look);
  }

  /// Starts the loop without blocking.
  void start() {
    catalogue.onChange(routine::wake);
    routine.start();
  }

  /// Stops the loop after its current step.
  void stop() {
    routine.close();
  }

  private void look() throws InterruptedException {
    if (!lookOnce() && !routine.isClosed()) {
      tasks.pause(RETRY);
      routine.wake();
    }
  }

  /// Runs the step on all matching tables and returns whether every step succeeded.
  private boolean lookOnce() throws InterruptedException {
    boolean good = true;
    for (Table table : catalogue.tables()) {
      if (due.test(table) && !routine.isClosed()) {
        good &= taken(table);
      }
    }
    return good;
  }

  private boolean taken(Table table) throws InterruptedException {
    try {
      step.take(table);
      told.remove(table.name());
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      String reason = String.valueOf(e.getMessage());
      if (!reason.equals(told.put(table.name(), reason))) {
        problems.stepFailed(table.name(), table.status().name(), e);
      }
      return false;
    }
  }
}

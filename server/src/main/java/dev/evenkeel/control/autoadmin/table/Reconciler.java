package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.util.function.Predicate;

/// A control loop that runs one step on every matching table whenever the catalogue changes. A step
/// that fails is retried, and does not hold up the other tables.

public final class Reconciler {
  /// Advances one table by one step. Must be idempotent.
  public interface Step {
    void run(Table table) throws IOException, InterruptedException;
  }

  private final Catalogue catalogue;
  private final Predicate<Table> due;
  private final Step step;
  private final BackgroundTask task;

  /// @param name the name of the background task
  /// @param due selects the tables that need the step
  public Reconciler(Catalogue catalogue, String name, Predicate<Table> due, Step step) {
    this.catalogue = catalogue;
    this.due = due;
    this.step = step;
    this.task = BackgroundTask.onDemand(name, this::runOnce);
  }

  public void start(TaskRunner runner) {
    catalogue.onChange(task::wake);
    runner.start(task);
  }

  private void runOnce() throws InterruptedException {
    for (Table table : catalogue.tables()) {
      if (due.test(table) && !task.isStopped()) {
        try {
          step.run(table);
        } catch (IOException | RuntimeException e) {
          task.failed("table " + table.name() + " is still " + table.status(), e);
        }
      }
    }
  }
}

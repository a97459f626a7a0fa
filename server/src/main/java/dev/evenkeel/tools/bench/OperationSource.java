package dev.evenkeel.tools.bench;

import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/// Chooses the next operation and its key. Each driver has its own instance, but the counters are
/// shared.
final class OperationSource {
  private final Workload workload;
  private final KeyChooser chooser;
  private final RandomGenerator random;
  private final InsertedKeys keys;
  private final AtomicLong budget;

  /// @param budget the number of measured operations that all drivers together may still start
  OperationSource(
      BenchOptions options, RandomGenerator random, InsertedKeys keys, AtomicLong budget) {
    this.workload = options.workload();
    this.chooser = KeyChooser.of(options.distribution());
    this.random = random;
    this.keys = keys;
    this.budget = budget;
  }

  /// Takes one measured operation from the budget. Returns false if the budget is exhausted.
  boolean takeFromBudget() {
    return budget.getAndDecrement() > 0;
  }

  /// Sets the operation and key of `call`.
  void next(Call call) {
    call.operation = workload.operation(random.nextDouble());
    call.second = false;
    call.key =
        switch (call.operation) {
          case INSERT -> keys.take();
          case SCAN_PAGE -> 0;
          default -> chooser.next(random, keys.count());
        };
  }

  /// Records that `call` has completed, whether or not it succeeded.
  void onCompleted(Call call) {
    if (call.operation == Operation.INSERT) {
      keys.markCompleted(call.key);
    }
  }
}

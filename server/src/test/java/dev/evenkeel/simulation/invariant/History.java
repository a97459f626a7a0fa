package dev.evenkeel.simulation.invariant;

import dev.evenkeel.tools.workload.Linearizability;
import dev.evenkeel.tools.workload.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The complete history of operations on one key.
public final class History {
  /// The key is retired after this many unknown outcomes, because each one doubles the checker's
  /// search space.
  private static final int UNKNOWN_MAX = 8;

  private final String key;
  private final String initial;
  private final List<Operation> operations = new ArrayList<>();

  History(String key, String initial) {
    this.key = key;
    this.initial = initial;
  }

  public String key() {
    return key;
  }

  /// Records the start of an operation.
  public Operation invoke(String text, long when, Operation.Step step) {
    Operation operation = new Operation(text, when, step);
    operations.add(operation);
    return operation;
  }

  /// Removes an operation that definitely had no effect.
  public void forget(Operation operation) {
    operations.remove(operation);
  }

  /// Whether the key should be replaced by a new one.
  public boolean isFull() {
    return operations.size() >= Linearizability.OPERATIONS_MAX - 12
        || operations.stream().filter(Operation::isOptional).count() >= UNKNOWN_MAX;
  }

  boolean isSettled() {
    return operations.stream().noneMatch(Operation::isOpen);
  }

  void settle(long when) {
    operations.forEach(operation -> operation.settle(when));
  }

  /// @throws AssertionError if the history is not linearizable
  void check() {
    if (!Linearizability.holds(operations, initial)) {
      throw new AssertionError("the history of " + key + " is not linearizable:\n" + text());
    }
  }

  private String text() {
    return operations.stream().map(Operation::toString).collect(Collectors.joining("\n"));
  }
}

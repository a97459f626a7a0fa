package dev.evenkeel.chaos;

import dev.evenkeel.simulation.invariant.Linearizability;
import dev.evenkeel.simulation.invariant.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// An item that all clients read and write, with the history of their operations. Each value is
/// written only once, and an empty string means that the item does not exist.
///
/// Writes and consistent reads must be linearizable. Eventually consistent reads may go back in
/// time between replicas, but must never return a value that was not written or whose write was
/// rejected.
final class SharedKey {
  /// The key is retired after this many unknown outcomes, because each one doubles the checker's
  /// search space.
  private static final int UNKNOWN_MAX = 8;

  /// History capacity reserved for in-flight operations and the final read.
  private static final int RESERVE = 12;

  private final String owner;
  private final String name;
  private final List<Operation> operations = new ArrayList<>();

  /// The values of writes that were applied, may have been applied, or are still in flight.
  private final Set<String> written = new HashSet<>();

  private final Set<String> eventuallyRead = new HashSet<>();
  private int unknown;
  private String lastSeen = "";

  /// @param owner the item's partition key
  /// @param name the item's sort key
  SharedKey(String owner, String name) {
    this.owner = owner;
    this.name = name;
  }

  String owner() {
    return owner;
  }

  String name() {
    return name;
  }

  synchronized boolean isFull() {
    return operations.size() >= Linearizability.OPERATIONS_MAX - RESERVE || unknown >= UNKNOWN_MAX;
  }

  /// Returns the value most recently seen by any client.
  synchronized String lastSeen() {
    return lastSeen;
  }

  synchronized Operation beginWrite(String text, long when, String value, Operation.Step step) {
    written.add(value);
    return begin(text, when, step);
  }

  synchronized Operation begin(String text, long when, Operation.Step step) {
    Operation operation = new Operation(text, when, step);
    operations.add(operation);
    return operation;
  }

  synchronized void end(Operation operation, long when, Operation.Step observed) {
    operation.returned(when, observed);
  }

  /// Records that the write of this value failed its condition, so the value must never be visible.
  synchronized void rejected(String value) {
    written.remove(value);
  }

  synchronized void recordSeen(String value) {
    lastSeen = value;
  }

  /// Removes an operation that had no effect or revealed nothing.
  synchronized void forget(Operation operation) {
    operations.remove(operation);
  }

  synchronized void unknown(Operation operation) {
    unknown++;
    operation.unknown();
  }

  /// Records the value returned by an eventually consistent read.
  synchronized void recordEventualRead(String value) {
    eventuallyRead.add(value);
  }

  synchronized boolean isLinearizable() {
    return Linearizability.holds(operations, "");
  }

  /// Whether eventually consistent reads returned only written values. Call after all requests have
  /// completed.
  synchronized boolean areEventualReadsValid() {
    return eventuallyRead.stream().allMatch(value -> value.isEmpty() || written.contains(value));
  }

  synchronized String text() {
    return operations.stream()
        .map(Operation::toString)
        .collect(Collectors.joining("\n", name + "\n", ""));
  }
}

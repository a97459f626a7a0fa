package dev.evenkeel.tools.workload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An item that all clients read and write, with the history of their operations. Each value is
/// written only once, and an empty string means that the item does not exist. Thread-safe.
///
/// Writes and consistent reads must be linearizable. Eventually consistent reads may go back in
/// time between replicas, but must never return a value that was not written or whose write was
/// rejected.
///
/// The key is retired when its history is full. The history is then checked and replaced by the
/// values that the item may have, so a long run needs little memory.
final class SharedKey {
  /// Each unknown outcome doubles the checker's search space.
  private static final int UNKNOWN_MAX = 6;

  private final String owner;
  private final String name;
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by `lock`.
  private final List<Operation> operations = new ArrayList<>();

  /// The values of writes that were applied, may have been applied, or are still in flight.
  private Set<String> written = new HashSet<>(Set.of(""));

  private Set<String> eventuallyRead = new HashSet<>();
  private @Nullable Set<String> finalValues;
  private int users;
  private boolean isRetired;

  private volatile String lastSeen = "";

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

  /// Returns the value most recently seen by any client.
  String lastSeen() {
    return lastSeen;
  }

  /// Reserves room for one operation, which must end with [#release]. Returns false if the key is
  /// retired.
  boolean acquire() {
    lock.lock();
    try {
      if (isRetired) {
        return false;
      }
      users++;
      isRetired =
          operations.size() + users >= Linearizability.OPERATIONS_MAX
              || operations.stream().filter(Operation::isOptional).count() >= UNKNOWN_MAX;
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// @throws Violation if this was the last operation, and the history is invalid
  void release() {
    locked(() -> {
      if (--users == 0 && isRetired) {
        checkHistory();
      }
    });
  }

  /// Adds an operation that has ended.
  ///
  /// @param value the value that it has written or read, or null if it has changed nothing
  void record(Operation operation, @Nullable String value, boolean isWrite) {
    locked(() -> {
      operations.add(operation);
      if (value != null && isWrite) {
        written.add(value);
      }
      if (value != null && !operation.isOptional()) {
        lastSeen = value;
      }
    });
  }

  void recordEventualRead(String value) {
    locked(() -> eventuallyRead.add(value));
  }

  /// Checks the history, and the value that was read after all operations.
  void verify(String found) {
    locked(() -> {
      Set<String> possible = finalValues == null ? checkHistory() : finalValues;
      if (!possible.contains(found)) {
        throw new Violation(
            "item "
                + this
                + " has the value '"
                + found
                + "', but the acknowledged operations allow only "
                + possible.stream()
                    .map(value -> "'" + value + "'")
                    .collect(Collectors.joining(" or ")));
      }
    });
  }

  private Set<String> checkHistory() {
    Set<String> possible = Set.copyOf(Linearizability.finalStates(operations, ""));
    if (possible.isEmpty()) {
      throw new Violation(
          operations.stream()
              .sorted(Comparator.comparingLong(Operation::invoked))
              .map(Operation::toString)
              .collect(
                  Collectors.joining(
                      "\n",
                      "the history of item "
                          + this
                          + " is not linearizable: a write was lost or a read was stale\n",
                      "")));
    }
    eventuallyRead.removeAll(written);
    if (!eventuallyRead.isEmpty()) {
      throw new Violation(
          "a read of item " + this + " returned " + eventuallyRead + ", which was never written");
    }
    finalValues = possible;
    operations.clear();
    written = Set.of();
    eventuallyRead = Set.of();
    return possible;
  }

  private void locked(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public String toString() {
    return owner + "/" + name;
  }
}

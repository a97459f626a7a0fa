package dev.evenkeel.tools.workload;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Checks whether the operations on one key have a sequential order that explains every outcome and
/// places each operation between its invocation and its return.
///
/// Uses the Wing and Gong search with Lowe's memoization, which never revisits the same set of
/// ordered operations in the same state. Operations with an unknown outcome may be omitted.
public final class Linearizability {
  /// The maximum number of operations in a history.
  public static final int OPERATIONS_MAX = 62;

  private final List<Operation> operations;
  private final long all;
  private final Predicate<String> endsSearch;
  private final Set<Seen> seen = new HashSet<>();

  private record Seen(long done, String state) {}

  /// @param endsSearch receives the final state of each valid order
  private Linearizability(List<Operation> operations, Predicate<String> endsSearch) {
    if (operations.size() > OPERATIONS_MAX) {
      throw new IllegalArgumentException("a history of " + operations.size() + " operations");
    }
    this.operations = operations;
    this.endsSearch = endsSearch;
    this.all = (1L << operations.size()) - 1;
  }

  /// @param initial the state before the first operation
  public static boolean holds(List<Operation> operations, String initial) {
    return new Linearizability(operations, _ -> true).search(0, initial);
  }

  /// Returns every state in which the history can end. The set is empty if the history is not
  /// linearizable.
  public static Set<String> finalStates(List<Operation> operations, String initial) {
    Set<String> states = new TreeSet<>();
    Predicate<String> collect =
        state -> {
          states.add(state);
          return false;
        };
    new Linearizability(operations, collect).search(0, initial);
    return states;
  }

  private boolean search(long done, String state) {
    if (done == all) {
      return endsSearch.test(state);
    }
    if (!seen.add(new Seen(done, state))) {
      return false;
    }
    long firstReturn = firstReturn(done);
    for (int i = 0; i < operations.size(); i++) {
      Operation operation = operations.get(i);
      if (isIn(done, i) || operation.invoked() > firstReturn) {
        continue;
      }
      long then = done | 1L << i;
      String after = operation.apply(state);
      if ((after != null && search(then, after))
          || (operation.isOptional() && search(then, state))) {
        return true;
      }
    }
    return false;
  }

  private long firstReturn(long done) {
    long first = Long.MAX_VALUE;
    for (int i = 0; i < operations.size(); i++) {
      if (!isIn(done, i)) {
        first = Math.min(first, operations.get(i).returned());
      }
    }
    return first;
  }

  private static boolean isIn(long set, int number) {
    return (set & 1L << number) != 0;
  }
}

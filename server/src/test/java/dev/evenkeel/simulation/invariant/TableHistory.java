package dev.evenkeel.simulation.invariant;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Records the control-plane requests for one table name and checks that they are linearizable.
///
/// A table is modeled as a map of its settings. An empty map means that the table does not exist.
public final class TableHistory {
  private static final int CONTEXT = 4;

  /// One step of the model.
  @FunctionalInterface
  public interface Step {
    /// Returns the next state, or null if the request's outcome is impossible in the given state.
    @Nullable Map<String, String> apply(Map<String, String> table);
  }

  /// @param end [Long#MAX_VALUE] if the outcome is unknown, in which case the request may take
  ///   effect late or never
  private record Request(String description, long begin, long end, Step step) {
    boolean isUnknown() {
      return end == Long.MAX_VALUE;
    }
  }

  private record Visited(BitSet done, Map<String, String> table) {}

  private final List<Request> requests = new ArrayList<>();
  private Map<String, String> initial = Map.of();

  public void completed(String description, long begin, long end, Step step) {
    requests.add(new Request(description, begin, end, step));
  }

  public void unknown(String description, long begin, Step step) {
    completed(description, begin, Long.MAX_VALUE, step);
  }

  /// Checks that some order of the requests leads to the observed table, and starts a new history
  /// from there. No request may be in flight.
  public void check(Map<String, String> observed) {
    Set<Visited> visited = new LinkedHashSet<>();
    if (!search(new BitSet(), initial, observed, visited)) {
      Visited furthest =
          Collections.max(visited, Comparator.comparingInt(each -> each.done.cardinality()));
      throw new AssertionError(
          "no order of the requests leads to %s; the longest one stops at %s, before those marked *:%s"
              .formatted(
                  new TreeMap<>(observed), new TreeMap<>(furthest.table), describe(furthest.done)));
    }
    requests.clear();
    initial = observed;
  }

  /// Lists the requests with unknown outcomes and those around the first one that could not be
  /// ordered.
  private String describe(BitSet done) {
    int stuck = 0;
    while (stuck < requests.size() && (done.get(stuck) || requests.get(stuck).isUnknown())) {
      stuck++;
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < Math.min(requests.size(), stuck + CONTEXT); i++) {
      Request request = requests.get(i);
      if (i >= stuck - 2 * CONTEXT || request.isUnknown()) {
        String end = request.isUnknown() ? "?" : Long.toString(request.end / 1_000);
        text.append(
            "%n%s %d..%s µs %s"
                .formatted(
                    done.get(i) ? " " : "*", request.begin / 1_000, end, request.description));
      }
    }
    return text.toString();
  }

  private boolean search(
      BitSet done, Map<String, String> table, Map<String, String> observed, Set<Visited> visited) {
    if (!visited.add(new Visited(done, table))) {
      return false;
    }
    long firstEnd = Long.MAX_VALUE;
    for (int i = done.nextClearBit(0); i < requests.size(); i = done.nextClearBit(i + 1)) {
      firstEnd = Math.min(firstEnd, requests.get(i).end);
    }
    if (firstEnd == Long.MAX_VALUE && table.equals(observed)) {
      return true;
    }
    for (int i = done.nextClearBit(0); i < requests.size(); i = done.nextClearBit(i + 1)) {
      Request request = requests.get(i);
      Map<String, String> next = request.begin <= firstEnd ? request.step.apply(table) : null;
      boolean isPointless = request.isUnknown() && table.equals(next);
      if (next != null && !isPointless) {
        BitSet more = (BitSet) done.clone();
        more.set(i);
        if (search(more, next, observed, visited)) {
          return true;
        }
      }
    }
    return false;
  }
}

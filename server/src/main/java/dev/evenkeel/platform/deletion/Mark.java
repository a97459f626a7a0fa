package dev.evenkeel.platform.deletion;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Records since when a [Candidate] has been unneeded.
///
/// The history of a table expires gradually, and each part needs its own wait. A mark therefore has
/// a step for each boundary that the candidate has had.
///
/// @param steps never empty, with ascending boundaries
public record Mark(String id, String description, State state, List<Step> steps) {
  /// See the package's documentation for the transitions.
  public enum State {
    WAITING,
    DELETING,
    KEPT
  }

  /// @param dueMillis the running time at which the data below the boundary may be deleted
  public record Step(long boundary, long dueMillis) {}

  public Mark {
    steps = List.copyOf(steps);
  }

  static Mark of(Candidate candidate, long dueMillis) {
    return new Mark(
        candidate.id(),
        candidate.description(),
        State.WAITING,
        List.of(new Step(candidate.boundary(), dueMillis)));
  }

  public boolean isKept() {
    return state == State.KEPT;
  }

  /// Returns the position below which all data is marked.
  public long boundary() {
    return steps.getLast().boundary;
  }

  /// Returns the running time at which the first of the data may be deleted.
  public long dueMillis() {
    return steps.getFirst().dueMillis;
  }

  Mark with(State next) {
    return new Mark(id, description, next, steps);
  }

  /// Follows the candidate's present boundary. Data that is needed again loses its mark, and data
  /// that has expired since the last sweep begins its own wait.
  ///
  /// @param spacingMillis limits the number of steps: the last one starts again with the new data
  ///   until it is this much later than the one before
  Mark renewed(Candidate candidate, long dueMillis, long spacingMillis) {
    long boundary = candidate.boundary();
    List<Step> next = new ArrayList<>();
    for (Step step : steps) {
      if (next.isEmpty() || next.getLast().boundary < boundary) {
        next.add(new Step(Math.min(step.boundary, boundary), step.dueMillis));
      }
    }
    if (next.getLast().boundary < boundary) {
      if (next.size() > 1
          && next.getLast().dueMillis - next.get(next.size() - 2).dueMillis < spacingMillis) {
        next.removeLast();
      }
      next.add(new Step(boundary, dueMillis));
    }
    return new Mark(id, candidate.description(), State.WAITING, next);
  }

  /// Ends the wait of all marked data.
  Mark hastened() {
    return new Mark(id, description, state, List.of(new Step(boundary(), 0)));
  }

  /// Returns the highest boundary whose wait has ended. There must be one.
  long dueBoundary(long runningMillis) {
    return steps.stream()
        .takeWhile(step -> step.dueMillis <= runningMillis)
        .toList()
        .getLast()
        .boundary;
  }

  /// Returns what remains after the data below a boundary was deleted, or null.
  @Nullable Mark above(long deleted) {
    List<Step> rest = steps.stream().filter(step -> step.boundary > deleted).toList();
    return rest.isEmpty() ? null : new Mark(id, description, State.WAITING, rest);
  }
}

package dev.evenkeel.control.testing;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Chooses the runs of a [Sweep], and evaluates them. Used by one thread at a time.
interface Search {
  /// Returns the next run, or null if the search has ended.
  @Nullable Run next();

  /// Receives the outcome of the run that [#next] has returned.
  void onEnd(RunOutcome outcome);

  /// Call once the search has ended.
  Result result();

  /// @param omissions what a search that has passed could not try
  record Result(boolean hasPassed, int runs, String report, List<String> omissions) {}

  /// Returns a count with its noun, such as "1 run".
  static String counted(int count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}

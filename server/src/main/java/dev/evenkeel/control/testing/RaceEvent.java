package dev.evenkeel.control.testing;

import java.util.List;
import java.util.Objects;

/// A request that a race has executed.
///
/// @param wave the number of the action's earlier waves; see [Turn]
record RaceEvent(Turn turn, int wave, Footprint footprint, boolean hasWritten) {
  /// Whether the action sent this request only after the other's response.
  boolean follows(RaceEvent other) {
    return turn.action() == other.turn.action() && wave > other.wave;
  }

  /// Counts how often the action has sent such a request in vain since its items last changed. An
  /// action that polls or waits for a lock does that without end.
  int repeatsIn(List<RaceEvent> order) {
    int repeats = 0;
    for (RaceEvent other : order.reversed()) {
      if (other.hasWritten && other.footprint.conflictsWith(footprint)) {
        break;
      }
      if (other.turn.action() == turn.action()
          && Objects.equals(other.turn.target(), turn.target())
          && other.footprint.equals(footprint)) {
        repeats++;
      }
    }
    return repeats;
  }
}

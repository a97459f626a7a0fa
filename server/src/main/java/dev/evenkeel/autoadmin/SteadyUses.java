package dev.evenkeel.autoadmin;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// Smooths per-partition usage for placement decisions. A value changes only when the measurement
/// differs from it by more than a factor of 1.5, so that fluctuations do not move replicas back and
/// forth.
final class SteadyUses {
  private static final double OTHER = 1.5;

  private final Map<Long, Long> uses = new HashMap<>();

  /// Applies new measurements and returns the smoothed usage by group.
  ///
  /// @param measured half capacity units per second, by group
  Map<Long, Long> follow(Map<Long, Long> measured) {
    uses.keySet().retainAll(measured.keySet());
    measured.forEach((group, now) -> {
      long known = uses.getOrDefault(group, 0L);
      if (now > known * OTHER || now * OTHER < known) {
        uses.put(group, now);
      }
    });
    return new TreeMap<>(uses);
  }
}

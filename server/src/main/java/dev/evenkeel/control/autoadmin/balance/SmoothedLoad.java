package dev.evenkeel.control.autoadmin.balance;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// Smooths per-partition usage for placement decisions. A value changes only when the measurement
/// differs from it by more than a factor of 1.5, so that fluctuations do not move replicas back and
/// forth.
final class SmoothedLoad {
  private static final double CHANGE_FACTOR = 1.5;

  private final Map<Long, Long> smoothed = new HashMap<>();

  /// Applies new measurements and returns the smoothed usage by group.
  ///
  /// @param measured half capacity units per second, by group
  Map<Long, Long> update(Map<Long, Long> measured) {
    smoothed.keySet().retainAll(measured.keySet());
    measured.forEach((group, now) -> {
      long known = smoothed.getOrDefault(group, 0L);
      if (now > known * CHANGE_FACTOR || now * CHANGE_FACTOR < known) {
        smoothed.put(group, now);
      }
    });
    return new TreeMap<>(smoothed);
  }
}

package dev.evenkeel.control.autoadmin.scaling;

import java.util.ArrayDeque;
import java.util.Deque;

/// The average capacity units consumed per second in each of the last few minutes.
final class UsageHistory {
  private static final int MINUTES_RETAINED = 15;

  /// One sample per minute, newest first.
  private final Deque<Double> perSecond = new ArrayDeque<>(MINUTES_RETAINED);

  void add(double units) {
    perSecond.addFirst(units);
    if (perSecond.size() > MINUTES_RETAINED) {
      perSecond.removeLast();
    }
  }

  /// Whether usage exceeded `units` in each of the last `minutes` minutes.
  boolean isAbove(double units, int minutes) {
    return perSecond.size() >= minutes
        && perSecond.stream().limit(minutes).allMatch(each -> each > units);
  }

  /// Whether usage was below `units` in each of the last `minutes` minutes.
  boolean isBelow(double units, int minutes) {
    return perSecond.size() >= minutes
        && perSecond.stream().limit(minutes).allMatch(each -> each < units);
  }

  /// Returns the highest usage in the last `minutes` minutes.
  double peak(int minutes) {
    return perSecond.stream().limit(minutes).mapToDouble(each -> each).max().orElse(0);
  }
}

package dev.evenkeel.autoadmin;

import java.util.ArrayDeque;
import java.util.Deque;

/// The average capacity units consumed per second in each of the last few minutes.
final class MinutesOfUse {
  private static final int KEPT = 15;

  /// One sample per minute, newest first.
  private final Deque<Double> perSecond = new ArrayDeque<>(KEPT);

  void add(double units) {
    perSecond.addFirst(units);
    if (perSecond.size() > KEPT) {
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
  double most(int minutes) {
    return perSecond.stream().limit(minutes).mapToDouble(each -> each).max().orElse(0);
  }
}

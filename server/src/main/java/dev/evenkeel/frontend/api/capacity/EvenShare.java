package dev.evenkeel.frontend.api.capacity;

import java.util.concurrent.atomic.AtomicLong;

/// Selects an evenly spaced share of a series of requests: with 0.5, every second one. Thread-safe.
public final class EvenShare {
  private final AtomicLong requests = new AtomicLong();

  /// Counts a request, and returns whether it is selected.
  ///
  /// @param fraction from 0 to 1
  public boolean selects(double fraction) {
    long before = requests.getAndIncrement();
    return Math.floor((before + 1) * fraction) > Math.floor(before * fraction);
  }
}

package dev.evenkeel.chaos.soak;

import dev.evenkeel.guarantees.Dataset;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.RegionClock;
import java.time.Instant;
import java.util.function.Supplier;

/// The writes to one table in all its regions. Hold this object's lock to use the checker.
final class History {
  private static final long START_MILLIS = System.currentTimeMillis();

  /// All processes use this machine's clock.
  static final RegionClock CLOCK = new RegionClock(START_MILLIS * 1_000);

  final Dataset dataset = new Dataset();

  /// Returns the time on the clients' clock.
  static long now() {
    Instant now = Instant.now();
    return (now.getEpochSecond() * 1_000 - START_MILLIS) * 1_000 + now.getNano() / 1_000;
  }

  static Period since(long start) {
    return new Period(start, now());
  }

  synchronized void run(Runnable step) {
    step.run();
  }

  synchronized <T> T get(Supplier<T> step) {
    return step.get();
  }
}

package dev.evenkeel.platform.telemetry;

import java.util.concurrent.atomic.LongAdder;

/// A monotonically increasing counter that is cheap under contention.
public final class Counter {
  private final LongAdder adder = new LongAdder();

  Counter() {}

  public void increment() {
    adder.increment();
  }

  /// @param amount must not be negative
  public void add(long amount) {
    adder.add(amount);
  }

  public long value() {
    return adder.sum();
  }
}

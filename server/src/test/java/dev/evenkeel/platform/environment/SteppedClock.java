package dev.evenkeel.platform.environment;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// A clock that tests advance manually.
public final class SteppedClock implements Clock {
  private long nanos = 7_000_000_000L;
  private long wallMicros = 1_700_000_000_000_000L;

  public void advance(Duration time) {
    nanos += time.toNanos();
    jump(time);
  }

  /// Moves only the wall clock.
  public void jump(Duration by) {
    wallMicros += TimeUnit.NANOSECONDS.toMicros(by.toNanos());
  }

  @Override
  public long monotonicNanos() {
    return nanos;
  }

  @Override
  public long wallMicros() {
    return wallMicros;
  }
}

package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Clock;
import java.time.Instant;

/// The system clocks. Where supported, the monotonic clock keeps running while the machine is
/// suspended, so leases and deadlines expire as they do on other nodes. Threads and timers use a
/// different clock that stops during suspend; never compare the two.
final class SystemClock implements Clock {
  private static final boolean COUNTS_SUSPENSION = BootClock.isAvailable();

  @Override
  public long monotonicNanos() {
    return COUNTS_SUSPENSION ? BootClock.nanos() : System.nanoTime();
  }

  @Override
  public long wallMicros() {
    Instant now = Instant.now();
    return now.getEpochSecond() * 1_000_000L + now.getNano() / 1_000L;
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }
}

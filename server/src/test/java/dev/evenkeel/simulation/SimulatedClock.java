package dev.evenkeel.simulation;

import dev.evenkeel.platform.environment.Clock;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A machine's clocks. The monotonic clock has an arbitrary origin and drifts slightly, and the
/// wall clock can jump to any time.
public final class SimulatedClock implements Clock {
  public static final long WALL_MICROS_AT_START = 1_767_225_600_000_000L;

  /// The maximum drift in either direction, in parts per million. Safety assumes a bound of 5%.
  private static final int DRIFT_PPM_MAX = 50_000;

  private final Simulator simulator;
  private final long originNanos;
  private final long driftPpm;
  private long wallOffsetMicros;
  private @Nullable LongSupplier errorMicros;

  /// The total time for which the clocks have been frozen, including the current freeze.
  private long lostNanos;

  private long resumesAtNanos;

  SimulatedClock(Simulator simulator, RandomGenerator random) {
    this.simulator = simulator;
    this.originNanos = random.nextLong(Long.MAX_VALUE / 2);
    this.driftPpm = random.nextInt(-DRIFT_PPM_MAX, DRIFT_PPM_MAX + 1);
  }

  @Override
  public long monotonicNanos() {
    return originNanos + local(simulator.nowNanos());
  }

  @Override
  public long wallMicros() {
    long now = simulator.nowNanos();
    long elapsed = errorMicros == null ? local(now) / 1_000 : now / 1_000 + errorMicros.getAsLong();
    return WALL_MICROS_AT_START + elapsed + wallOffsetMicros;
  }

  /// Makes the wall clock follow a time server instead of drifting.
  void follow(LongSupplier serverErrorMicros) {
    errorMicros = serverErrorMicros;
  }

  /// Moves the wall clock, forwards or backwards.
  public void jump(long micros) {
    wallOffsetMicros += micros;
  }

  /// Freezes both clocks for the given time. They then resume from where they stopped.
  void freeze(long nanos) {
    lostNanos += nanos;
    resumesAtNanos = simulator.nowNanos() + nanos;
  }

  private long local(long nanos) {
    long shown = Math.max(nanos, resumesAtNanos) - lostNanos;
    return shown + shown / 1_000_000 * driftPpm;
  }
}

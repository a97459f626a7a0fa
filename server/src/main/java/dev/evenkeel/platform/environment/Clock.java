package dev.evenkeel.platform.environment;

/// A source of time. Safety depends only on the monotonic clock; the wall clock may jump in either
/// direction.
public interface Clock {
  /// Returns nanoseconds since an arbitrary origin. The value never decreases. Where possible it
  /// includes time during which the machine was suspended, so it may leap forward between two
  /// calls. Compare it only with other values from this method, because timers and the JVM's own
  /// clock may have paused in the meantime.
  long monotonicNanos();

  /// Returns [#monotonicNanos] in milliseconds.
  default long monotonicMillis() {
    return Math.floorDiv(monotonicNanos(), 1_000_000L);
  }

  /// Returns the wall-clock time in microseconds since the Unix epoch. May jump.
  long wallMicros();

  /// Returns the wall-clock time in milliseconds since the Unix epoch. May jump.
  default long wallMillis() {
    return Math.floorDiv(wallMicros(), 1_000L);
  }
}

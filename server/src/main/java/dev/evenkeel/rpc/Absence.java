package dev.evenkeel.rpc;

import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.ConnectionFailure;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// A node that should be connected but is not.
///
/// @param node the node's number
/// @param since the wall-clock time at which the last connection ended or the first was requested
/// @param why why the last connection attempt failed
public record Absence(int node, Instant since, ConnectionFailure why) {
  private static final int NANOS_PER_MICRO = 1_000;

  /// @param sinceNanos when the node became unreachable, on the monotonic clock
  static Absence of(int node, long sinceNanos, ConnectionFailure why, Clock clock) {
    long micros = (clock.monotonicNanos() - sinceNanos) / NANOS_PER_MICRO;
    return new Absence(
        node,
        Instant.EPOCH
            .plus(clock.wallMicros() - micros, ChronoUnit.MICROS)
            .truncatedTo(ChronoUnit.SECONDS),
        why);
  }
}

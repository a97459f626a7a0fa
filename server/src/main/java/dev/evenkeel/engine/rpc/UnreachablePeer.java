package dev.evenkeel.engine.rpc;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.ConnectionFailure;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// A node that should be connected but is not.
///
/// @param node the node's number
/// @param since the wall-clock time at which the last connection ended or the first was requested
/// @param cause why the last connection attempt failed
public record UnreachablePeer(int node, Instant since, ConnectionFailure cause) {
  private static final int NANOS_PER_MICRO = 1_000;

  /// @param sinceNanos when the node became unreachable, on the monotonic clock
  static UnreachablePeer of(int node, long sinceNanos, ConnectionFailure cause, Clock clock) {
    long micros = (clock.monotonicNanos() - sinceNanos) / NANOS_PER_MICRO;
    return new UnreachablePeer(
        node,
        Instant.EPOCH
            .plus(clock.wallMicros() - micros, ChronoUnit.MICROS)
            .truncatedTo(ChronoUnit.SECONDS),
        cause);
  }
}

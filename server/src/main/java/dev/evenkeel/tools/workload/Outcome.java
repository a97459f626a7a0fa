package dev.evenkeel.tools.workload;

import java.time.Duration;

/// What happened to one request.
public enum Outcome {
  WRITTEN,
  /// A condition failed, or a transaction conflicted with another.
  REJECTED,
  READ,
  EVENTUALLY_READ,
  THROTTLED,
  SERVER_ERROR,
  /// The connection broke, or the request timed out.
  NO_RESPONSE,
  /// No endpoint was accepting requests.
  NOT_SENT;

  /// Whether the outcome counts against availability.
  public boolean isFailure() {
    return this == SERVER_ERROR || this == NO_RESPONSE || this == NOT_SENT;
  }

  /// Whether a write with this outcome may have been applied, or may still be.
  public boolean isUnknown() {
    return this == SERVER_ERROR || this == NO_RESPONSE || this == THROTTLED;
  }

  /// Receives the outcome of every request. Must be thread-safe.
  @FunctionalInterface
  public interface Listener {
    /// @param owner for a write, names a set of items that is written all the time
    void record(Outcome outcome, String owner, Duration latency);
  }
}

package dev.evenkeel.platform.deletion;

import java.io.IOException;

/// Data that a deleter considers unneeded at the moment.
///
/// @param id identifies the data across sweeps and restarts
/// @param description tells the operator what the data is, and why it is unneeded
/// @param boundary for data that expires gradually, the position below which it is unneeded;
///   otherwise [#WHOLE]
public record Candidate(String id, String description, long boundary, Action action) {
  public static final long WHOLE = Long.MAX_VALUE;

  /// Deletes the data. It may block, and may be repeated after a failure or a crash.
  @FunctionalInterface
  public interface Action {
    /// @param boundary the position up to which the wait has ended; at most the candidate's
    void deleteBelow(long boundary) throws IOException;
  }
}

package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.api.wire.ResponseBudget;
import java.util.function.Consumer;

/// Receives the response to one request. Thread-safe.
@FunctionalInterface
public interface Caller extends Consumer<Response> {
  /// Returns the memory budget for the response.
  default ResponseBudget budget() {
    return ResponseBudget.UNBOUNDED;
  }

  /// Whether the client appears to have disconnected. Long-running work may then end early, but
  /// must still return a correct response, because a client that only half-closed its connection is
  /// still waiting.
  default boolean hasDisconnected() {
    return false;
  }
}

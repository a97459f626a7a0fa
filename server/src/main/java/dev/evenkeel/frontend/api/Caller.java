package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Receives the response to one request. Thread-safe.
@FunctionalInterface
public interface Caller extends Consumer<Response> {
  /// Returns the authenticated sender. The HTTP endpoint overrides this.
  default Origin origin() {
    return Origin.LOCAL;
  }

  /// Returns the header with which a test attributes the request to an action of a race, or null.
  default @Nullable String raceTag() {
    return null;
  }

  /// Returns the memory budget for the response.
  default ResponseBudget budget() {
    return ResponseBudget.UNBOUNDED;
  }

  /// Returns the meters in which the caller will count the request, or null if it counts nothing.
  default @Nullable MeteredRequest metered() {
    return null;
  }

  /// Runs work that is too long for the current thread, which other requests may share.
  default void offload(Runnable work) {
    work.run();
  }

  /// Whether the client appears to have disconnected. Long-running work may then end early, but
  /// must still return a correct response, because a client that only half-closed its connection is
  /// still waiting.
  default boolean hasDisconnected() {
    return false;
  }
}

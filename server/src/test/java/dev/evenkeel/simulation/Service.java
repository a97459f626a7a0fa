package dev.evenkeel.simulation;

import java.util.function.Consumer;

/// A simulated region of any size, as its clients see it.
public interface Service {
  Simulator simulator();

  Markers markers();

  /// Records an event that a campaign is required to cover.
  void hit(String event);

  /// Calls an API operation as a client.
  ///
  /// @param reply called exactly once
  void call(String operation, String body, Consumer<ClientResponse> reply);

  /// Registers an action to run whenever operations with an unknown outcome can no longer take
  /// effect.
  void whenSettled(Runnable action);
}

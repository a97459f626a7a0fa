package dev.evenkeel.simulation;

import java.util.function.Consumer;

/// Counts the calls whose response has not yet reached the client, including responses in transit.
final class OpenCalls {
  private int count;

  int count() {
    return count;
  }

  /// Registers a call.
  ///
  /// @return the callback for its response
  Consumer<ClientResponse> begin(Consumer<ClientResponse> reply) {
    count++;
    return response -> {
      count--;
      reply.accept(response);
    };
  }
}

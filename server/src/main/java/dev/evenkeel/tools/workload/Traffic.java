package dev.evenkeel.tools.workload;

import dev.evenkeel.tools.client.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/// Where and how fast the clients of a workload send their requests.
///
/// @param urls the endpoints, over which the clients are spread
/// @param pause how long a client waits before each request
public record Traffic(
    Transport transport,
    List<String> urls,
    Outcome.Listener listener,
    long seed,
    Supplier<Duration> pause) {
  public Traffic(
      Transport transport,
      List<String> urls,
      Outcome.Listener listener,
      long seed,
      Duration pause) {
    this(transport, urls, listener, seed, () -> pause);
  }

  Random random(int client) {
    return new Random(seed * 1_000 + client);
  }
}

package dev.evenkeel.chaos;

import dev.evenkeel.kit.Await;
import java.time.Duration;
import java.util.function.Supplier;

/// How long clients wait before each operation.
///
/// Busy clients starve a restarting node, but a crash interrupts hardly any requests of clients
/// that pause. Clients therefore pause, except in the last seconds before a crash.
final class Pace implements Supplier<Duration> {
  /// Longer than the longest pause, so that every client has woken up.
  private static final Duration RUSH = Duration.ofSeconds(2);

  private final Duration pause;
  private volatile boolean isRushing;

  Pace(Duration pause) {
    this.pause = pause;
  }

  /// Removes the pause until [#relax], and waits for the load to build up.
  void rush() {
    isRushing = true;
    Await.sleep(RUSH);
  }

  void relax() {
    isRushing = false;
  }

  @Override
  public Duration get() {
    return isRushing ? Duration.ZERO : pause;
  }
}

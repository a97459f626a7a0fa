package dev.evenkeel.chaos;

import java.time.Duration;

/// Prints how long each phase of a test takes.
final class Phases {
  private final String subject;
  private long startNanos = System.nanoTime();

  Phases(String subject) {
    this.subject = subject;
  }

  /// Ends a phase and starts the next.
  void end(String phase) {
    long now = System.nanoTime();
    System.out.printf(
        "chaos: %s: %s took %d s%n",
        subject, phase, Duration.ofNanos(now - startNanos).toSeconds());
    startNanos = now;
  }
}

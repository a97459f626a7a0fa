package dev.evenkeel.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Waits for work that the server does in the background.
final class Polling {
  private Polling() {}

  static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).as("the deadline has not passed").isLessThan(deadline);
      Thread.onSpinWait();
    }
  }
}

package dev.evenkeel.service.scrub;

import dev.evenkeel.platform.task.ByteRate;
import dev.evenkeel.platform.telemetry.Counter;

/// Limits the combined rate at which the scrub tasks of a process read. Thread-safe.
final class Throttle {
  private final ByteRate rate;
  private final Counter bytesRead;

  Throttle(ScrubContext context) {
    this.rate = new ByteRate(context.environment(), context.options().bytesPerSecond());
    this.bytesRead =
        context
            .telemetry()
            .counter("scrub.read.bytes", "Bytes that scrub has read in this process.");
  }

  /// Charges a read that has just ended, and waits until the rate allows the next one.
  void charge(long bytes) throws InterruptedException {
    bytesRead.add(bytes);
    rate.charge(bytes);
  }
}

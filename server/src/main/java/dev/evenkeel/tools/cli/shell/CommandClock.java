package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;

/// The clock of short commands. Unlike the server's clock, it links no native function at startup.
public final class CommandClock implements Clock {
  private CommandClock() {}

  public static Timing pollingEvery(Duration interval) {
    return new Timing(new CommandClock(), Thread::sleep, interval);
  }

  @Override
  public long monotonicNanos() {
    return System.nanoTime();
  }

  @Override
  public long wallMicros() {
    return System.currentTimeMillis() * 1_000;
  }
}

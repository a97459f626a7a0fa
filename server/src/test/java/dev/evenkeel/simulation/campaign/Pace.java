package dev.evenkeel.simulation.campaign;

import java.lang.management.ManagementFactory;

/// Measures how much faster than real time the simulation runs on one core. It uses the thread's
/// CPU time, which is independent of machine load, and includes JIT warm-up.
public final class Pace {
  private static final double SECOND = 1e9;

  private final long cpu = cpuNanos();
  private long virtualNanos;

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /// Adds the virtual duration of a run.
  public void add(long nanos) {
    virtualNanos += nanos;
  }

  /// Returns a readable summary of the speed so far.
  @Override
  public String toString() {
    return "%.0f virtual seconds, %.1f × real time"
        .formatted(virtualNanos / SECOND, (double) virtualNanos / (cpuNanos() - cpu));
  }
}

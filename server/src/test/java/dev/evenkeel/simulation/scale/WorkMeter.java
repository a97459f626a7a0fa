package dev.evenkeel.simulation.scale;

import dev.evenkeel.simulation.Simulator;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;

/// Attributes the simulator's CPU time to the nodes whose events it runs. The time includes their
/// simulated disks and networks, but not garbage collection.
final class WorkMeter {
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final Map<String, Long> nanos = new HashMap<>();
  private long previous;

  /// CPU time in milliseconds.
  record Work(double busiest, double median) {
    Work dividedBy(double divisor) {
      return new Work(busiest / divisor, median / divisor);
    }
  }

  WorkMeter(Simulator simulator) {
    simulator.afterEachStep(() -> {
      long now = threads.getCurrentThreadCpuTime();
      nanos.merge(simulator.actor(), now - previous, Long::sum);
      previous = now;
    });
  }

  /// Returns the work of the busiest and the median node during the action.
  Work during(Runnable action) {
    double[] sorted =
        byActor(action).values().stream().mapToDouble(each -> each).sorted().toArray();
    return new Work(sorted[sorted.length - 1], sorted[sorted.length / 2]);
  }

  /// Returns the milliseconds that each incarnation of a node worked during the action.
  Map<String, Double> byActor(Runnable action) {
    nanos.clear();
    previous = threads.getCurrentThreadCpuTime();
    action.run();
    nanos.remove("world");
    Map<String, Double> millis = new HashMap<>();
    nanos.forEach((actor, each) -> millis.put(actor, each / 1e6));
    return millis;
  }
}

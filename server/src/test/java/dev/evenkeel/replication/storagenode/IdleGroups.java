package dev.evenkeel.replication.storagenode;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Measures the cost of idle groups. `IdleGroups <directory> [groups]` opens three storage nodes in
/// this process with that many groups and waits until each has a leader. It prints the idle CPU
/// usage, the heap per replica and the restart time.
///
/// The target is at most 8 KB of heap per replica.
final class IdleGroups {
  private static final int NODES = 3;

  /// Time for JIT compilation and garbage collection to settle after startup.
  private static final Duration SETTLING = Duration.ofSeconds(30);

  private static final Duration IDLE_PERIOD = Duration.ofSeconds(20);

  private final InProcessNodes nodes;
  private final int groups;

  private IdleGroups(Path directory, int groups) {
    this.nodes = new InProcessNodes(directory, List.of("a", "b", "c"), StorageOptions.DEFAULT);
    this.groups = groups;
  }

  static void main(String[] arguments) throws Exception {
    int groups = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 10_000;
    IdleGroups run = new IdleGroups(Path.of(arguments[0]), groups);
    long empty = run.heap();
    run.nodes.open();
    run.create();
    report("groups created, then led after", run.awaitLeaders(), "s");
    run.measureIdle(empty);
    run.nodes.close();
    long start = System.nanoTime();
    run.nodes.open();
    report("opened again after", (System.nanoTime() - start) / 1e9, "s");
    report("and led after", run.awaitLeaders(), "s more");
    run.measureIdle(empty);
    run.nodes.close();
    System.exit(0);
  }

  private static void report(String what, double value, String unit) {
    System.out.println(String.format(Locale.ROOT, "%s: %.2f %s", what, value, unit));
  }

  private void create() {
    for (long group = 1; group <= groups; group++) {
      nodes.create(group, NODES);
    }
  }

  /// Waits until every group has a serving leader and returns the elapsed seconds.
  private double awaitLeaders() throws InterruptedException {
    long start = System.nanoTime();
    for (long group = 1; group <= groups; group++) {
      while (nodes.leader(group) == null) {
        Thread.sleep(5);
      }
    }
    return (System.nanoTime() - start) / 1e9;
  }

  private void measureIdle(long empty) throws InterruptedException {
    long heap = heap() - empty;
    Thread.sleep(SETTLING);
    long cpu = cpuNanos();
    long start = System.nanoTime();
    Thread.sleep(IDLE_PERIOD);
    double share = (cpuNanos() - cpu) / (double) (System.nanoTime() - start);
    report("at rest", 100 * share, "% of a core");
    report("heap a replica", heap / (groups * (double) NODES), "bytes");
    report("threads", ManagementFactory.getThreadMXBean().getThreadCount(), "");
  }

  private static long cpuNanos() {
    return ManagementFactory.getOperatingSystemMXBean()
            instanceof com.sun.management.OperatingSystemMXBean system
        ? system.getProcessCpuTime()
        : 0;
  }

  private long heap() {
    System.gc();
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}

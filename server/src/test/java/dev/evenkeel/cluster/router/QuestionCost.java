package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.memds.PartitionMap;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;

/// Measures the per-request cost of routing: finding the key's partition and route, and enqueuing
/// the lookup for an in-process MemDS. Prints the CPU time and allocations of the calling thread
/// and of the whole process, which includes serving the lookups.
///
/// The target is at most 0.5 µs per request.
final class QuestionCost {
  private static final int PARTITIONS = 100;
  private static final int KEYS = 1_000;
  private static final int REQUESTS = 1_000_000;
  private static final int ROUNDS = 5;

  /// Pauses after this many lookups so that the queue does not overflow. Real requests are slow
  /// enough to avoid that.
  private static final int BURST = 300;

  private QuestionCost() {}

  static void main(String[] arguments) throws Exception {
    Partitioning table = new Partitioning(7, PARTITIONS);
    PartitionMap map = new PartitionMap();
    Configuration members = Configuration.first(List.of(new Member(1, Member.Kind.STORAGE)));
    table.all().forEach(each -> map.learn(new Route(each, 1, 1, members)));
    RouteMap routes = new RouteMap();
    routes.useDirectory(map);
    byte[][] keys = new byte[KEYS][];
    for (int i = 0; i < KEYS; i++) {
      keys[i] = StoredKeys.item(7, new AttributeValue.S("customer " + i), null);
    }
    RealEnvironment environment = RealEnvironment.inMemory(0, Throwable::printStackTrace);
    Telemetry telemetry = new Telemetry();
    RouteLookups lookups = new RouteLookups(environment.tasks(), telemetry, new NoReplicas(routes));
    com.sun.management.ThreadMXBean threads =
        (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    for (int round = 0; round < ROUNDS; round++) {
      long allocated = threads.getCurrentThreadAllocatedBytes();
      long all = threads.getTotalThreadAllocatedBytes();
      long cpu = threads.getCurrentThreadCpuTime();
      long process = processNanos();
      long missed = 0;
      for (int i = 0; i < REQUESTS; i++) {
        byte[] key = keys[i % KEYS];
        long group = PartitionKeys.group(table, key);
        lookups.lookUp(group, key);
        missed += routes.find(group) == null ? 1 : 0;
        if (i % BURST == 0) {
          Thread.sleep(1);
        }
      }
      System.out.println(
          String.format(
              Locale.ROOT,
              "%.0f ns and %.1f bytes a request on its thread, %.0f ns and %.1f bytes in the process;"
                  + " %d without route, %d questions lost so far",
              (double) (threads.getCurrentThreadCpuTime() - cpu) / REQUESTS,
              (double) (threads.getCurrentThreadAllocatedBytes() - allocated) / REQUESTS,
              (double) (processNanos() - process) / REQUESTS,
              (double) (threads.getTotalThreadAllocatedBytes() - all) / REQUESTS,
              missed,
              telemetry.counter("router.questions.lost", "").value()));
    }
    environment.close();
    System.exit(0);
  }

  private static long processNanos() {
    return ManagementFactory.getOperatingSystemMXBean()
            instanceof com.sun.management.OperatingSystemMXBean system
        ? system.getProcessCpuTime()
        : 0;
  }
}

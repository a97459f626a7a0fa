package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.Usage;
import java.lang.management.ManagementFactory;
import java.util.Locale;

/// Measures the CPU time and allocation of admitting a request: taking and then correcting tokens
/// for one of a thousand tables. Real requests already read the clock for their deadline.
final class AdmissionCost {
  private static final int TABLES = 1_000;
  private static final int REQUESTS = 20_000_000;
  private static final int ROUNDS = 5;
  private static final long RATE = 80_000_000;

  private AdmissionCost() {}

  static void main(String[] arguments) {
    RouterBuckets buckets = new RouterBuckets();
    com.sun.management.ThreadMXBean threads =
        (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    for (int round = 0; round < ROUNDS; round++) {
      long allocated = threads.getCurrentThreadAllocatedBytes();
      long cpu = threads.getCurrentThreadCpuTime();
      long rejected = 0;
      for (int i = 0; i < REQUESTS; i++) {
        long meter = Usage.meter(i % TABLES, true);
        long now = System.nanoTime();
        if (buckets.take(meter, RATE, 0, 2, now)) {
          buckets.correct(meter, 2);
        } else {
          rejected++;
        }
      }
      System.out.println(
          String.format(
              Locale.ROOT,
              "%.0f ns and %.1f bytes a request; %d refused",
              (double) (threads.getCurrentThreadCpuTime() - cpu) / REQUESTS,
              (double) (threads.getCurrentThreadAllocatedBytes() - allocated) / REQUESTS,
              rejected));
    }
  }
}

package dev.evenkeel.suite;

import com.sun.management.ThreadMXBean;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import dev.evenkeel.platform.telemetry.RequestMeters;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// Measures the steps that counting for availability adds to a request, on one thread.
final class CountingCost {
  private static final int TABLES = 100;
  private static final int REQUESTS = 10_000_000;
  private static final int ROUNDS = 5;

  private final RequestMeters meters = new RequestMeters();
  private final String[] names =
      IntStream.range(0, TABLES).mapToObj(i -> "table-" + i).toArray(String[]::new);

  /// Stands in for the catalogue, in which a request looks up its table once more.
  private final Map<String, String> catalogue = new ConcurrentHashMap<>();

  /// A real request is its own [MeteredRequest], so these are created outside the measurement.
  private final MeteredRequest[] requests =
      IntStream.range(0, TABLES).mapToObj(_ -> new MeteredRequest()).toArray(MeteredRequest[]::new);

  private CountingCost() {
    List.of(names).forEach(name -> catalogue.put(name, name));
  }

  static List<Figure> measure() {
    CountingCost cost = new CountingCost();
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    cost.count();
    double[] nanos = new double[ROUNDS];
    long allocated = thread.getCurrentThreadAllocatedBytes();
    for (int round = 0; round < ROUNDS; round++) {
      long start = thread.getCurrentThreadCpuTime();
      cost.count();
      nanos[round] = (double) (thread.getCurrentThreadCpuTime() - start) / REQUESTS;
    }
    double bytes =
        (double) (thread.getCurrentThreadAllocatedBytes() - allocated) / ROUNDS / REQUESTS;
    double median = Median.of(Arrays.stream(nanos).boxed().toList(), Double::doubleValue);
    return List.of(
        new Figure(
            "CPU time to count a request for availability",
            Text.of("%.0f ns", median),
            "≤ 200 ns, no allocation",
            median <= 200 && bytes < 0.01,
            Text.of("%s ns; %.2f bytes allocated per request", Text.range(nanos), bytes)));
  }

  private void count() {
    for (int i = 0; i < REQUESTS; i++) {
      MeteredRequest request = requests[i % TABLES];
      if (DataOperations.contains("PutItem")) {
        request.setRegion(meters.region(DataOperations.isWrite("PutItem")));
      }
      String table = catalogue.getOrDefault(names[i % TABLES], "");
      request.addTable(meters.of(table, true));
      meters.of(table, true).consumed(2);
      boolean fails = i % 64 == 0;
      request.count(50_000L << (i % 7), fails ? 500 : 200, fails ? "InternalServerError" : "");
    }
  }
}

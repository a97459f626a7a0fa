package dev.evenkeel.suite;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/// Measures how steady writes are just after a large load, while the store compacts.
final class Compactions {
  private static final int RATE = 5_000;
  private static final int WINDOW_SECONDS = 5;
  private static final int ITEMS = 3_000_000;

  /// A longer p99 means that the server has fallen behind, however small the ratio.
  private static final double MILLIS_MAX = 1_000;

  private Compactions() {}

  static List<Figure> measure(Testbed bed) throws IOException {
    long from = System.nanoTime();
    bed.write(Testbed.QUIET, ITEMS, i -> Requests.putRequest(Requests.item(i)));
    double loadSeconds = (System.nanoTime() - from) / 1e9;
    Latencies all;
    Delays delays = new Delays(bed.nodes().all());
    try (Traffic writes = bed.traffic(128, RATE, (client, _) -> Testbed.overwrite(client, ITEMS))) {
      delays.startWindow();
      Traffic.pause(Duration.ofSeconds(1));
      all = writes.window(Duration.ofSeconds(3L * bed.plan().rounds() * WINDOW_SECONDS));
      delays.endWindow();
    }
    double[] p99 =
        all.windows(RATE * WINDOW_SECONDS).stream().mapToDouble(Latencies::flooredP99).toArray();
    double worst = Arrays.stream(p99).max().orElseThrow();
    double ratio = worst / Median.of(p99);
    return List.of(
        new Figure(
            Text.of("Steady writes to %,d items: worst p99 of 5 s against the median", ITEMS),
            Text.of("%.1f ×", ratio),
            "≤ 3 ×",
            ratio <= 3 && worst <= MILLIS_MAX && all.failures() == 0,
            Text.of(
                "loaded in %.0f s; %d failed; p99 of each window: %s; %s",
                loadSeconds,
                all.failures(),
                all.timeline(RATE * WINDOW_SECONDS, 99),
                delays.summary())));
  }
}

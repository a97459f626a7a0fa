package dev.evenkeel.chaos;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Writes at a fixed rate through several processes, without retries. A slow response does not
/// delay the next write, so an outage fails its full share of the writes.
final class SteadyWrites {
  static final String TABLE = "steady";

  private static final Duration EVERY = Duration.ofMillis(100);

  private SteadyWrites() {}

  /// Returns the percentage of writes that succeeded through each process.
  static List<Double> run(List<ServerProcess> processes, Duration time) throws Exception {
    long count = time.dividedBy(EVERY);
    List<Future<Boolean>> results = new ArrayList<>();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (long i = 0; i < count; i++) {
        String key = Long.toString(i);
        processes.forEach(process -> results.add(clients.submit(() -> put(process, key))));
        Await.sleep(EVERY);
      }
    }
    int[] succeeded = new int[processes.size()];
    for (int i = 0; i < results.size(); i++) {
      succeeded[i % succeeded.length] += results.get(i).get() ? 1 : 0;
    }
    return Arrays.stream(succeeded).mapToObj(each -> 100.0 * each / count).toList();
  }

  private static boolean put(ServerProcess process, String key) {
    String item = "{\"TableName\":\"%s\",\"Item\":{\"p\":{\"S\":\"%s\"}}}".formatted(TABLE, key);
    try (Connection connection = process.connect()) {
      return connection.call("PutItem", item).isSuccess();
    } catch (IOException _) {
      return false;
    }
  }
}

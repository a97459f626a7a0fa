package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits a table into 20,000 partitions in three zones, backs it up and restores it.
final class ManyPartitions {
  private static final int INITIAL = 1_000;
  private static final int PARTITIONS = 20_000;
  private static final long ITEMS = 100_000;
  private static final Pattern ITEM_COUNT = Pattern.compile("\"ItemCount\":(\\d+)");

  private ManyPartitions() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    List<String> flags = List.of("--zones", "3", "--partitions", Integer.toString(INITIAL));
    try (Server server = Server.start(plan, "partitions", flags)) {
      Load.of(server.process(), server.port(), Workload.LOAD, "source", ITEMS).prepare();
      long start = System.nanoTime();
      Concurrently.run(
          INITIAL,
          PARTITIONS,
          i ->
              server.call(
                  "EvenkeelAdmin_1.SplitPartition",
                  Text.of("{\"TableName\":\"source\",\"At\":\"%016x\"}", splitKey(i))));
      long split = System.nanoTime();
      String backup = Backups.create(server, "source");
      Backups.awaitAvailable(server, backup);
      long available = System.nanoTime();
      Backups.restore(server, backup, "restored");
      long restored = System.nanoTime();
      Matcher count =
          ITEM_COUNT.matcher(server.call("DescribeTable", "{\"TableName\":\"restored\"}"));
      long items = count.find() ? Long.parseLong(count.group(1)) : 0;
      return List.of(
          new Figure(
              "items restored from a backup of 20,000 partitions",
              Text.of("%,d", items),
              Text.of("%,d", ITEMS),
              items == ITEMS,
              Text.of(
                  "splits %.0f s, backup %.0f s, restore %.0f s",
                  (split - start) / 1e9, (available - split) / 1e9, (restored - available) / 1e9)));
    }
  }

  /// Consecutive indexes fall into different initial partitions, so that the splits do not collide.
  private static long splitKey(int index) {
    long step = Long.divideUnsigned(-1L, INITIAL);
    return step * (index % INITIAL) + step / (PARTITIONS / INITIAL) * (index / INITIAL);
  }
}

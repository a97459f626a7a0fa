package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Measures a table that is used as a queue: one partition key, with deletes at the head.
final class Queues {
  private static final String AGED = "queue";
  private static final String FRESH = "fresh";
  private static final Pattern LAST_KEY = Pattern.compile("\"LastEvaluatedKey\":(\\{.*?}})");
  private static final int DELETED = 200_000;
  private static final int BACKLOG = 100;
  private static final int MESSAGES_PER_SECOND = 2_000;
  private static final double RATIO_MAX = 3;

  /// The reads of each queue's head per second.
  private static final int READS = 10;

  private static final int SECONDS = 30;

  private Queues() {}

  /// Reads the head in the 30 seconds after the last delete, and evaluates the last five.
  static List<Figure> drained(Testbed bed) throws IOException, BenchFailure {
    prepare(bed);
    return finish(bed, readHeads(bed, "Head of a queue, 30 s after 200,000 deletes", 5));
  }

  /// Reads the head while messages keep arriving and leaving, and evaluates the second half.
  static List<Figure> busy(Testbed bed) throws IOException, BenchFailure {
    prepare(bed);
    Figure figure;
    try (Traffic flow = bed.traffic(1, MESSAGES_PER_SECOND / Requests.BATCH, Queues::advance)) {
      figure =
          readHeads(bed, "Head of a queue that never stops", SECONDS / 2)
              .with(Text.of("%,.0f messages/s", flow.throughput() * Requests.BATCH));
      flow.requireNoFailure();
    }
    return finish(bed, figure);
  }

  static List<Figure> polled(Testbed bed) throws IOException, BenchFailure {
    prepare(bed);
    return finish(
        bed,
        Neighbors.compare(
            bed,
            "Beside one client that polls a queue after 200,000 deletes",
            () -> poll(bed, AGED)));
  }

  private static void prepare(Testbed bed) throws IOException, BenchFailure {
    bed.create(FRESH, true);
    bed.write(FRESH, BACKLOG, Queues::put);
    bed.create(AGED, true);
    bed.write(AGED, DELETED + BACKLOG, Queues::put);
    try (Traffic _ = poll(bed, FRESH);
        Traffic _ = bed.quietTraffic()) {
      bed.awaitCompilers(bed.plan().warmup());
    }
    bed.write(AGED, DELETED, Queues::delete);
  }

  private static List<Figure> finish(Testbed bed, Figure figure) throws IOException, BenchFailure {
    bed.delete(AGED);
    bed.delete(FRESH);
    return List.of(figure);
  }

  private static Figure readHeads(Testbed bed, String name, int lastSeconds) throws IOException {
    try (Traffic heads =
            bed.traffic(
                8, 2 * READS, (client, step) -> readHead(client, step % 2 == 0 ? AGED : FRESH));
        Traffic quiet = bed.quietTraffic()) {
      Latencies beside = quiet.window(Duration.ofSeconds(SECONDS - 1));
      Latencies all = heads.between(0, 2 * READS * SECONDS);
      heads.requireNoFailure();
      Latencies aged = all.alternate(0).windows(READS * lastSeconds).getLast();
      Latencies fresh = all.alternate(1).windows(READS * lastSeconds).getLast();
      double ratio = aged.percentile(50) / fresh.percentile(50);
      return new Figure(
          name + ": median against a fresh queue",
          Text.of("%.1f ×", ratio),
          "≤ 3 ×",
          ratio <= RATIO_MAX,
          Text.of(
              "%.2f against %.2f ms; p99 %.1f against %.1f ms; median of each 3 s: %s; quiet table's p99 %.1f ms",
              aged.percentile(50),
              fresh.percentile(50),
              aged.percentile(99),
              fresh.percentile(99),
              all.alternate(0).timeline(3 * READS, 50),
              beside.percentile(99)));
    }
  }

  private static Traffic poll(Testbed bed, String table) {
    return bed.traffic(1, Traffic.UNLIMITED, (client, _) -> readHead(client, table));
  }

  /// Follows empty pages, so that a server cannot seem fast by returning early.
  private static void readHead(Client client, String table) throws IOException {
    String query =
        "{\"TableName\":\""
            + table
            + "\",\"ConsistentRead\":true,\"Limit\":1,\"KeyConditionExpression\":\"pk = :q\","
            + "\"ExpressionAttributeValues\":{\":q\":{\"S\":\"q\"}}";
    client.call("Query", query + "}");
    while (client.body().contains("\"Count\":0")) {
      Matcher last = LAST_KEY.matcher(client.body());
      if (!last.find()) {
        throw new IOException("the queue is empty");
      }
      client.call("Query", query + ",\"ExclusiveStartKey\":" + last.group(1) + "}");
    }
  }

  private static void advance(Client client, int step) throws IOException {
    int head = DELETED + step * Requests.BATCH;
    client.call("BatchWriteItem", Requests.batch(AGED, head + BACKLOG, Queues::put));
    client.call("BatchWriteItem", Requests.batch(AGED, head, Queues::delete));
  }

  private static String put(int message) {
    return Requests.putRequest(key(message) + ",\"body\":{\"S\":\"" + "m".repeat(100) + "\"}");
  }

  private static String delete(int message) {
    return Requests.deleteRequest(key(message));
  }

  private static String key(int message) {
    return "\"pk\":{\"S\":\"q\"},\"sk\":{\"N\":\"" + message + "\"}";
  }
}

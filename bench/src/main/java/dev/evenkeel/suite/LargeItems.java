package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;

/// Writes and verifies items with 4 KB of random Base64, which is derived from their keys.
record LargeItems(SecureCluster cluster, int megabytes) {
  static final int PER_MEGABYTE = 250;
  private static final int RANDOM_BYTES = 3_000;
  private static final int CLIENTS = 6;
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

  private static final String NUMBER = "\"g\":{\"N\":\"";
  private static final String LAST_KEY = "\"LastEvaluatedKey\":";

  int count() {
    return megabytes * PER_MEGABYTE;
  }

  /// The attributes are in the order in which the server returns them.
  private static String item(int number) {
    return item(number, 0);
  }

  /// @param version selects another value for the same key
  static String item(int number, long version) {
    byte[] value = new byte[RANDOM_BYTES];
    new SplittableRandom(version << Integer.SIZE | number).nextBytes(value);
    return NUMBER
        + number
        + "\"},"
        + Requests.key(number)
        + ",\"v\":{\"S\":\""
        + Base64.getEncoder().encodeToString(value)
        + "\"}";
  }

  void write(String table) throws IOException {
    write(table, 0);
  }

  /// Writes the items whose numbers follow those of the given number of earlier calls.
  void write(String table, int earlierCalls) throws IOException {
    int from = earlierCalls * count();
    Concurrently.run(
        0,
        CLIENTS,
        number -> {
          SignedClient client = cluster.client(1 + number % 3, RETRY_TIMEOUT);
          for (int first = from + number * Requests.BATCH;
              first < from + count();
              first += CLIENTS * Requests.BATCH) {
            String batch = Requests.batch(table, first, i -> Requests.putRequest(item(i)));
            while (client.call("BatchWriteItem", batch).contains("PutRequest")) {
              Traffic.pause(Duration.ofMillis(100));
            }
          }
        });
  }

  /// Checks that a table has exactly these items.
  void verify(String table) throws IOException, BenchFailure {
    verify("'TableName':'" + table + "','ConsistentRead':true", LargeItems::item);
  }

  void verifyIndex(String table, String index) throws IOException, BenchFailure {
    verify(
        "'TableName':'" + table + "','IndexName':'" + index + "'",
        number -> NUMBER + number + "\"}," + Requests.key(number));
  }

  private void verify(String source, IntFunction<String> expected)
      throws IOException, BenchFailure {
    AtomicIntegerArray seen = new AtomicIntegerArray(count());
    Concurrently.run(
        0,
        CLIENTS,
        segment -> {
          SignedClient client = cluster.client(1, RETRY_TIMEOUT);
          String start = "";
          do {
            String page =
                client.send(
                    "Scan",
                    Text.of(
                        "{%s,'Segment':%d,'TotalSegments':%d%s}", source, segment, CLIENTS, start));
            int end = page.indexOf(']');
            for (int at = page.indexOf('[') + 2; at < end; ) {
              int number =
                  Integer.parseInt(
                      page, at + NUMBER.length(), page.indexOf('"', at + NUMBER.length()), 10);
              String item = expected.apply(number) + "}";
              if (!page.startsWith(item, at)) {
                throw new BenchFailure("item %d of %s is wrong", number, source);
              }
              seen.incrementAndGet(number);
              at += item.length() + ",{".length();
            }
            int last = page.indexOf(LAST_KEY, end);
            start =
                last < 0
                    ? ""
                    : ",'ExclusiveStartKey':"
                        + page.substring(last + LAST_KEY.length(), page.indexOf("}}", last) + 2);
          } while (!start.isEmpty());
        });
    for (int number = 0; number < count(); number++) {
      if (seen.get(number) != 1) {
        throw new BenchFailure("item %d appears %d times in %s", number, seen.get(number), source);
      }
    }
  }
}

package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.kit.Json;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A table of [FashionMnist] images with a vector index, on Evenkeel or its peer.
final class VectorTable {
  static final int RESULTS = 10;

  private static final int KINDS = 100;
  private static final int BATCH = 25;
  private static final Pattern KEY = Pattern.compile("\"p\":\\{\"N\":\"(\\d+)\"");

  private final Server server;
  private final String name;
  private final List<byte[]> items;

  VectorTable(Server server, String name, List<byte[]> images) throws IOException, BenchFailure {
    this.server = server;
    this.name = name;
    this.items = new ArrayList<>(images);
    server.call(
        "CreateTable",
        Json.quoted(
            "{'TableName':'"
                + name
                + "','BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],"
                + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'N'},{'AttributeName':'kind','AttributeType':'N'}],"
                + "'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'e'},'Dimensions':784,"
                + "'DistanceFunction':'EUCLIDEAN','Projection':{'ProjectionType':'KEYS_ONLY'},"
                + "'SearchSchema':[{'AttributeName':'kind','SearchSchemaElementType':'INLINE_FILTER'}]}]}"));
    write(items.size());
  }

  void replaceHalf() throws IOException {
    for (int n = 0; n < items.size() / 2; n++) {
      items.set(n, FashionMnist.mirrored(items.get(n)));
    }
    write(items.size() / 2);
  }

  private void write(int count) throws IOException {
    Concurrently.run(
        0,
        count / BATCH,
        batch -> {
          String request =
              IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                  .mapToObj(n ->
                      Text.of(
                          Json.quoted(
                              "{'PutRequest':{'Item':{'p':{'N':'%d'},'kind':{'N':'%d'},'e':{'L':%s}}}}"),
                          n,
                          n % KINDS,
                          FashionMnist.json(items.get(n))))
                  .collect(
                      Collectors.joining(
                          ",", Json.quoted("{'RequestItems':{'" + name + "':["), "]}}"));
          while (new String(Probe.exchange(server.port(), "BatchWriteItem", request), UTF_8)
              .matches("(?s)(?!HTTP/1.1 200).*(Throttl|Exceeded|Unavailable).*|.*PutRequest.*")) {
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
          }
        });
  }

  /// @param isFiltered whether to add a filter that passes one item in a hundred
  String request(byte[] query, boolean isFiltered) {
    String filter =
        "'SearchConditionExpression':'kind = :v','ExpressionAttributeValues':{':v':{'N':'0'}},";
    return Json.quoted(
            "{'TableName':'"
                + name
                + "','IndexName':'near','TopK':"
                + RESULTS
                + ","
                + (isFiltered ? filter : "")
                + "'SearchVector':")
        + FashionMnist.json(query)
        + "}";
  }

  /// Returns the fraction of the results that are among the nearest by brute force.
  double recall(List<byte[]> queries, boolean isFiltered) throws IOException, BenchFailure {
    long hits = 0;
    for (byte[] query : queries) {
      int[] distances =
          IntStream.range(0, items.size())
              .map(n ->
                  isFiltered && n % KINDS != 0
                      ? Integer.MAX_VALUE
                      : FashionMnist.squaredDistance(query, items.get(n)))
              .toArray();
      int farthest = Arrays.stream(distances).sorted().toArray()[RESULTS - 1];
      hits +=
          KEY.matcher(server.call("SearchVectors", request(query, isFiltered)))
              .results()
              .filter(key -> distances[Integer.parseInt(key.group(1))] <= farthest)
              .count();
    }
    return (double) hits / (RESULTS * queries.size());
  }

  /// Searches over one connection for the given time, and returns the searches per second.
  double rate(List<byte[]> queries, boolean isFiltered, Duration length) throws IOException {
    List<String> requests = queries.stream().map(query -> request(query, isFiltered)).toList();
    try (Client client = new Client(server::port)) {
      long start = System.nanoTime();
      int done = 0;
      while (System.nanoTime() - start < length.toNanos()) {
        client.call("SearchVectors", requests.get(done++ % requests.size()));
      }
      return done * 1e9 / (System.nanoTime() - start);
    }
  }
}

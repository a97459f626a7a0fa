package dev.evenkeel.simulation.vector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.guarantees.Neighbours;
import dev.evenkeel.replication.vector.VectorMemory;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A cluster of three nodes with the table `things`, and what its client has written. Item `N` has
/// the vector `e`, the filter `kind` = N % 100 and the possible HASH value `shop` = N % 2.
final class VectorTable {
  static final int DIMENSIONS = 6;

  final ZonedRegion region;
  final Calls calls;
  final Neighbours written;
  final RandomGenerator random;
  String name = "things";
  Supplier<float[]> vectors = this::gaussian;

  VectorTable(String function, String schema, VectorMemory.Limits limits) {
    region = Calls.start(1, 3, 1, it -> it.vectorLimits(limits)).region;
    calls = new Calls(region);
    written = new Neighbours(function);
    random = calls.simulator.stream("vectors");
    calls.create(name);
    calls.ok(
        "UpdateTable",
        """
        {'TableName':'things','AttributeDefinitions':[{'AttributeName':'kind','AttributeType':'N'},
           {'AttributeName':'shop','AttributeType':'N'}],
         'VectorIndexUpdates':[{'Create':{'IndexName':'near','VectorAttribute':{'AttributeName':'e'},
           'Dimensions':%d,'DistanceFunction':'%s','Projection':{'ProjectionType':'KEYS_ONLY'},
           'SearchSchema':[%s{'AttributeName':'kind','SearchSchemaElementType':'INLINE_FILTER'}]}}]}
        """
            .formatted(DIMENSIONS, function, schema));
    settle();
  }

  float[] gaussian() {
    float[] vector = new float[DIMENSIONS];
    for (int i = 0; i < vector.length; i++) {
      vector[i] = (float) random.nextGaussian();
    }
    return vector;
  }

  void put(int from, int to) {
    write(
        from,
        to,
        n -> {
          float[] vector = vectors.get();
          written.vectors().put("" + n, vector);
          return "{'PutRequest':{'Item':{'p':{'S':'%d'},'kind':{'N':'%d'},'shop':{'N':'%d'},'e':{'L':%s}}}}"
              .formatted(n, n % 100, n % 2, Neighbours.json(vector));
        });
  }

  void delete(int from, int to) {
    write(
        from,
        to,
        n -> {
          written.vectors().remove("" + n);
          return "{'DeleteRequest':{'Key':{'p':{'S':'%d'}}}}".formatted(n);
        });
  }

  private void write(int from, int to, IntFunction<String> request) {
    for (int first = from; first < to; first += 25) {
      calls.until(
          "BatchWriteItem",
          IntStream.range(first, Math.min(to, first + 25))
              .mapToObj(request)
              .collect(Collectors.joining(",", "{'RequestItems':{'" + name + "':[", "]}}")),
          response -> response.body().contains("\"UnprocessedItems\":{}"));
    }
    settle();
  }

  /// Waits until the index has all writes.
  void settle() {
    calls.until(
        "DescribeTable", Calls.named(name), it -> it.isOk() && !it.body().contains("ING\""));
    calls.sleep(3 * Calls.SECOND);
  }

  /// Returns the mean recall of some searches through one node.
  ///
  /// @param condition may use `:v`, which is 1
  double recall(ZonedNode node, String condition, IntPredicate filter) {
    double sum = 0;
    for (int i = 0; i < 10; i++) {
      float[] query = vectors.get();
      ClientResponse response =
          calls.once(
              node,
              "SearchVectors",
              "{'TableName':'%s','IndexName':'near','TopK':10,'SearchVector':%s%s}"
                  .formatted(
                      name,
                      Neighbours.json(query),
                      condition.isEmpty()
                          ? ""
                          : ",'SearchConditionExpression':'%s','ExpressionAttributeValues':{':v':{'N':'1'}}"
                              .formatted(condition)));
      assertThat(response.isOk()).as("%s", response).isTrue();
      sum +=
          written.check(
              query,
              10,
              key -> filter.test(Integer.parseInt(key)),
              SearchResults.of(response.json()));
    }
    return sum / 10;
  }

  double recall() {
    return recall(calls.anyProcess(), "", _ -> true);
  }

  /// Returns the sources that searches of partitions use during an action.
  Set<String> sources(Runnable action) {
    Map<String, Long> before = region.telemetry().probes().counts();
    action.run();
    Set<String> used = new TreeSet<>();
    region
        .telemetry()
        .probes()
        .counts()
        .forEach((probe, count) -> {
          if (probe.startsWith("vector.searched-") && count > before.getOrDefault(probe, 0L)) {
            used.add(probe.substring("vector.searched-".length()));
          }
        });
    return used;
  }
}

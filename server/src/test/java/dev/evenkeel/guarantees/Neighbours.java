package dev.evenkeel.guarantees;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The vectors that clients have written, searched by brute force. It shares no code with the
/// server.
public final class Neighbours {
  private final String function;
  private final Map<String, float[]> vectors = new TreeMap<>();

  public Neighbours(String function) {
    this.function = function;
  }

  public Map<String, float[]> vectors() {
    return vectors;
  }

  /// Returns a vector as a JSON array of attribute values.
  public static String json(float[] vector) {
    return IntStream.range(0, vector.length)
        .mapToObj(i -> "{'N':'" + vector[i] + "'}")
        .collect(Collectors.joining(",", "[", "]"));
  }

  public double score(float[] query, float[] vector) {
    double dot = dot(query, vector);
    double lengths = Math.sqrt(dot(query, query)) * Math.sqrt(dot(vector, vector));
    return switch (function) {
      case "DOT_PRODUCT" -> Math.clamp(dot, -Float.MAX_VALUE, Float.MAX_VALUE);
      case "COSINE" -> lengths == 0 ? 1 : 1 - dot / lengths;
      default ->
          Math.sqrt(
              IntStream.range(0, query.length)
                  .mapToDouble(i -> Math.pow((double) query[i] - vector[i], 2))
                  .sum());
    };
  }

  private static double dot(float[] a, float[] b) {
    return IntStream.range(0, a.length).mapToDouble(i -> (double) a[i] * b[i]).sum();
  }

  /// Checks that the results are distinct current items that pass the filter, nearest first and
  /// with their true scores, and that there are enough of them.
  ///
  /// @param results the scores by key, in the order of the response
  /// @return the fraction of the results that are among the nearest
  public double check(
      float[] query, int count, Predicate<String> filter, List<Map.Entry<String, Double>> results) {
    double sign = function.equals("DOT_PRODUCT") ? -1 : 1;
    List<Double> nearest =
        vectors.entrySet().stream()
            .filter(each -> filter.test(each.getKey()))
            .map(each -> sign * score(query, each.getValue()))
            .sorted()
            .limit(count)
            .toList();
    Guarantee.DERIVED.require(
        results.stream().map(Map.Entry::getKey).distinct().count() == nearest.size()
            && results.size() == nearest.size(),
        "a search returns",
        results,
        "instead of",
        nearest);
    double previous = Double.NEGATIVE_INFINITY;
    int hits = 0;
    for (Map.Entry<String, Double> result : results) {
      float @Nullable [] vector = vectors.get(result.getKey());
      if (vector == null || !filter.test(result.getKey())) {
        throw Guarantee.DELETED.violation("a search returns", result);
      }
      double score = result.getValue();
      double tolerance = 1e-12 * Math.max(1, Math.abs(score));
      Guarantee.DERIVED.require(
          Math.abs(score - score(query, vector)) <= tolerance && sign * score >= previous,
          "a search has a wrong score or order at",
          result);
      previous = sign * score;
      hits += previous <= nearest.getLast() + tolerance ? 1 : 0;
    }
    return results.isEmpty() ? 1 : (double) hits / results.size();
  }
}

package dev.evenkeel.cluster.message;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Estimated recent usage of one partition key.
///
/// @param key the key as text; binary keys are Base64-encoded
/// @param requests the total number of requests
/// @param throttled how many of the requests were throttled
public record KeyUsage(String key, long requests, long throttled) {
  private static final int TOP_COUNT = 20;

  /// Sums the usage per key. Returns the 20 most used keys in descending order, followed by any
  /// others among the 20 most throttled.
  public static List<KeyUsage> top(Collection<KeyUsage> usages) {
    Map<String, KeyUsage> sums = new TreeMap<>();
    usages.forEach(usage -> sums.merge(usage.key, usage, KeyUsage::plus));
    return Stream.concat(
            top(sums.values(), KeyUsage::requests), top(sums.values(), KeyUsage::throttled))
        .distinct()
        .toList();
  }

  private static Stream<KeyUsage> top(Collection<KeyUsage> sums, ToLongFunction<KeyUsage> count) {
    return sums.stream()
        .filter(usage -> count.applyAsLong(usage) > 0)
        .sorted(Comparator.comparingLong(count).reversed())
        .limit(TOP_COUNT);
  }

  private KeyUsage plus(KeyUsage other) {
    return new KeyUsage(key, requests + other.requests, throttled + other.throttled);
  }
}

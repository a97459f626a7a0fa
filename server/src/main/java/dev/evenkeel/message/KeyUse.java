package dev.evenkeel.message;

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
public record KeyUse(String key, long requests, long throttled) {
  private static final int MOST = 20;

  /// Sums the usage per key. Returns the 20 most used keys in descending order, followed by any
  /// others among the 20 most throttled.
  public static List<KeyUse> most(Collection<KeyUse> uses) {
    Map<String, KeyUse> sums = new TreeMap<>();
    uses.forEach(use -> sums.merge(use.key, use, KeyUse::plus));
    return Stream.concat(
            most(sums.values(), KeyUse::requests), most(sums.values(), KeyUse::throttled))
        .distinct()
        .toList();
  }

  private static Stream<KeyUse> most(Collection<KeyUse> sums, ToLongFunction<KeyUse> count) {
    return sums.stream()
        .filter(use -> count.applyAsLong(use) > 0)
        .sorted(Comparator.comparingLong(count).reversed())
        .limit(MOST);
  }

  private KeyUse plus(KeyUse other) {
    return new KeyUse(key, requests + other.requests, throttled + other.throttled);
  }
}

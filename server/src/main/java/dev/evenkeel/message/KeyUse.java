package dev.evenkeel.message;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// How much one partition key of a table was used of late, by estimate.
///
/// @param key as people write it; bytes in Base64
/// @param requests all of them
/// @param throttled of those the ones that were throttled
public record KeyUse(String key, long requests, long throttled) {
  private static final int MOST = 20;

  /// Adds up what is said of each key. Of the sums the twenty that are used most, in that order;
  /// then what else is among the twenty that are throttled most.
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

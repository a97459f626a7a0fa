package dev.evenkeel.guarantees;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The attributes of every item version that a client has sent, by the version's unique value.
public final class Versions {
  private final Map<String, Map<String, ?>> items = new HashMap<>();

  public void add(String value, Map<String, ?> item) {
    items.put(value, item);
  }

  /// Checks that an item has exactly the projected attributes of its version.
  public void check(String value, Map<String, ?> returned, Predicate<String> isProjected) {
    Guarantee.READS.require(items.containsKey(value), "nobody wrote", value, returned.keySet());
    Map<String, ?> expected = new TreeMap<>(items.getOrDefault(value, Map.of()));
    expected.keySet().removeIf(isProjected.negate());
    Guarantee.READS.require(
        expected.equals(returned),
        value,
        "with",
        returned.keySet(),
        "differs from the written",
        expected.keySet());
  }
}

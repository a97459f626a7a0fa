package dev.evenkeel.data.codec;

import java.util.Map;
import java.util.TreeMap;

/// The names in a write's map of charges. The name of a secondary index maps to its half write
/// units. Vector indexes use names that no index can have, so that the map keeps its wire format.
public final class IndexCharges {
  /// Maps to the half units, possibly negative, to add to the item's own, because an indexed vector
  /// counts as four bytes per dimension.
  public static final String ITEM = "/";

  /// Precedes the name of a vector index, which maps to the bytes written.
  public static final String VECTOR = "vector/";

  private IndexCharges() {}

  /// Returns the half units by secondary index.
  public static Map<String, Long> halves(Map<String, Long> charges) {
    if (!charges.containsKey(ITEM)) {
      return charges;
    }
    Map<String, Long> halves = new TreeMap<>(charges);
    halves.keySet().removeIf(name -> name.equals(ITEM) || name.startsWith(VECTOR));
    return halves;
  }

  /// Returns the bytes by vector index.
  public static Map<String, Long> vectorBytes(Map<String, Long> charges) {
    Map<String, Long> bytes = new TreeMap<>();
    charges.forEach((name, charge) -> {
      if (name.startsWith(VECTOR)) {
        bytes.put(name.substring(VECTOR.length()), charge);
      }
    });
    return bytes;
  }
}

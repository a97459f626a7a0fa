package dev.evenkeel.guarantees;

import java.util.LinkedHashMap;
import java.util.Map;

/// The puts that one trigger's function has accepted.
public final class Deliveries {

  /// The key of each put, by its unique value, in the order of the first acceptance.
  private final Map<String, String> keys = new LinkedHashMap<>();

  public void accept(String key, String value) {
    keys.putIfAbsent(value, key);
  }

  /// Checks that the function has accepted each put that was acknowledged in the period, and none
  /// before an earlier put of the same item.
  public void check(ReplicaView table, Period period) {
    table.checkChanges(
        keys.entrySet().stream().map(each -> Map.entry(each.getValue(), each.getKey())).toList(),
        period,
        Guarantee.TRIGGERED);
  }
}

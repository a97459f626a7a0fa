package dev.evenkeel.tools.workload;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The ordered mutations of one item by its only writer. Each mutation is recorded as the resulting
/// value, with an empty string for a delete. An item is not written again after a mutation with an
/// unknown outcome, so such a mutation is always the last.
final class Mutations {
  private final List<String> acknowledged = new ArrayList<>();
  private @Nullable String unknown;

  /// Returns the item's value. Valid only while no outcome is unknown.
  String value() {
    return acknowledged.isEmpty() ? "" : acknowledged.getLast();
  }

  int size() {
    return acknowledged.size();
  }

  boolean isCertain() {
    return unknown == null;
  }

  void happened(String value) {
    acknowledged.add(value);
  }

  void mayHaveHappened(String value) {
    unknown = value;
  }

  /// Whether `found` contains exactly these mutations, once each and in order.
  boolean areExactly(List<String> found) {
    if (found.equals(acknowledged)) {
      return true;
    }
    return unknown != null
        && found.size() == acknowledged.size() + 1
        && found.getLast().equals(unknown)
        && found.subList(0, acknowledged.size()).equals(acknowledged);
  }

  @Override
  public String toString() {
    return acknowledged + (unknown == null ? "" : " and perhaps '" + unknown + "'");
  }
}

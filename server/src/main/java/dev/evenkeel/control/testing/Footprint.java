package dev.evenkeel.control.testing;

import java.util.List;
import java.util.stream.Stream;

/// The items that a request reads, and those that it tries to write.
record Footprint(List<KeyScope> reads, List<KeyScope> writes) {
  static final Footprint NONE = new Footprint(List.of(), List.of());

  Stream<KeyScope> all() {
    return Stream.concat(writes.stream(), reads.stream());
  }

  boolean touches(KeyScope scope) {
    return all().anyMatch(scope::overlaps);
  }

  /// Whether the order of the two requests can matter.
  boolean conflictsWith(Footprint other) {
    return writes.stream().anyMatch(other::touches)
        || other.writes.stream().anyMatch(this::touches);
  }
}

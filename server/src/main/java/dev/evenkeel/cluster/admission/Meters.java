package dev.evenkeel.cluster.admission;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An immutable map from meter number to meter. Lookups do not box the key.
final class Meters {
  static final Meters NONE = new Meters(List.of());

  private final List<Meter> all;

  /// An open-addressing hash table with linear probing. Its size is a power of two, and it is less
  /// than half full.
  private final @Nullable Meter[] buckets;

  private Meters(List<Meter> all) {
    this.all = List.copyOf(all);
    this.buckets = new Meter[Integer.highestOneBit(2 * all.size() + 1) * 2];
    for (Meter meter : all) {
      int at = indexOf(meter.number());
      while (buckets[at] != null) {
        at = next(at);
      }
      buckets[at] = meter;
    }
  }

  @Nullable Meter find(long number) {
    int at = indexOf(number);
    Meter found = buckets[at];
    while (found != null && found.number() != number) {
      at = next(at);
      found = buckets[at];
    }
    return found;
  }

  List<Meter> all() {
    return all;
  }

  Meters with(Meter added) {
    List<Meter> next = new ArrayList<>(all);
    next.add(added);
    return new Meters(next);
  }

  Meters without(List<Meter> removed) {
    return new Meters(all.stream().filter(meter -> !removed.contains(meter)).toList());
  }

  private int indexOf(long number) {
    return Long.hashCode(number) & buckets.length - 1;
  }

  private int next(int at) {
    return at + 1 & buckets.length - 1;
  }
}

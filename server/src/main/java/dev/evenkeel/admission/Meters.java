package dev.evenkeel.admission;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An immutable map from meter number to meter. Lookups do not box the key.
final class Meters {
  static final Meters NONE = new Meters(List.of());

  private final List<Meter> all;

  /// An open-addressing hash table with linear probing. Its size is a power of two, and it is less
  /// than half full.
  private final @Nullable Meter[] places;

  private Meters(List<Meter> all) {
    this.all = List.copyOf(all);
    this.places = new Meter[Integer.highestOneBit(2 * all.size() + 1) * 2];
    for (Meter meter : all) {
      int at = place(meter.number());
      while (places[at] != null) {
        at = next(at);
      }
      places[at] = meter;
    }
  }

  @Nullable Meter find(long number) {
    int at = place(number);
    Meter found = places[at];
    while (found != null && found.number() != number) {
      at = next(at);
      found = places[at];
    }
    return found;
  }

  List<Meter> all() {
    return all;
  }

  Meters with(Meter more) {
    List<Meter> next = new ArrayList<>(all);
    next.add(more);
    return new Meters(next);
  }

  Meters without(List<Meter> gone) {
    return new Meters(all.stream().filter(meter -> !gone.contains(meter)).toList());
  }

  private int place(long number) {
    return Long.hashCode(number) & places.length - 1;
  }

  private int next(int at) {
    return at + 1 & places.length - 1;
  }
}

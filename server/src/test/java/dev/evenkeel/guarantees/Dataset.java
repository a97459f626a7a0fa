package dev.evenkeel.guarantees;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// All writes to one table, in all its regions.
public final class Dataset {

  private final SortedMap<String, List<Write>> writes = new TreeMap<>();
  private final Set<RegionClock> clocks = new LinkedHashSet<>();

  /// Adds a replica. One that is created again, or put back from a copy, counts as another.
  public ReplicaView replica(String name, RegionClock clock) {
    clocks.add(clock);
    return new ReplicaView(this, name, clock);
  }

  /// Checks the items of all replicas, once clients and faults have stopped. A caller repeats this
  /// until it passes or a time limit ends, so it records nothing unless it passes.
  public void checkConverged(Map<ReplicaView, Map<String, String>> scans, Period period) {
    Map<String, String> first = scans.values().iterator().next();
    scans.forEach((replica, items) -> {
      for (String key : keys(items)) {
        @Nullable Write found =
            replica.explain(key, items.get(key), period, each -> each.isOwed(period.from()), null);
        Guarantee.CONVERGENT.require(
            Objects.equals(items.get(key), first.get(key)), key, "differs in", replica);
        if (found != null
            && Math.max(found.expires, highestClock(Math.min(found.period().to(), period.to())))
                < replica.clock.lowest(period)) {
          throw Guarantee.DERIVED.violation(key, "does not expire:", found);
        }
      }
    });
    scans.keySet().forEach(replica -> replica.claimsAllBefore(period.from(), period.to()));
  }

  void add(Write write) {
    writes.computeIfAbsent(write.key, _ -> new ArrayList<>()).add(write);
  }

  /// Returns the writes to an item, newest first.
  List<Write> writes(String key) {
    return writes.getOrDefault(key, List.of()).reversed();
  }

  Stream<Write> writes() {
    return writes.values().stream().flatMap(List::stream);
  }

  /// Returns the keys that were written or found.
  Set<String> keys(Map<String, String> found) {
    Set<String> keys = new TreeSet<>(writes.keySet());
    keys.addAll(found.keySet());
    return keys;
  }

  /// Returns the highest time by which any region may have expired items by then.
  long highestTrusted(long until) {
    return clocks.stream()
        .mapToLong(clock -> clock.highestTrusted(new Period(0, until)))
        .max()
        .orElseThrow();
  }

  /// Returns the highest time that any region's clock had shown by then.
  long highestClock(long until) {
    return clocks.stream()
        .mapToLong(clock -> clock.highest(new Period(0, until)))
        .max()
        .orElseThrow();
  }
}

package dev.evenkeel.partition;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Remembers the keys of some of the requests of late, so that the key can be told that halves
/// them. Any thread; what several do at the same moment may count as one, which does no harm.
public final class LoadSample {
  /// One request is remembered for so many units: a few large ones fill a partition too.
  private static final int ONE_IN = 64;

  private static final int KEPT = 256;

  /// With fewer nothing is told.
  private static final int ENOUGH = 32;

  /// Of the newer half of the keys: with more of them behind all of the older half they grow.
  private static final double GROWING = 0.9;

  private int units;

  /// Null until there is something to remember: most partitions are idle.
  private volatile @Nullable AtomicReferenceArray<byte @Nullable []> keys;

  /// Whether the request that comes now is to be remembered: then [#remember] is to be called.
  ///
  /// @param expected units that it will take
  public boolean isDue(long expected) {
    int step = Math.clamp(expected, 1, ONE_IN);
    units += step;
    return Math.floorMod(units, ONE_IN) < step;
  }

  /// @param key as it is stored
  public void remember(byte[] key) {
    AtomicReferenceArray<byte @Nullable []> known = keys;
    if (known == null) {
      known = new AtomicReferenceArray<>(KEPT);
      keys = known;
    }
    known.set(Math.floorMod(Math.floorDiv(units, ONE_IN), KEPT), key);
  }

  /// Where the partition is to be split, so that each part has half of the requests; null where
  /// that is not known, or cannot be: all are for one item, or for keys that only grow, of which
  /// the upper part would have all again.
  public @Nullable Bytes middle(Partition partition) {
    List<Bytes> seen = seen();
    if (seen.size() < ENOUGH || onlyGrows(seen)) {
      return null;
    }
    List<Bytes> sorted = seen.stream().sorted().toList();
    // An item that has half of the requests comes to be the first of its partition, then alone.
    return sorted.stream()
        .skip(seen.size() / 2)
        .filter(place -> PartitionKeys.isWithin(partition, place))
        .findFirst()
        .orElse(null);
  }

  /// The oldest first.
  private List<Bytes> seen() {
    AtomicReferenceArray<byte @Nullable []> known = keys;
    List<Bytes> seen = new ArrayList<>(KEPT);
    int newest = Math.floorDiv(units, ONE_IN);
    for (int i = 1; known != null && i <= KEPT; i++) {
      byte[] key = known.get(Math.floorMod(newest + i, KEPT));
      if (key != null) {
        seen.add(PartitionKeys.place(key));
      }
    }
    return seen;
  }

  private static boolean onlyGrows(List<Bytes> seen) {
    List<Bytes> before = seen.subList(0, seen.size() / 2);
    Bytes greatest = Collections.max(before);
    long beyond =
        seen.subList(before.size(), seen.size()).stream()
            .filter(place -> place.compareTo(greatest) > 0)
            .count();
    return beyond > GROWING * before.size();
  }
}

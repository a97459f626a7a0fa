package dev.evenkeel.partition;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Samples the keys of recent requests to find a split key that divides the load in half.
/// Thread-safe; concurrent requests may be counted as one, which is harmless.
public final class LoadSample {
  /// One request is sampled per this many capacity units, because a few large requests can also
  /// saturate a partition.
  private static final int ONE_IN = 64;

  private static final int KEPT = 256;

  /// The minimum number of samples needed to choose a split key.
  private static final int ENOUGH = 32;

  /// Keys count as ever-increasing if more than this fraction of the newer half of the samples is
  /// above all of the older half.
  private static final double GROWING = 0.9;

  private int units;

  /// Null until the first sample, because most partitions are idle.
  private volatile @Nullable AtomicReferenceArray<byte @Nullable []> keys;

  /// Whether the current request should be sampled. If so, the caller must call [#remember].
  ///
  /// @param expected the capacity units that the request is expected to consume
  public boolean isDue(long expected) {
    int step = Math.clamp(expected, 1, ONE_IN);
    units += step;
    return Math.floorMod(units, ONE_IN) < step;
  }

  /// @param key the stored key
  public void remember(byte[] key) {
    AtomicReferenceArray<byte @Nullable []> known = keys;
    if (known == null) {
      known = new AtomicReferenceArray<>(KEPT);
      keys = known;
    }
    known.set(Math.floorMod(Math.floorDiv(units, ONE_IN), KEPT), key);
  }

  /// Returns a split key that gives each child half of the requests. Returns null if there are too
  /// few samples or a split would not help: either all requests are for one item, or the keys keep
  /// increasing and the upper child would receive all the load.
  public @Nullable Bytes middle(Partition partition) {
    List<Bytes> seen = seen();
    if (seen.size() < ENOUGH || onlyGrows(seen)) {
      return null;
    }
    List<Bytes> sorted = seen.stream().sorted().toList();
    // An item that receives half of the requests first becomes the start of a partition, and a
    // later split isolates it.
    return sorted.stream()
        .skip(seen.size() / 2)
        .filter(place -> PartitionKeys.isWithin(partition, place))
        .findFirst()
        .orElse(null);
  }

  /// Returns the samples, oldest first.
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

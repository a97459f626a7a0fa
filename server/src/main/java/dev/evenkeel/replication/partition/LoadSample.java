package dev.evenkeel.replication.partition;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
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
  private static final int UNITS_PER_SAMPLE = 64;

  private static final int SAMPLES_MAX = 256;

  /// The minimum number of samples needed to choose a split key.
  private static final int SAMPLES_MIN = 32;

  /// Keys count as ever-increasing if more than this fraction of the newer half of the samples is
  /// above all of the older half.
  private static final double INCREASING_FRACTION = 0.9;

  /// If one key has half of the requests, a quarter of the samples repeat their predecessor.
  private static final float HOT_REPEATS = 0.25f;

  private static final int SMOOTHING = 16;

  private int units;
  private int lastHash;

  /// The recent share of samples with the same partition key as the sample before.
  private float repeats;

  /// Null until the first sample, because most partitions are idle.
  private volatile @Nullable AtomicReferenceArray<byte @Nullable []> keys;

  /// Whether the current request should be sampled. If so, the caller must call [#add].
  ///
  /// @param expected the capacity units that the request is expected to consume
  public boolean isDue(long expected) {
    int step = Math.clamp(expected, 1, UNITS_PER_SAMPLE);
    units += step;
    return Math.floorMod(units, UNITS_PER_SAMPLE) < step;
  }

  /// @param key the stored key
  public void add(byte[] key) {
    AtomicReferenceArray<byte @Nullable []> known = keys;
    if (known == null) {
      known = new AtomicReferenceArray<>(SAMPLES_MAX);
      keys = known;
    }
    known.set(Math.floorMod(Math.floorDiv(units, UNITS_PER_SAMPLE), SAMPLES_MAX), key);
    int hash = PartitionKeys.hash(key).hashCode();
    repeats += ((hash == lastHash ? 1 : 0) - repeats) / SMOOTHING;
    lastHash = hash;
  }

  /// Whether one partition key receives about half of the requests, or more.
  public boolean hasHotKey() {
    return repeats > HOT_REPEATS;
  }

  /// Returns a split key that gives each child half of the requests. Returns null if there are too
  /// few samples or a split would not help: either all requests are for one item, or the keys keep
  /// increasing and the upper child would receive all the load.
  public @Nullable Bytes splitKey(Partition partition) {
    List<Bytes> samples = samples();
    if (samples.size() < SAMPLES_MIN || isIncreasing(samples)) {
      return null;
    }
    List<Bytes> sorted = samples.stream().sorted().toList();
    // An item that receives half of the requests first becomes the start of a partition, and a
    // later split isolates it.
    return sorted.stream()
        .skip(samples.size() / 2)
        .filter(key -> PartitionKeys.isWithin(partition, key))
        .findFirst()
        .orElse(null);
  }

  /// Returns the samples, oldest first.
  private List<Bytes> samples() {
    AtomicReferenceArray<byte @Nullable []> known = keys;
    List<Bytes> samples = new ArrayList<>(SAMPLES_MAX);
    int newest = Math.floorDiv(units, UNITS_PER_SAMPLE);
    for (int i = 1; known != null && i <= SAMPLES_MAX; i++) {
      byte[] key = known.get(Math.floorMod(newest + i, SAMPLES_MAX));
      if (key != null) {
        samples.add(PartitionKeys.place(key));
      }
    }
    return samples;
  }

  private static boolean isIncreasing(List<Bytes> samples) {
    List<Bytes> before = samples.subList(0, samples.size() / 2);
    Bytes greatest = Collections.max(before);
    long beyond =
        samples.subList(before.size(), samples.size()).stream()
            .filter(key -> key.compareTo(greatest) > 0)
            .count();
    return beyond > INCREASING_FRACTION * before.size();
  }
}

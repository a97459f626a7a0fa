package dev.evenkeel.data.monitoring;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.platform.telemetry.Tally;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The traffic during one interval, of one process or summed over several. Immutable.
///
/// @param interval the number of intervals since the epoch
/// @param processes the number of processes in the sum
/// @param reads used only for its latencies, because it may cover a slightly different time
/// @param rates per second; an absent rate is zero, unless `isTruncated`
/// @param isTruncated whether the lowest rates have been dropped
public record Activity(
    long interval,
    int processes,
    Tally reads,
    Tally writes,
    SortedMap<Key, Double> rates,
    boolean isTruncated) {
  public static final long INTERVAL_MILLIS = 10_000;

  /// The resource of the measures that cover the whole region.
  public static final long REGION = 0;

  /// Bounds an hour of activity to about 10 MB, whatever the number of tables and partitions.
  static final int RATES_MAX = 300;

  /// Throttles are rare and matter most, so they are kept before any capacity.
  private static final Comparator<Map.Entry<Key, Double>> IMPORTANCE =
      Comparator.<Map.Entry<Key, Double>, Boolean>comparing(
              each -> each.getKey().resource != REGION)
          .thenComparing(each -> each.getKey().measure.isCapacity())
          .thenComparingDouble(each -> -each.getValue());

  /// @param resource the ID of a table or global index, or [#REGION]
  /// @param range [Range#NONE] unless the measure is of one partition
  public record Key(long resource, Measure measure, Range range) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparingLong(Key::resource)
            .thenComparingLong((Key key) -> key.range.group)
            .thenComparing(Key::measure);

    public Key(long resource, Measure measure) {
      this(resource, measure, Range.NONE);
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /// A partition and its place in the key space, which runs from 0 to 1.
  public record Range(long group, double from, double to) {
    public static final Range NONE = new Range(0, 0, 0);

    public static Range of(Partition partition) {
      return new Range(
          partition.group(),
          position(partition.from()),
          partition.to().length() == 0 ? 1 : position(partition.to()));
    }

    private static double position(Bytes bound) {
      int hash = ByteBuffer.wrap(Arrays.copyOf(bound.array(), Integer.BYTES)).getInt();
      return Integer.toUnsignedLong(hash) / 0x1p32;
    }
  }

  public Activity {
    if (rates.size() > RATES_MAX) {
      SortedMap<Key, Double> kept = new TreeMap<>();
      rates.entrySet().stream()
          .sorted(IMPORTANCE)
          .limit(RATES_MAX)
          .forEach(each -> kept.put(each.getKey(), each.getValue()));
      rates = kept;
      isTruncated = true;
    }
  }

  public long startMillis() {
    return interval * INTERVAL_MILLIS;
  }

  /// Adds the activity of other processes in the same interval.
  public Activity plus(Activity other) {
    SortedMap<Key, Double> sums = new TreeMap<>(rates);
    other.rates.forEach((key, rate) -> sums.merge(key, rate, Double::sum));
    return new Activity(
        interval,
        processes + other.processes,
        reads.plus(other.reads),
        writes.plus(other.writes),
        sums,
        isTruncated || other.isTruncated);
  }

  /// Chooses between two monitors' sums of the same interval.
  public Activity moreComplete(Activity other) {
    return other.processes > processes ? other : this;
  }

  /// Returns the activity without the rates of other resources.
  public Activity only(long resource) {
    SortedMap<Key, Double> own = new TreeMap<>(rates);
    own.keySet().removeIf(key -> key.resource != resource);
    return resource == REGION
        ? new Activity(interval, processes, reads, writes, own, false)
        : new Activity(interval, processes, Tally.NONE, Tally.NONE, own, isTruncated);
  }
}

package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.Total;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// The count and size of a partition's items and of each local index's entries, or a change to
/// them. Immutable.
///
/// ```
/// encoded = pairs (1) ‖ (count (8) ‖ bytes (8)) per pair      pair 0: items; pair n: local index n
/// ```
public final class PartitionStats {
  public static final PartitionStats NONE = new PartitionStats(new long[0]);

  /// Alternating counts and sizes. Missing trailing values are zero.
  private final long[] values;

  private PartitionStats(long[] values) {
    this.values = values;
  }

  static PartitionStats ofItems(long count, long bytes) {
    return new PartitionStats(new long[] {count, bytes});
  }

  public Total pair(int number) {
    int at = 2 * number;
    return at < values.length ? new Total(values[at], values[at + 1]) : Total.NONE;
  }

  /// Returns all pairs, indexed by number.
  public List<Total> pairs() {
    return IntStream.range(0, values.length / 2).mapToObj(this::pair).toList();
  }

  /// Returns these stats with `count` and `bytes` added to the totals at index `number`.
  public PartitionStats plus(int number, long count, long bytes) {
    long[] sum = Arrays.copyOf(values, Math.max(values.length, 2 * number + 2));
    sum[2 * number] += count;
    sum[2 * number + 1] += bytes;
    return new PartitionStats(sum);
  }

  public PartitionStats plus(PartitionStats more) {
    if (more.values.length == 0) {
      return this;
    }
    long[] sum = Arrays.copyOf(values, Math.max(values.length, more.values.length));
    for (int i = 0; i < more.values.length; i++) {
      sum[i] += more.values[i];
    }
    return new PartitionStats(sum);
  }

  PartitionStats negated() {
    return new PartitionStats(Arrays.stream(values).map(value -> -value).toArray());
  }

  public int encodedBytes() {
    return 1 + values.length * Long.BYTES;
  }

  public void encode(ByteBuffer out) {
    out.put((byte) (values.length / 2));
    for (long value : values) {
      out.putLong(value);
    }
  }

  public static PartitionStats decode(ByteBuffer in) {
    long[] values = new long[2 * in.get()];
    for (int i = 0; i < values.length; i++) {
      values[i] = in.getLong();
    }
    return new PartitionStats(values);
  }
}

package dev.evenkeel.data.model;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Partitions of one table whose key ranges do not overlap. Not thread-safe.
public final class PartitionSet {
  private final NavigableMap<Bytes, Partition> byStart = new TreeMap<>();

  /// Adds a partition unless it overlaps a member, and returns whether it did.
  public boolean add(Partition partition) {
    return !overlaps(partition) && byStart.put(partition.from(), partition) == null;
  }

  public boolean overlaps(Partition partition) {
    return Stream.of(byStart.floorEntry(partition.from()), byStart.ceilingEntry(partition.from()))
        .anyMatch(near -> near != null && near.getValue().overlaps(partition));
  }

  /// Whether the partition or one of its ancestors is a member.
  public boolean covers(Partition partition) {
    Map.@Nullable Entry<Bytes, Partition> floor = byStart.floorEntry(partition.from());
    @Nullable Bytes to = floor == null ? null : floor.getValue().to();
    return to != null
        && (to.length() == 0 || (partition.to().length() > 0 && to.compareTo(partition.to()) >= 0));
  }

  public int size() {
    return byStart.size();
  }

  /// Whether the members cover the whole table.
  public boolean isComplete() {
    Bytes reached = new Bytes(new byte[0]);
    for (Partition partition : byStart.values()) {
      if (!partition.from().equals(reached)) {
        return false;
      }
      reached = partition.to();
    }
    return reached.length() == 0 && !byStart.isEmpty();
  }
}

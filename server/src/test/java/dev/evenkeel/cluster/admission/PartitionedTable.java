package dev.evenkeel.cluster.admission;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.replication.partition.LoadSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/// Simulates the partitions of one table without replicas. Throughput limits and split decisions
/// use the production code.
final class PartitionedTable {
  private static final long POLL_INTERVAL = 2 * RouterFleet.SECOND;

  private final long table;
  private long now;
  private final NodeLimits limits = new NodeLimits(() -> now, () -> 0);
  private final TreeMap<Bytes, SimulatedPartition> parts = new TreeMap<>();
  private long polledAt;
  private long groups = 1_000;

  private final class SimulatedPartition {
    final Partition partition;
    final PartitionLimiter limiter = new PartitionLimiter(limits, table);
    final LoadSample sample = new LoadSample();
    final HotPartitionDetector detector;

    SimulatedPartition(Partition partition, long now) {
      this.partition = partition;
      this.detector = new HotPartitionDetector(limiter, now);
    }
  }

  PartitionedTable(long table, int partitions) {
    this.table = table;
    limits.enable(_ -> true, number -> number, true);
    for (Partition partition : new Partitioning(table, partitions).all()) {
      parts.put(partition.from(), new SimulatedPartition(partition, 0));
    }
  }

  /// Returns the stored key of a customer.
  byte[] key(int customer) {
    return StoredKeys.item(table, new AttributeValue.S("customer " + customer), null);
  }

  int partitions() {
    return parts.size();
  }

  /// Writes an item of at most 1 KB.
  ///
  /// @return whether its partition admitted the write
  boolean write(byte[] key) {
    SimulatedPartition part =
        Objects.requireNonNull(parts.floorEntry(PartitionKeys.place(key))).getValue();
    if (part.sample.isDue(1)) {
      part.sample.add(key);
    }
    boolean isAdmitted = part.limiter.mayWrite(_ -> true);
    if (isAdmitted) {
      part.limiter.recordWrite(2);
    }
    return isAdmitted;
  }

  /// Advances the time and splits the partitions that are due.
  void poll(long moment) {
    now = moment;
    if (now - polledAt < POLL_INTERVAL) {
      return;
    }
    polledAt = now;
    List<SimulatedPartition> all = new ArrayList<>(parts.values());
    for (SimulatedPartition part : all) {
      if (part.detector.isDue(part.limiter, now)) {
        split(part, now);
      }
    }
  }

  private void split(SimulatedPartition part, long now) {
    Bytes at = part.sample.splitKey(part.partition);
    if (at == null) {
      part.detector.backOff();
      return;
    }
    for (Partition child : part.partition.split(at, groups)) {
      parts.put(child.from(), new SimulatedPartition(child, now));
    }
    groups += 2;
  }
}

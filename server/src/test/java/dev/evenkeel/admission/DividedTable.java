package dev.evenkeel.admission;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.partition.LoadSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/// Simulates the partitions of one table without replicas. Throughput limits and split decisions
/// use the production code.
final class DividedTable {
  private static final long LOOK = 2 * RouterFleet.SECOND;

  private final long table;
  private long now;
  private final NodeLimits limits = new NodeLimits(() -> now, () -> 0);
  private final TreeMap<Bytes, Part> parts = new TreeMap<>();
  private long lookedAt;
  private long groups = 1_000;

  private final class Part {
    final Partition partition;
    final PartitionUse use = new PartitionUse(limits, table);
    final LoadSample sample = new LoadSample();
    final Busyness busyness;

    Part(Partition partition, long now) {
      this.partition = partition;
      this.busyness = new Busyness(use, now);
    }
  }

  DividedTable(long table, int partitions) {
    this.table = table;
    limits.begin(_ -> true, number -> number, true);
    for (Partition partition : new Partitioning(table, partitions).all()) {
      parts.put(partition.from(), new Part(partition, 0));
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
    Part part = Objects.requireNonNull(parts.floorEntry(PartitionKeys.place(key))).getValue();
    if (part.sample.isDue(1)) {
      part.sample.remember(key);
    }
    boolean isTaken = part.use.mayWrite(_ -> true);
    if (isTaken) {
      part.use.wrote(2);
    }
    return isTaken;
  }

  /// Advances the time and splits the partitions that are due.
  void look(long moment) {
    now = moment;
    if (now - lookedAt < LOOK) {
      return;
    }
    lookedAt = now;
    List<Part> all = new ArrayList<>(parts.values());
    for (Part part : all) {
      if (part.busyness.isDue(part.use, now)) {
        split(part, now);
      }
    }
  }

  private void split(Part part, long now) {
    Bytes at = part.sample.middle(part.partition);
    if (at == null) {
      part.busyness.rest();
      return;
    }
    for (Partition child : part.partition.split(at, groups)) {
      parts.put(child.from(), new Part(child, now));
    }
    groups += 2;
  }
}

package dev.evenkeel.data.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.StoredKeys.Range;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Checks that every stored key belongs to exactly one partition, however the table is partitioned.
class PartitionKeysTest {
  private static final long TABLE = 100;
  private static final AttributeValue SORT = AttributeValue.N.of(5);

  private static Partitioning randomPartitioning(Random random) {
    return new Partitioning(TABLE, 1 + random.nextInt(random.nextBoolean() ? 5 : 1_000));
  }

  private static AttributeValue key(Random random) {
    return new AttributeValue.S("key" + random.nextLong());
  }

  private static boolean holds(Range range, byte[] key) {
    return Arrays.compareUnsigned(range.from(), key) <= 0
        && Arrays.compareUnsigned(key, range.to()) < 0;
  }

  /// Returns one key of each per-item kind for the given partition key.
  private static List<byte[]> ofItem(AttributeValue partition) {
    byte[] item = StoredKeys.item(TABLE, partition, SORT);
    return List.of(
        item,
        StoredKeys.lock(item),
        StoredKeys.localIndexEntry(TABLE, partition, 3, SORT, SORT),
        StoredKeys.itemCollectionSize(TABLE, partition));
  }

  /// Returns sample keys that are stored per group.
  private static List<byte[]> ofGroup(long group) {
    return List.of(
        StoredKeys.changeRecord(group, 7, 0),
        StoredKeys.partitionSchema(group),
        StoredKeys.expiryEntry(group, 9, StoredKeys.item(TABLE, SORT, null)),
        StoredKeys.transactionEpoch(group));
  }

  @Test
  void allKeysOfAnItemAreInOnePartition() {
    for (long seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      Partitioning table = randomPartitioning(random);
      AttributeValue partition = key(random);
      long group = PartitionKeys.group(table, StoredKeys.item(TABLE, partition, null));
      for (byte[] key : ofItem(partition)) {
        List<Long> in = new ArrayList<>();
        List<Long> stored = new ArrayList<>();
        for (Partition each : table.all()) {
          if (PartitionKeys.isIn(each, key)) {
            in.add(each.group());
          }
          if (PartitionKeys.everything(each).stream().anyMatch(range -> holds(range, key))) {
            stored.add(each.group());
          }
        }
        assertThat(in).as("seed %d", seed).containsExactly(group);
        assertThat(stored).as("seed %d", seed).isEqualTo(in);
      }
    }
  }

  @Test
  void groupKeysBelongOnlyToTheirPartition() {
    Partitioning table = new Partitioning(TABLE, 3);
    for (Partition each : table.all()) {
      for (Partition owner : table.all()) {
        for (byte[] key : ofGroup(owner.group())) {
          assertThat(PartitionKeys.everything(each).stream().anyMatch(range -> holds(range, key)))
              .isEqualTo(each.equals(owner));
        }
      }
    }
  }

  @Test
  void parentRangesExcludeItemsOfChildren() {
    Partition all = Partition.whole(TABLE);
    for (long seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      Partitioning table = randomPartitioning(random);
      List<Partition> parts = table.all().stream().filter(_ -> random.nextBoolean()).toList();
      List<Range> ranges = PartitionKeys.everythingBut(all, parts);
      AttributeValue partition = key(random);
      for (byte[] key : ofItem(partition)) {
        assertThat(ranges.stream().anyMatch(range -> holds(range, key)))
            .as("seed %d", seed)
            .isEqualTo(parts.stream().noneMatch(part -> PartitionKeys.isIn(part, key)));
      }
      for (byte[] key : ofGroup(TABLE)) {
        assertThat(ranges).anyMatch(range -> holds(range, key));
      }
    }
  }

  @Test
  void subrangesCoverTheRangeExactly() {
    for (long seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      Partitioning table = randomPartitioning(random);
      int segments = 1 + random.nextInt(6);
      Range range =
          switch (random.nextInt(3)) {
            case 0 -> StoredKeys.segment(TABLE, random.nextInt(segments), segments);
            case 1 -> StoredKeys.segment(TABLE, 2, random.nextInt(segments), segments);
            default -> StoredKeys.collection(TABLE, key(random));
          };
      byte[] end = range.from();
      for (Partition each : PartitionKeys.overlapping(table, range)) {
        Range part = PartitionKeys.within(each, range);
        assertThat(part.from()).as("seed %d", seed).isEqualTo(end);
        assertThat(PartitionKeys.isIn(each, part)).as("seed %d", seed).isTrue();
        end = part.to();
      }
      assertThat(end).as("seed %d", seed).isEqualTo(range.to());
    }
  }

  @Test
  void queryOverlapsOnePartition() {
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      Partitioning table = randomPartitioning(random);
      Range collection = StoredKeys.collection(TABLE, key(random));
      assertThat(PartitionKeys.overlapping(table, collection)).hasSize(1);
    }
  }
}

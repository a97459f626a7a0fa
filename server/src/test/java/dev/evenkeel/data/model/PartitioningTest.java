package dev.evenkeel.data.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests finding a key's partition in a table that has been split.
public class PartitioningTest {
  /// Uses few distinct byte values, so that many keys share prefixes and some equal a partition
  /// bound.
  private static Bytes place(Random random) {
    byte[] place = new byte[1 + random.nextInt(20)];
    for (int i = 0; i < place.length; i++) {
      place[i] = (byte) (random.nextInt(3) * 0x7f);
    }
    return new Bytes(place);
  }

  private static boolean isIn(Partition partition, Bytes place) {
    return partition.from().compareTo(place) <= 0
        && (partition.to().length() == 0 || place.compareTo(partition.to()) < 0);
  }

  private static Partitioning split(Partitioning table, Bytes at, long first) {
    Partition parent = table.partition(table.indexOf(at.array(), 0));
    return parent.from().equals(at)
        ? table
        : table.plus(new Split(parent.group(), at, first, 0, Split.State.DONE));
  }

  @Test
  void everyKeyMapsToItsPartition() {
    for (long seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      Partitioning table = new Partitioning(7, 1 + random.nextInt(4));
      for (int split = 0; split < 30; split++) {
        table = split(table, place(random), 100 + 2L * split);
      }
      for (int i = 0; i < 100; i++) {
        Bytes place = place(random);
        Partition found = table.partition(table.indexOf(place.array(), 0));
        assertThat(isIn(found, place)).as("seed %d: %s in %s", seed, place, found).isTrue();
      }
    }
  }
}

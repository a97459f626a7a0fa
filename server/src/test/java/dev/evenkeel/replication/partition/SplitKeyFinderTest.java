package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.MemoryItemStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests the choice of a partition's split key.
class SplitKeyFinderTest {
  private static final Partition PARTITION = Partition.whole(7);

  private final MemoryItemStore store = MemoryItemStore.create();
  private long bytes;

  private void put(String partition, int sort) throws IOException {
    put(partition, sort, 0);
  }

  private void put(String partition, int sort, int paddingBytes) throws IOException {
    AttributeValue key = new AttributeValue.S(partition);
    AttributeValue number = AttributeValue.N.of(sort);
    BinaryItem item =
        BinaryItem.of(
            Map.of("p", key, "s", number, "d", new AttributeValue.S("x".repeat(paddingBytes))));
    write(StoredKeys.item(PARTITION.table(), key, number), item.bytes());
    bytes += item.size();
  }

  private void write(byte[] key, byte[] value) throws IOException {
    try (Batch batch = store.batch()) {
      batch.put(key, value);
      store.write(batch);
    }
  }

  /// Returns the number of items before and after the split key.
  private List<Integer> parts() throws IOException {
    return parts(SplitKeyFinder.of(store, PARTITION, bytes));
  }

  private List<Integer> parts(@Nullable Bytes at) throws IOException {
    if (at == null) {
      return List.of();
    }
    int before = 0;
    int after = 0;
    StoredKeys.Range all = PartitionKeys.items(PARTITION);
    try (var cursor = store.scan(all.from(), all.to(), false)) {
      while (cursor.next()) {
        if (PartitionKeys.place(cursor.key()).compareTo(at) < 0) {
          before++;
        } else {
          after++;
        }
      }
    }
    return List.of(before, after);
  }

  private void keepSizes(String partition) throws IOException {
    write(
        StoredKeys.itemCollectionSize(PARTITION.table(), new AttributeValue.S(partition)),
        new byte[8]);
  }

  @Test
  void noPartIsEmpty() throws IOException {
    assertThat(parts()).isEmpty();
    put("a", 1);
    assertThat(parts()).isEmpty();
    put("a", 2);
    assertThat(parts()).containsExactly(1, 1);
  }

  @Test
  void splitsWithinALargeCollection() throws IOException {
    for (int sort = 0; sort < 10; sort++) {
      put("a", sort);
    }
    assertThat(parts()).containsExactly(5, 5);
  }

  /// Splitting after the large item is more even than splitting before it.
  @Test
  void aLargeItemGoesToTheSmallerSide() throws IOException {
    int[] sizes = {1_000, 6_000, 1_000, 1_000, 1_000};
    for (int sort = 0; sort < sizes.length; sort++) {
      put("a", sort, sizes[sort]);
    }
    assertThat(parts()).containsExactly(2, 3);
  }

  @Test
  void keepsCollectionsTogetherIfNearlyEven() throws IOException {
    for (int sort = 0; sort < 10; sort++) {
      put("a", sort);
      put("b", sort);
    }
    put("a", 10);
    Bytes at = Objects.requireNonNull(SplitKeyFinder.of(store, PARTITION, bytes));
    assertThat(at.length()).isEqualTo(StoredKeys.HASH_BYTES);
    assertThat(parts()).containsExactlyInAnyOrder(10, 11);
  }

  @Test
  void neverSplitsACollectionWithLocalIndexes() throws IOException {
    for (int sort = 0; sort < 10; sort++) {
      put("a", sort);
    }
    keepSizes("a");
    assertThat(parts()).isEmpty();
    put("b", 0);
    assertThat(parts()).containsExactlyInAnyOrder(1, 10);
  }

  /// Covers the estimator, which is used for partitions that are too large to scan.
  @Test
  void estimateIsCloseToTheMiddle() throws IOException {
    assertThat(SplitKeyEstimator.of(store, PARTITION, false)).isNull();
    for (int sort = 0; sort < 100; sort++) {
      put("large", sort, 1_000);
    }
    assertThat(SplitKeyEstimator.of(store, PARTITION, true)).isNull();
    assertThat(parts(SplitKeyEstimator.of(store, PARTITION, false)))
        .allSatisfy(items -> assertThat(items).isBetween(48, 52));
    for (int partition = 0; partition < 100; partition++) {
      put("small" + partition, 0, 1_000);
    }
    assertThat(parts(SplitKeyEstimator.of(store, PARTITION, false)))
        .allSatisfy(items -> assertThat(items).isBetween(73, 127));
    Bytes between = Objects.requireNonNull(SplitKeyEstimator.of(store, PARTITION, true));
    assertThat(between.length()).isEqualTo(StoredKeys.HASH_BYTES);
    assertThat(parts(between)).doesNotContain(0);
  }
}

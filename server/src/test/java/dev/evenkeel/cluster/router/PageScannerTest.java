package dev.evenkeel.cluster.router;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Checks that a page has the same contents regardless of how many partitions it spans.
class PageScannerTest {
  private static final long TABLE = 100;
  private static final Partitioning DIVIDED = new Partitioning(TABLE, 7);
  private static final NavigableMap<byte[], BinaryItem> ITEMS = items();

  private static NavigableMap<byte[], BinaryItem> items() {
    NavigableMap<byte[], BinaryItem> items = new TreeMap<>(Arrays::compareUnsigned);
    for (int i = 0; i < 50; i++) {
      AttributeValue.S key = new AttributeValue.S("key" + i);
      items.put(StoredKeys.item(TABLE, key, null), BinaryItem.of(Map.of("pk", key)));
    }
    return items;
  }

  /// Reads one partition's part of a page, and checks that the range stays within that partition.
  private static Page read(long group, PageRead read) {
    Partition partition =
        DIVIDED.all().stream().filter(each -> each.group() == group).findFirst().orElseThrow();
    assertThat(PartitionKeys.isIn(partition, read.range())).isTrue();
    NavigableMap<byte[], BinaryItem> found =
        ITEMS.subMap(read.range().from(), true, read.range().to(), false);
    List<BinaryItem> items =
        (read.descending() ? found.descendingMap() : found)
            .values().stream().limit(read.itemsMax()).toList();
    BinaryItem last = items.size() == read.itemsMax() ? items.getLast() : null;
    return new Page(items, items.size(), items.size(), 0, last);
  }

  private static Page page(StoredKeys.Range range, boolean descending, int itemsMax) {
    PageRead read = new PageRead(range, descending, itemsMax, 1 << 20, null, null);
    return PageScanner.read(
        PartitionKeys.overlapping(DIVIDED, read.range()), read, PageScannerTest::read);
  }

  @Test
  void pageContinuesInNextPartition() {
    StoredKeys.Range all = StoredKeys.all(TABLE, StoredKeys.Kind.ITEM);
    List<BinaryItem> inOrder = List.copyOf(ITEMS.values());
    for (boolean descending : new boolean[] {false, true}) {
      List<BinaryItem> expected = descending ? inOrder.reversed() : inOrder;
      for (int itemsMax : new int[] {1, 7, 49, 50, 51}) {
        Page page = page(all, descending, itemsMax);
        int found = Math.min(itemsMax, 50);
        assertThat(page.items()).isEqualTo(expected.subList(0, found));
        assertThat(page.evaluated()).isEqualTo(found);
        assertThat(page.last() == null).isEqualTo(itemsMax > 50);
      }
    }
  }

  @Test
  void segmentsCoverTheTable() {
    for (int segments = 1; segments < 12; segments++) {
      int all = segments;
      List<BinaryItem> found = new ArrayList<>();
      IntStream.range(0, all)
          .mapToObj(segment -> page(StoredKeys.segment(TABLE, segment, all), false, 1_000))
          .forEach(page -> found.addAll(page.items()));
      assertThat(found).isEqualTo(List.copyOf(ITEMS.values()));
    }
  }
}

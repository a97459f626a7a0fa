package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Function;
import dev.evenkeel.data.expression.Operand;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.DiskStores;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.MemoryItemStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageReaderTest {
  private static final long TABLE = 7;
  private static final int ALL = Integer.MAX_VALUE;
  private static final AttributeValue.S PARTITION = new AttributeValue.S("p");

  @TempDir Path parent;

  @Test
  void memoryReadMatchesBlockingRead() throws IOException {
    try (ItemStore store = open()) {
      put(store, 20, 100);
      for (boolean descending : new boolean[] {false, true}) {
        for (int itemsMax : new int[] {1, 19, 20, 21}) {
          PageRead read = read(descending, itemsMax, 1 << 20, null);
          Page page = readAll(store, read, () -> false);
          assertThat(page.items()).hasSize(Math.min(itemsMax, 20));
          assertThat(readMemory(store, read)).isEqualTo(page);
        }
        PageRead short1 = read(descending, ALL, 250, null);
        assertThat(readMemory(store, short1)).isEqualTo(readAll(store, short1, () -> false));
      }
    }
  }

  @Test
  void memoryReadFailsUntilThePageIsCached() throws IOException {
    try (ItemStore store = open()) {
      put(store, 20, 100);
      store.flush();
    }
    try (ItemStore store = open()) {
      PageRead read = read(false, ALL, 1 << 20, null);
      assertThat(readMemory(store, read)).isNull();
      Page page = readAll(store, read, () -> false);
      assertThat(readMemory(store, read)).isEqualTo(page);
    }
  }

  @Test
  void largePageIsNotReadFromMemory() throws IOException {
    try (ItemStore store = open()) {
      put(store, 257, 10);
      assertThat(readMemory(store, read(false, ALL, 1 << 20, null))).isNull();
      assertThat(readMemory(store, read(false, 256, 1 << 20, null))).isNotNull();
      put(store, 20, 10_000);
      assertThat(readMemory(store, read(false, 7, 1 << 20, null))).isNull();
      assertThat(readMemory(store, read(false, 6, 1 << 20, null))).isNotNull();
    }
  }

  @Test
  void pageWithExpensiveFilterIsNotReadFromMemory() throws IOException {
    try (ItemStore store = open()) {
      put(store, 3, 10_000);
      Condition once = contains("x");
      PageRead read = read(false, ALL, 1 << 20, null);
      assertThat(readMemory(store, filtered(read, once))).isNotNull();
      Condition often = new Condition.Or(Collections.nCopies(100, once));
      assertThat(readMemory(store, filtered(read, often))).isNull();
    }
  }

  @Test
  void abandonedPageEndsEarlyButIsValid() throws IOException {
    try (ItemStore store = open()) {
      put(store, 20, 100);
      PageRead read = read(false, ALL, 1 << 20, null);
      AtomicInteger checks = new AtomicInteger();
      Page page = readAll(store, read, () -> checks.incrementAndGet() == 7);
      assertThat(page).isEqualTo(readAll(store, read(false, 7, 1 << 20, null), () -> false));
      assertThat(page.last()).isEqualTo(page.items().get(6));
    }
  }

  /// Keeps every tenth item, so that no single step is long, or only the last.
  @ParameterizedTest
  @ValueSource(ints = {10, 20_000})
  void deletedItemsEndASlice(int period) throws IOException {
    for (ItemStore store : List.of(open(), MemoryItemStore.create())) {
      put(store, 20_000, 1);
      // An open cursor keeps the in-memory store from removing deleted keys.
      try (store;
          Cursor _ = store.scan(new byte[0], new byte[1], false);
          Batch batch = store.batch()) {
        for (int i = 0; i < 20_000; i++) {
          if (i % period != period - 1) {
            batch.delete(StoredKeys.item(TABLE, PARTITION, AttributeValue.N.of(i)));
          }
        }
        store.write(batch);
        List<Long> skipped = new ArrayList<>();
        assertThat(PageReader.readMemory(store, read(false, 200, 1 << 20, null), skipped::add))
            .isNull();
        assertThat(skipped.getFirst()).isBetween(1L, (long) PageReader.SLICE_ENTRIES);
        try (PageReader reader =
            PageReader.open(store, read(false, ALL, 1 << 20, null), skipped::add)) {
          assertThat(finish(reader, () -> false).items()).hasSize(20_000 / period);
        }
        assertThat(Collections.max(skipped))
            .isLessThanOrEqualTo((long) PageReader.SLICE_ENTRIES * PageReader.LATER_SLICE_FACTOR);
      }
    }
  }

  @Test
  void slicesOfTinyItemsShareOneSnapshot() throws IOException {
    try (ItemStore store = open()) {
      put(store, 3_000, 1);
      try (PageReader reader = PageReader.open(store, read(false, ALL, 1 << 20, null), _ -> {})) {
        assertThat(reader.readSlice(() -> false)).isNull();
        assertThat(reader.readSlice(() -> false)).isNull();
        put(store, 4_000, 1);
        assertThat(
                finish(reader, () -> false).items().stream().map(item -> item.get("sk")).toList())
            .isEqualTo(IntStream.range(0, 3_000).mapToObj(AttributeValue.N::of).toList());
      }
    }
  }

  private static @Nullable Page readMemory(ItemStore store, PageRead read) throws IOException {
    return PageReader.readMemory(store, read, _ -> {});
  }

  private static Page readAll(ItemStore store, PageRead read, BooleanSupplier abandoned)
      throws IOException {
    try (PageReader reader = PageReader.open(store, read, _ -> {})) {
      return finish(reader, abandoned);
    }
  }

  private static Page finish(PageReader reader, BooleanSupplier abandoned) throws IOException {
    Page page = reader.readSlice(abandoned);
    return page == null ? finish(reader, abandoned) : page;
  }

  private static Condition contains(String part) {
    Operand literal = new Operand.Literal(new AttributeValue.S(part));
    return new Condition.Predicate(
        new Operand.Call(
            Function.CONTAINS, List.of(dev.evenkeel.data.expression.Path.of("x"), literal)));
  }

  private static PageRead filtered(PageRead read, Condition filter) {
    return new PageRead(
        read.range(), read.descending(), read.itemsMax(), read.bytesMax(), filter, read.fetch());
  }

  @Test
  void fetchesItemsFromTheSnapshotOfTheirEntries() throws IOException {
    KeySchema keys =
        new KeySchema(
            new KeyAttribute("pk", AttributeValue.Type.S),
            new KeyAttribute("sk", AttributeValue.Type.N));
    PageRead.Fetch fetch = new PageRead.Fetch(TABLE + 1, keys);
    try (ItemStore store = open()) {
      put(store, 5, 100);
      put(store, TABLE + 1, 5, 200);
      PageRead read = read(false, ALL, 1 << 20, fetch);
      Page page = Objects.requireNonNull(readMemory(store, read));
      assertThat(page.items()).hasSize(5).allMatch(item -> item.size() > 200);
      assertThat(page.fetchedBytes()).isEqualTo(5 * 4096);

      try (PageReader reader = PageReader.open(store, read, _ -> {});
          Batch batch = store.batch()) {
        put(store, TABLE + 1, 5, 300);
        batch.delete(StoredKeys.item(TABLE + 1, PARTITION, AttributeValue.N.of(2)));
        store.write(batch);
        assertThat(finish(reader, () -> false)).isEqualTo(page);
      }
      assertThatThrownBy(() -> readAll(store, read, () -> false))
          .hasMessageContaining("has no item");
    }
  }

  private ItemStore open() throws IOException {
    return DiskStores.open(parent.resolve("store"));
  }

  private static void put(ItemStore store, int items, int bytes) throws IOException {
    put(store, TABLE, items, bytes);
  }

  private static void put(ItemStore store, long table, int items, int bytes) throws IOException {
    try (Batch batch = store.batch()) {
      for (int i = 0; i < items; i++) {
        AttributeValue sort = AttributeValue.N.of(i);
        BinaryItem item =
            BinaryItem.of(
                Map.of("pk", PARTITION, "sk", sort, "x", new AttributeValue.S("x".repeat(bytes))));
        batch.put(StoredKeys.item(table, PARTITION, sort), item.bytes());
      }
      store.write(batch);
    }
  }

  private static PageRead read(
      boolean descending, int itemsMax, long bytesMax, PageRead.@Nullable Fetch fetch) {
    byte[] from = StoredKeys.item(TABLE, PARTITION, AttributeValue.N.of(0));
    byte[] to = StoredKeys.item(TABLE, PARTITION, AttributeValue.N.of(1_000_000));
    return new PageRead(
        new StoredKeys.Range(from, to), descending, itemsMax, bytesMax, null, fetch);
  }
}

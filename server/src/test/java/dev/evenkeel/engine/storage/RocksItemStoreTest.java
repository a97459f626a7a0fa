package dev.evenkeel.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RocksItemStoreTest extends ItemStoreContract {
  @TempDir Path parent;

  /// Uses small memtables so that the random operations trigger flushes and compactions.
  private RocksSettings settings() {
    return RocksSettings.of(parent.resolve("store")).withMemtableBytes(256 << 10);
  }

  @Override
  StoreUnderTest open() throws IOException {
    return new OnDisk(settings());
  }

  @Test
  void rejectsSecondOpenOfSameDirectory() {
    assertThatThrownBy(() -> DiskStores.open(settings()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(settings().directory().toString())
        .hasMessageContaining("lock");
  }

  @Test
  void anAutomaticFlushWaitsForTheLog() throws Exception {
    CompletableFuture<Long> requested = new CompletableFuture<>();
    CompletableFuture<Void> synced = new CompletableFuture<>();
    Path directory = parent.resolve("other");
    try (RocksItemStore store =
        DiskStores.open(RocksSettings.of(directory).withMemtableBytes(256 << 10))) {
      store.follow(
          new PrecedingLog() {
            @Override
            public long appended() {
              return 7;
            }

            @Override
            public long durable() {
              return synced.isDone() ? 7 : 0;
            }

            @Override
            public CompletableFuture<Void> sync(long position) {
              requested.complete(position);
              return synced;
            }
          });
      for (int i = 0; i < 2; i++) {
        try (Batch batch = store.batch()) {
          batch.put(key("a" + i), new byte[300 << 10]);
          store.writeBlocking(batch);
        }
      }

      assertThat(requested.get(30, TimeUnit.SECONDS)).isEqualTo(7);
      assertThat(directory).isDirectoryNotContaining("glob:**.sst");
      synced.complete(null);
      store.flush();
      assertThat(directory).isDirectoryContaining("glob:**.sst");
    }
  }

  @Test
  void bulkWriterThatOutlivesItsStoreLeavesNoData() throws IOException {
    RocksSettings settings = RocksSettings.of(parent.resolve("other"));
    RocksItemStore former = DiskStores.open(settings);
    try (BulkWriter bulk = former.bulkWriter()) {
      bulk.put(key("a"), key("1"));
      former.close();
      bulk.seal();
      assertThatThrownBy(bulk::commit).isInstanceOf(IOException.class);
      assertThat(settings.directory()).isDirectoryContaining("glob:**.bulk");

      try (RocksItemStore store = DiskStores.open(settings)) {
        assertThat(store.get(key("a"))).isNull();
        assertThat(settings.directory()).isDirectoryNotContaining("glob:**.bulk");
      }
    }
  }

  @Test
  void everyKindOfReadSeesTheWritesBesideIngestions() throws Exception {
    RocksSettings settings = RocksSettings.of(parent.resolve("other"));
    byte[] key = key("a");
    byte[] value;
    try (RocksItemStore store = DiskStores.open(settings);
        ExecutorService loader = Executors.newSingleThreadExecutor()) {
      Future<?> loaded =
          loader.submit(() -> {
            for (int file = 0; file < 30; file++) {
              try (BulkWriter bulk = store.bulkWriter()) {
                bulk.put(key("z" + file), key);
                bulk.seal();
                bulk.commit();
              }
            }
            return true;
          });
      int round = 0;
      do {
        value = key("value " + round);
        try (Batch batch = store.batch()) {
          batch.put(key, value);
          store.write(batch);
        }
        assertThat(store.get(key)).isEqualTo(value);
        if (store.lookup(key) instanceof Lookup.Found found) {
          assertThat(found.value()).isEqualTo(value);
        }
        if (round++ % 8 == 0) {
          byte[] end = key("b");
          try (Cursor cursor =
              round % 16 == 1 ? store.scan(key, end, false) : store.scanOnce(key, end)) {
            assertThat(cursor.next()).isTrue();
            assertThat(cursor.value()).isEqualTo(value);
          }
        }
      } while (!loaded.isDone());
      loaded.get();
      store.flush();
    }
    try (RocksItemStore store = DiskStores.open(settings)) {
      assertThat(store.get(key)).isEqualTo(value);
    }
  }

  @Test
  void bulkFileOfANewTableNeedsNoCompaction() throws IOException {
    try (RocksItemStore store = DiskStores.open(RocksSettings.of(parent.resolve("other")))) {
      // The first compaction only moves its file.
      for (int round = 0; round < 2; round++) {
        try (Batch batch = store.batch()) {
          batch.put(new byte[] {0, 1}, key("an old table"));
          batch.put(new byte[] {0x40, 0}, key("the ledger"));
          store.write(batch);
        }
        store.compact();
      }

      try (BulkWriter bulk = store.bulkWriter()) {
        bulk.put(new byte[] {0, 2}, key("a new table"));
        bulk.seal();
        bulk.commit();
      }

      assertThat(((RocksFiles) store.files()).tables())
          .extracting(TableFile::level)
          .containsOnly(6);
    }
  }

  @Test
  void rejectsDirectoryWithoutParent() {
    RocksSettings nowhere = RocksSettings.of(parent.resolve("missing/store"));
    assertThatThrownBy(() -> DiskStores.open(nowhere))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(nowhere.directory().toString());
  }

  @Test
  void itemOutsideTheCacheIsOnDiskUntilItIsRead() throws IOException {
    RocksSettings settings = RocksSettings.of(parent.resolve("other"));
    fill(settings);
    try (RocksItemStore store = DiskStores.open(settings)) {
      assertThat(store.lookup(key("key7"))).isEqualTo(Lookup.ON_DISK);
      assertThat(store.get(key("key7"))).hasSize(1000);
      assertThat(store.lookup(key("key7"))).isInstanceOf(Lookup.Found.class);
      assertThat(store.lookup(key("nothing"))).isEqualTo(Lookup.ABSENT);
      assertThat(store.gauges().cacheHits()).isEqualTo(2);
      assertThat(store.gauges().cacheMisses()).isEqualTo(1);
    }
  }

  @Test
  void memoryScanStopsAtCacheMiss() throws IOException {
    RocksSettings settings = RocksSettings.of(parent.resolve("other"));
    fill(settings);
    try (RocksItemStore store = DiskStores.open(settings)) {
      assertThat(countItems(store.scanMemory(key("a"), key("z"), false), true)).isZero();
      assertThat(countItems(store.scanMemory(key("a"), key("z"), true), true)).isZero();
      store.get(key("key0"));
      assertThat(countItems(store.scanMemory(key("a"), key("z"), false), true)).isBetween(1, 100);
      assertThat(countItems(store.scan(key("a"), key("z"), false), false)).isEqualTo(1000);
      assertThat(countItems(store.scanMemory(key("a"), key("z"), false), false)).isEqualTo(1000);
      assertThat(countItems(store.scanMemory(key("a"), key("z"), true), false)).isEqualTo(1000);
      assertThat(store.gauges().cacheHits()).isEqualTo(2);
      assertThat(store.gauges().cacheMisses()).isEqualTo(3);
    }
  }

  @Test
  @Timeout(60)
  void compactionEvictsTheBlocksOfTheFilesThatItDeletes() throws Exception {
    RocksSettings settings = RocksSettings.of(parent.resolve("other"));
    try (StoreMemory memory = StoreMemory.of(64 << 20);
        RocksItemStore store = RocksItemStore.open(settings, memory, _ -> {})) {
      for (int files = 1; files < RocksTuning.LEVEL0_COMPACTION_FILES; files++) {
        fill(store);
        countItems(store.scan(key("a"), key("z"), false), false);
      }
      long before = memory.blocks().getUsage();
      assertThat(before).isGreaterThan(7_000_000);

      fill(store);

      Await.until("the eviction", () -> memory.blocks().getUsage() <= before / 2);
    }
  }

  /// Counts the cursor's items and checks whether it was cut short.
  private static int countItems(Cursor cursor, boolean isCutShort) throws IOException {
    int items = 0;
    try (cursor) {
      while (cursor.next()) {
        items++;
      }
      assertThat(cursor.next()).isFalse();
      assertThat(cursor.isCutShort()).isEqualTo(isCutShort);
    }
    return items;
  }

  @Test
  void aMissNeverUncoversAnOlderCachedValue() throws IOException {
    RocksSettings settings = RocksSettings.of(parent.resolve("other"));
    fill(settings);
    try (RocksItemStore store = DiskStores.open(settings);
        Batch batch = store.batch()) {
      assertThat(store.get(key("key7"))).hasSize(1000);
      batch.put(key("key7"), key("newer"));
      store.write(batch);
      store.flush();
      for (int miss = 0; miss < 2; miss++) {
        assertThat(store.lookup(key("key7"))).isEqualTo(Lookup.ON_DISK);
      }
      assertThat(store.get(key("key7"))).isEqualTo(key("newer"));
      assertThat(((Lookup.Found) store.lookup(key("key7"))).value()).isEqualTo(key("newer"));
    }
  }

  @Test
  void damagedBlockIsReportedWithItsFile() throws IOException {
    RocksSettings settings = RocksSettings.of(parent.resolve("other"));
    fill(settings);
    Path file = onlyDataFile(settings.directory());
    try (RandomAccessFile damaged = new RandomAccessFile(file.toFile(), "rw")) {
      damaged.seek(100);
      int old = damaged.read();
      damaged.seek(100);
      damaged.write(old ^ 1);
    }
    List<IOException> failures = new ArrayList<>();
    try (StoreMemory memory = StoreMemory.of(1 << 20);
        RocksItemStore store = RocksItemStore.open(settings, memory, failures::add)) {
      assertThat(store.lookup(key("key0"))).isEqualTo(Lookup.ON_DISK);
      assertThat(failures).isEmpty();
      assertThatThrownBy(() -> store.get(key("key0"))).satisfies(e -> assertNamesFile(e, file));
      assertThat(failures).hasSize(1).first().isInstanceOf(CorruptStoreException.class);
      try (Cursor cursor = store.scan(key("a"), key("z"), false)) {
        assertThatThrownBy(cursor::next).satisfies(e -> assertNamesFile(e, file));
      }
    }
  }

  /// Simulates a disk failure by creating directories under the names of future SST files, which
  /// makes the flush fail.
  @Test
  void rejectsWritesAfterFailedFlushUntilReopened() throws IOException {
    RocksSettings settings = RocksSettings.of(parent.resolve("other"));
    fill(settings);
    List<IOException> failures = new ArrayList<>();
    List<Path> directories = new ArrayList<>();
    try (StoreMemory memory = StoreMemory.of(1 << 20);
        RocksItemStore store = RocksItemStore.open(settings, memory, failures::add)) {
      for (int file = 1; file < 100; file++) {
        Path name = settings.directory().resolve("%06d.sst".formatted(file));
        if (!Files.exists(name)) {
          directories.add(Files.createDirectory(name));
        }
      }
      put(store, "key0", "new");
      assertThatThrownBy(store::flush).isInstanceOf(StoppedStoreException.class);
      assertThatThrownBy(() -> put(store, "key1", "new"))
          .isInstanceOfSatisfying(
              StoppedStoreException.class, e -> assertThat(e.mayReopen()).isFalse());
      assertThat(failures).hasSize(2).allMatch(StoppedStoreException.class::isInstance);
      assertThat(store.get(key("key0"))).isEqualTo(key("new"));
      assertThat(store.get(key("key1"))).hasSize(1000);
    }
    for (Path directory : directories) {
      Files.deleteIfExists(directory);
    }
    try (RocksItemStore store = DiskStores.open(settings)) {
      assertThat(store.get(key("key0"))).hasSize(1000);
      put(store, "key0", "newer");
      store.flush();
      assertThat(store.get(key("key0"))).isEqualTo(key("newer"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "While open a file for appending: /d/000011.sst: Too many open files, true",
    "While appending to file: /d/000011.sst: Disk quota exceeded, true",
    "While appending to file: /d/000011.sst: File too large, true",
    "While fsync: /d/000011.sst: Input/output error, false",
    "While fsync: /d/Too many open files/000011.sst: Input/output error, false"
  })
  void mayReopenOnlyAfterResourceLimit(String message, boolean expected) {
    assertThat(new StoppedStoreException(message).mayReopen()).isEqualTo(expected);
  }

  private static void put(ItemStore store, String key, String value) throws IOException {
    try (Batch batch = store.batch()) {
      batch.put(key(key), key(value));
      store.write(batch);
    }
  }

  private static void assertNamesFile(Throwable failure, Path file) {
    assertThat(failure)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(file.getFileName().toString())
        .hasMessageContaining("offset")
        .hasMessageContaining("backup");
  }

  private static void fill(RocksSettings settings) throws IOException {
    try (RocksItemStore store = DiskStores.open(settings)) {
      fill(store);
    }
  }

  private static void fill(ItemStore store) throws IOException {
    Random random = new Random(1);
    try (Batch batch = store.batch()) {
      for (int i = 0; i < 1000; i++) {
        byte[] value = new byte[1000];
        random.nextBytes(value);
        batch.put(key("key" + i), value);
      }
      store.write(batch);
      store.flush();
    }
  }

  private static Path onlyDataFile(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow();
    }
  }

  /// An on-disk store that simulates a crash by closing, which drops unflushed writes.
  private static final class OnDisk implements StoreUnderTest {
    private final RocksSettings settings;
    private RocksItemStore store;

    OnDisk(RocksSettings settings) throws IOException {
      this.settings = settings;
      this.store = DiskStores.open(settings);
    }

    @Override
    public ItemStore store() {
      return store;
    }

    /// Writes faster than the store can flush, until a write is rejected.
    @Override
    public byte[] stall() throws IOException {
      try (Batch batch = store.batch()) {
        for (int i = 0; ; i++) {
          batch.clear();
          batch.put(key("stall" + i), new byte[(int) settings.memtableBytes()]);
          try {
            store.write(batch);
          } catch (StalledStoreException _) {
            assertThat(store.gauges().writeStalls()).isPositive();
            return key("stall" + i);
          }
        }
      }
    }

    @Override
    public void crash() throws IOException {
      store.close();
      store = DiskStores.open(settings);
    }

    @Override
    public void close() {
      store.close();
    }
  }
}

package dev.evenkeel.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests cursors of the on-disk store that meet many deleted entries and old versions.
class DeletedEntriesTest {
  private static final int KEYS = 1_000;

  private final NavigableSet<Integer> model = new TreeSet<>();
  private ItemStore store;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    store = DiskStores.open(directory);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void headOfAQueueThatNeverStopsStaysCheap(boolean descending) throws IOException {
    for (int i = 0; i < KEYS; i++) {
      int head = descending ? KEYS - 1 - i : i;
      put(head, head + 1);
      try (Cursor cursor = store.scanMemory(key(0), key(KEYS), descending)) {
        cursor.startSlice(4 * RocksCursor.STEP_ENTRIES_MAX);
        assertThat(rest(cursor)).containsExactly(head);
        assertThat(cursor.skippedTombstones()).isLessThan(RocksCursor.STEP_ENTRIES_MAX);
      }
      delete(head, head + 1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void runBetweenItemsIsReadOnlyOnce(boolean descending) throws IOException {
    put(0, KEYS);
    delete(1, KEYS - 1);
    assertThat(skippedByScan(descending)).isGreaterThan(KEYS - 3);
    assertThat(skippedByScan(descending)).isLessThan(2 * RocksCursor.STEP_ENTRIES_MAX);
  }

  private long skippedByScan(boolean descending) throws IOException {
    try (Cursor cursor = store.scan(key(0), key(KEYS), descending)) {
      cursor.startSlice(Integer.MAX_VALUE);
      assertThat(rest(cursor)).containsExactlyInAnyOrderElementsOf(model);
      return cursor.skippedTombstones();
    }
  }

  @Test
  void cursorsSeeTheirSnapshotsAmidAllKindsOfWrites() throws IOException {
    record Open(Cursor cursor, List<Integer> expected) {}
    Random random = new Random(1);
    List<Open> open = new ArrayList<>();
    for (int step = 0; step < 600 || !open.isEmpty(); step++) {
      if (step < 600) {
        change(random);
        int from = random.nextInt(KEYS);
        int to = from + random.nextInt(KEYS);
        boolean descending = random.nextBoolean();
        NavigableSet<Integer> keys = model.subSet(from, true, to, false);
        open.add(
            new Open(
                store.scan(key(from), key(to), descending),
                List.copyOf(descending ? keys.reversed() : keys)));
      }
      if (step >= 8) {
        Open next = open.remove(random.nextInt(open.size()));
        try (Cursor cursor = next.cursor) {
          List<Integer> found = new ArrayList<>();
          do {
            cursor.startSlice(1 + random.nextInt(300));
            found.addAll(rest(cursor));
          } while (cursor.isPaused());
          assertThat(found).as("step %d", step).isEqualTo(next.expected);
        }
      }
    }
  }

  private void change(Random random) throws IOException {
    int at = random.nextInt(KEYS);
    int dice = random.nextInt(100);
    if (dice < 50) {
      put(at, at + 1 + random.nextInt(3));
    } else if (dice < 60) {
      for (int versions = random.nextInt(100); versions > 0; versions--) {
        put(at, at + 3);
      }
    } else if (dice < 94) {
      delete(at, at + random.nextInt(200));
    } else if (dice < 99) {
      try (Batch batch = store.batch()) {
        batch.deleteRange(key(at), key(at + 30));
        store.write(batch);
        model.subSet(at, at + 30).clear();
      }
    } else {
      try (BulkWriter bulk = store.bulkWriter()) {
        for (int each : List.of(at, at + 100)) {
          bulk.put(key(each), key(each));
          model.add(each);
        }
        bulk.seal();
        bulk.commit();
      }
    }
  }

  @Test
  void concurrentScansAlwaysFindAnItemThatMovesAtomically() throws Exception {
    put(0, KEYS);
    delete(1, KEYS);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      Future<Boolean> mover =
          threads.submit(() -> {
            for (int i = 0; i < 20_000; i++) {
              try (Batch batch = store.batch()) {
                batch.delete(key(i * 370 % KEYS));
                batch.put(key((i + 1) * 370 % KEYS), key(i));
                store.writeBlocking(batch);
              }
            }
            return true;
          });
      for (boolean descending = false; !mover.isDone(); descending = !descending) {
        try (Cursor cursor = store.scan(key(0), key(KEYS), descending)) {
          assertThat(rest(cursor)).hasSize(1);
        }
      }
      assertThat(mover.get()).isTrue();
    }
  }

  private void put(int from, int to) throws IOException {
    try (Batch batch = store.batch()) {
      for (int i = from; i < to; i++) {
        batch.put(key(i), key(i));
        model.add(i);
      }
      store.writeBlocking(batch);
    }
  }

  private void delete(int from, int to) throws IOException {
    try (Batch batch = store.batch()) {
      for (int i = from; i < to; i++) {
        batch.delete(key(i));
        model.remove(i);
      }
      store.writeBlocking(batch);
    }
  }

  private static List<Integer> rest(Cursor cursor) throws IOException {
    List<Integer> keys = new ArrayList<>();
    while (cursor.next()) {
      keys.add(ByteBuffer.wrap(cursor.key()).getInt());
    }
    return keys;
  }

  static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }
}

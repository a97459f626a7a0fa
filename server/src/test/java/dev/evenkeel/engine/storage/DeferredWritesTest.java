package dev.evenkeel.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDB;

class DeferredWritesTest {
  private static final byte[] KEY = {5};

  private final Map<byte[], Lookup> written = new TreeMap<>(Arrays::compareUnsigned);
  private boolean isFull;
  private final DeferredWrites deferred =
      new DeferredWrites(batch -> {
        if (isFull) {
          throw new IOException("the disk is full");
        }
        batch.copyTo(written);
      });

  @BeforeAll
  static void loadRocksDb() {
    RocksDB.loadLibrary();
  }

  private boolean offer(Consumer<Batch> changes) {
    try (RocksBatch batch = new RocksBatch()) {
      changes.accept(batch);
      return deferred.offer(batch);
    }
  }

  private static RocksCursor.ScanRange range(int from, int to) {
    return new RocksCursor.ScanRange(new byte[] {(byte) from}, new byte[] {(byte) to}, false);
  }

  @Test
  void writesDuringAnIngestionAreVisibleAtOnceAndStoredAfterIt() throws IOException {
    deferred.during(() -> {
      assertThat(offer(batch -> batch.put(KEY, KEY))).isTrue();
      assertThat(deferred.lookup(KEY)).isInstanceOf(Lookup.Found.class);
      assertThat(offer(batch -> batch.delete(KEY))).isTrue();
      assertThat(deferred.lookup(KEY)).isEqualTo(Lookup.ABSENT);
      assertThat(deferred.affects(range(5, 6), false)).isTrue();
      assertThat(deferred.affects(range(1, 5), false)).isFalse();
      assertThat(deferred.affects(range(1, 5), true)).isTrue();
      assertThat(written).isEmpty();
    });

    assertThat(written.values()).containsExactly(Lookup.ABSENT);
    assertThat(deferred.lookup(KEY)).isNull();
    assertThat(offer(batch -> batch.delete(KEY))).isFalse();
  }

  @Test
  void rangeDeletionsAndWritesBeyondTheLimitAreNotDeferred() throws IOException {
    deferred.during(() -> {
      assertThat(offer(batch -> batch.deleteRange(KEY, new byte[] {6}))).isFalse();
      assertThat(offer(batch -> batch.put(KEY, new byte[(int) DeferredWrites.BYTES_MAX]))).isTrue();
      assertThat(offer(batch -> batch.delete(KEY))).isFalse();
    });
  }

  @Test
  void changesThatTheStoreRejectsAreKeptUntilItAcceptsThem() throws IOException {
    deferred.during(() -> {
      assertThat(offer(batch -> batch.delete(KEY))).isTrue();
      isFull = true;
    });

    assertThat(deferred.lookup(KEY)).isEqualTo(Lookup.ABSENT);
    assertThatThrownBy(deferred::drain).hasMessage("the disk is full");
    isFull = false;
    deferred.drain();
    assertThat(written.values()).containsExactly(Lookup.ABSENT);
  }
}

package dev.evenkeel.engine.storage;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a pass over a store of several files while writes continue. `-Dreclaim.megabytes` sets the
/// size.
@Tag("extended")
class ReclaimingTest {
  private static final int VALUE_BYTES = 10_000;
  private static final int KEYS = Integer.getInteger("reclaim.megabytes", 400) * 100;

  private final SplittableRandom random = new SplittableRandom(1);

  @TempDir private Path directory;

  @Test
  void passBesideWritesRewritesTheStoreOnceAndFreesItsSpace() throws Exception {
    try (StoreMemory memory = StoreMemory.of(128 << 20);
        ItemStore store = RocksItemStore.open(RocksSettings.of(directory), memory, _ -> {})) {
      for (int key = 0; key < KEYS; key++) {
        put(store, key);
      }
      store.compact();
      long size = store.gauges().fileBytes();
      try (Batch batch = store.batch()) {
        IntStream.range(0, KEYS / 6).forEach(each -> batch.delete(key(6 * each)));
        store.writeBlocking(batch);
      }

      Set<String> old = files().keySet();
      Map<String, Long> written = new HashMap<>();
      long peak = 0;
      FutureTask<Boolean> pass =
          new FutureTask<>(() -> {
            store.compact();
            return true;
          });
      Thread.ofPlatform().start(pass);
      do {
        put(store, 6 * random.nextInt(KEYS / 6) + 1);
        Thread.sleep(Duration.ofMillis(5));
        Map<String, Long> files = files();
        files.forEach((name, bytes) -> written.merge(name, bytes, Math::max));
        peak = Math.max(peak, sum(files));
      } while (!pass.isDone());
      pass.get();
      written.keySet().removeAll(old);
      System.out.printf(
          "%,d bytes; written %.2f ×; peak %.2f ×%n",
          size, 1.0 * sum(written) / size, 1.0 * peak / size);

      assertThat(sum(written)).isLessThan(size * 3 / 2);
      assertThat(store.gauges().fileBytes()).isLessThan(size * 9 / 10);
      assertThat(peak - size)
          .as("the space needed, which the disk reserve provides")
          .isLessThan(Math.min(size, 2L << 30));
    }
  }

  private void put(ItemStore store, int key) throws IOException {
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    try (Batch batch = store.batch()) {
      batch.put(key(key), value);
      store.writeBlocking(batch);
    }
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  private Map<String, Long> files() {
    return Stream.of(
            requireNonNull(directory.toFile().listFiles((_, name) -> name.contains(".sst"))))
        .collect(Collectors.toMap(File::getName, File::length));
  }

  private static long sum(Map<String, Long> files) {
    return files.values().stream().mapToLong(Long::longValue).sum();
  }
}

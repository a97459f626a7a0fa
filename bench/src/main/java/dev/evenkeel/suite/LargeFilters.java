package dev.evenkeel.suite;

import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// Compares reads from a store whose filters fit into a strict memory budget with reads from one
/// that has ten times the keys. It uses the store alone and a small budget, because a server would
/// need 40 million items.
final class LargeFilters {
  private static final long MEMORY_BYTES = 4 << 20;
  private static final long FEW_KEYS = 500_000;
  private static final int VALUE_BYTES = 100;
  private static final int BATCH_KEYS = 1_000;
  private static final double COST_MAX = 1.5;

  private LargeFilters() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    try (StoreMemory fewMemory = StoreMemory.strict(MEMORY_BYTES);
        StoreMemory manyMemory = StoreMemory.strict(MEMORY_BYTES);
        ItemStore few = filled(plan, FEW_KEYS, fewMemory);
        ItemStore many = filled(plan, 10 * FEW_KEYS, manyMemory)) {
      Rounds rounds =
          Rounds.of(
              plan.withWarmup(plan.round()).withRounds(Plan.PAIRS, Duration.ofMillis(300)),
              length -> read(few, FEW_KEYS, length),
              length -> read(many, 10 * FEW_KEYS, length));
      return List.of(
          rounds.cpuFigure(
              "CPU per store read with ten times the keys and the same memory",
              COST_MAX,
              "few",
              "many"));
    }
  }

  /// Fills the store with more memory, which is quicker, and opens it again.
  private static ItemStore filled(Plan plan, long keys, StoreMemory memory) throws IOException {
    RocksSettings settings = RocksSettings.of(plan.work().resolve("data/filters-" + keys));
    try (StoreMemory ample = StoreMemory.strict(256 << 20);
        ItemStore store = RocksItemStore.open(settings, ample, _ -> {});
        Batch batch = store.batch()) {
      byte[] value = new byte[VALUE_BYTES];
      for (long i = 0; i < keys; i++) {
        ThreadLocalRandom.current().nextBytes(value);
        batch.put(key(i), value);
        if ((i + 1) % BATCH_KEYS == 0) {
          store.writeBlocking(batch);
          batch.clear();
        }
      }
      store.compact();
    }
    return RocksItemStore.open(settings, memory, _ -> {});
  }

  private static Rounds.Cost read(ItemStore store, long keys, Duration length) throws IOException {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long cpuBefore = threads.getCurrentThreadCpuTime();
    long end = System.nanoTime() + length.toNanos();
    long reads = 0;
    do {
      if (store.get(key(ThreadLocalRandom.current().nextLong(keys))) == null) {
        throw new IOException("a key is missing");
      }
      reads++;
    } while (System.nanoTime() - end < 0);
    long cpu = threads.getCurrentThreadCpuTime() - cpuBefore;
    return new Rounds.Cost(cpu / 1e3 / reads, reads * 1e9 / length.toNanos());
  }

  /// Spreads the keys, as the hash of a partition key does.
  private static byte[] key(long number) {
    return ByteBuffer.allocate(16).putLong(number * 0x9E37_79B9_7F4A_7C15L).putLong(number).array();
  }
}

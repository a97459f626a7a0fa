package dev.evenkeel.simulation;

import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.CacheMissCursor;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.storage.PrecedingLog;
import dev.evenkeel.engine.storage.StoreGauges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The ordered store of a simulated node. A crash rolls it back as far as its last flush. It can
/// also simulate cache misses, read errors and rejected writes.
public final class SimulatedStore implements ItemStore {
  private MemoryItemStore store = MemoryItemStore.forSimulation();
  private final RandomGenerator random;
  private double coldProbability;
  private double readFailureProbability;
  private double writeFailureProbability;
  private long transientBytes;
  private boolean failsFlushes;
  private int failures;
  private BiConsumer<byte[], byte[]> observer = (_, _) -> {};

  private @Nullable PrecedingLog log;

  /// The log's position at each batch since the last complete flush, and how many of those batches
  /// a later flush has saved.
  private final List<Long> positions = new ArrayList<>();

  private int saved;

  SimulatedStore(RandomGenerator random) {
    this.random = random;
  }

  /// Sets the observer of every key and value that is put into a batch.
  public void whenPut(BiConsumer<byte[], byte[]> next) {
    observer = next;
  }

  /// Sets the probability that a lookup must go to disk.
  public void cold(double probability) {
    coldProbability = probability;
  }

  /// Sets the probability that a disk read fails.
  public void readFailures(double probability) {
    readFailureProbability = probability;
  }

  /// Sets whether all writes and flushes fail because the disk is full.
  public void full(boolean now) {
    writeFailures(now ? 1 : 0);
  }

  /// Sets the probability that a write or flush fails because the disk is full.
  public void writeFailures(double probability) {
    writeFailureProbability = probability;
  }

  /// Makes flushes fail until the store is healed, while writes still succeed.
  public void failFlushes() {
    failsFlushes = true;
  }

  /// Sets how writes are handled. [MemoryItemStore.Writes#STOPPED] lasts until the next restart.
  public void writes(MemoryItemStore.Writes next) {
    if (next == MemoryItemStore.Writes.STOPPED) {
      failures++;
    }
    store.writes(next);
  }

  void heal() {
    writes(MemoryItemStore.Writes.TAKEN);
    coldProbability = 0;
    readFailureProbability = 0;
    writeFailureProbability = 0;
    failsFlushes = false;
  }

  /// Returns the number of failed calls so far.
  int failures() {
    return failures;
  }

  /// Erases all data.
  void wipe() {
    store = MemoryItemStore.forSimulation();
    forgetBatches();
    log = null;
  }

  /// Returns all keys and values.
  List<Map.Entry<byte[], byte[]>> copy() {
    byte[] end = new byte[2 * Long.BYTES];
    Arrays.fill(end, (byte) -1);
    List<Map.Entry<byte[], byte[]>> pairs = new ArrayList<>();
    try (Cursor cursor = store.scan(new byte[0], end, false)) {
      while (cursor.next()) {
        pairs.add(Map.entry(cursor.key(), cursor.value()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return pairs;
  }

  /// Replaces all data with a [#copy].
  void putBack(List<Map.Entry<byte[], byte[]>> pairs) {
    wipe();
    try (Batch batch = store.batch()) {
      for (Map.Entry<byte[], byte[]> pair : pairs) {
        batch.put(pair.getKey(), pair.getValue());
      }
      store.write(batch);
      store.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Loses some or all unflushed batches. A real store flushes automatically when its memory fills,
  /// so it can be ahead of the last explicit flush, but not of the log.
  void crash() {
    store.crash(random.nextBoolean() ? saved : random.nextInt(saved, flushable() + 1));
    forgetBatches();
    log = null;
  }

  private int flushable() {
    long durable = log == null ? Long.MAX_VALUE : log.durable();
    return (int) positions.stream().takeWhile(each -> each <= durable).count();
  }

  private void forgetBatches() {
    positions.clear();
    saved = 0;
  }

  @Override
  public void follow(PrecedingLog next) {
    positions.replaceAll(_ -> 0L);
    log = next;
  }

  @Override
  public byte @Nullable [] get(byte[] key) throws IOException {
    failSometimes();
    return store.get(key);
  }

  @Override
  public Lookup lookup(byte[] key) {
    return random.nextDouble() < coldProbability ? Lookup.ON_DISK : store.lookup(key);
  }

  @Override
  public Batch batch() {
    return new ObservedBatch(store.batch(), observer);
  }

  @Override
  public void write(Batch batch) throws IOException {
    failWhenFull();
    store.write(((ObservedBatch) batch).batch());
    positions.add(log == null ? 0 : log.appended());
  }

  @Override
  public void writeBlocking(Batch batch) throws IOException {
    failWhenFull();
    store.writeBlocking(((ObservedBatch) batch).batch());
    positions.add(log == null ? 0 : log.appended());
  }

  @Override
  public Cursor scan(byte[] from, byte[] to, boolean descending) throws IOException {
    failSometimes();
    return store.scan(from, to, descending);
  }

  @Override
  public Cursor scanMemory(byte[] from, byte[] to, boolean descending) {
    return random.nextDouble() < coldProbability
        ? new CacheMissCursor()
        : store.scanMemory(from, to, descending);
  }

  @Override
  public void flush() throws IOException {
    failWhenFull();
    if (failsFlushes) {
      failures++;
      throw new IOException("the store cannot be flushed: No space left on device");
    }
    // This call cannot wait for the log, so it leaves out the batches that would have to.
    if (flushable() < positions.size()) {
      // A stopped store rejects this write as it would the flush.
      store.writeBlocking(store.batch());
      positions.add(positions.getLast());
      saved = flushable();
      return;
    }
    store.flush();
    forgetBatches();
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    return store.approximateBytes(from, to);
  }

  /// Reports that a compaction takes this much space. The caller fills the disk accordingly.
  public void compacting(long bytes) {
    transientBytes = bytes;
  }

  @Override
  public long transientBytes() {
    return transientBytes;
  }

  @Override
  public StoreGauges gauges() {
    return store.gauges();
  }

  @Override
  public boolean retire() {
    return store.retire();
  }

  @Override
  public void close() {
    store.close();
  }

  private void failSometimes() throws IOException {
    if (readFailureProbability > 0 && random.nextDouble() < readFailureProbability) {
      failures++;
      throw new IOException("the store cannot be read: Input/output error");
    }
  }

  private void failWhenFull() throws IOException {
    if (writeFailureProbability > 0 && random.nextDouble() < writeFailureProbability) {
      failures++;
      throw new IOException("the store takes no writes: No space left on device");
    }
  }
}

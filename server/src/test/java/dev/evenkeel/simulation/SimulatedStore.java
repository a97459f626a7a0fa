package dev.evenkeel.simulation;

import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.Lookup;
import dev.evenkeel.storage.MemoryItemStore;
import dev.evenkeel.storage.NoCursor;
import dev.evenkeel.storage.StoreGauges;
import java.io.IOException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The ordered store of a simulated node. A crash rolls it back as far as its last flush. It can
/// also simulate cache misses, read errors and rejected writes.
public final class SimulatedStore implements ItemStore {
  private MemoryItemStore store = MemoryItemStore.forSimulation();
  private final RandomGenerator random;
  private double coldChance;
  private double readFailureChance;
  private double refusalChance;
  private int failures;

  SimulatedStore(RandomGenerator random) {
    this.random = random;
  }

  /// Sets the probability that a lookup must go to disk.
  public void cold(double chance) {
    coldChance = chance;
  }

  /// Sets the probability that a disk read fails.
  public void readFailures(double chance) {
    readFailureChance = chance;
  }

  /// Sets whether all writes and flushes fail because the disk is full.
  public void full(boolean now) {
    refuses(now ? 1 : 0);
  }

  /// Sets the probability that a write or flush fails because the disk is full.
  public void refuses(double chance) {
    refusalChance = chance;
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
    coldChance = 0;
    readFailureChance = 0;
    refusalChance = 0;
  }

  /// Returns the number of failed calls so far.
  int failures() {
    return failures;
  }

  /// Erases all data.
  void wipe() {
    store = MemoryItemStore.forSimulation();
  }

  /// Loses some or all unflushed batches. A real store flushes automatically when its memory fills,
  /// so it can be ahead of the last explicit flush.
  void crash() {
    store.crash(random.nextBoolean() ? 0 : random.nextInt(store.unflushedBatches() + 1));
  }

  @Override
  public byte @Nullable [] get(byte[] key) throws IOException {
    failSometimes();
    return store.get(key);
  }

  @Override
  public Lookup lookup(byte[] key) {
    return random.nextDouble() < coldChance ? Lookup.ON_DISK : store.lookup(key);
  }

  @Override
  public Batch batch() {
    return store.batch();
  }

  @Override
  public void write(Batch batch) throws IOException {
    refuseWhenFull();
    store.write(batch);
  }

  @Override
  public void writeInTime(Batch batch) throws IOException {
    refuseWhenFull();
    store.writeInTime(batch);
  }

  @Override
  public Cursor scan(byte[] from, byte[] to, boolean descending) throws IOException {
    failSometimes();
    return store.scan(from, to, descending);
  }

  @Override
  public Cursor scanMemory(byte[] from, byte[] to, boolean descending) {
    return random.nextDouble() < coldChance
        ? new NoCursor()
        : store.scanMemory(from, to, descending);
  }

  @Override
  public void flush() throws IOException {
    refuseWhenFull();
    store.flush();
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    return store.approximateBytes(from, to);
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
    if (readFailureChance > 0 && random.nextDouble() < readFailureChance) {
      failures++;
      throw new IOException("the store cannot be read: Input/output error");
    }
  }

  private void refuseWhenFull() throws IOException {
    if (refusalChance > 0 && random.nextDouble() < refusalChance) {
      failures++;
      throw new IOException("the store takes no writes: No space left on device");
    }
  }
}

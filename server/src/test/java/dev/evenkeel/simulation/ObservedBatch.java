package dev.evenkeel.simulation;

import dev.evenkeel.engine.storage.Batch;
import java.util.function.BiConsumer;

/// A batch that reports every pair that is put into it.
record ObservedBatch(Batch batch, BiConsumer<byte[], byte[]> observer) implements Batch {
  @Override
  public void put(byte[] key, byte[] value) {
    observer.accept(key, value);
    batch.put(key, value);
  }

  @Override
  public void delete(byte[] key) {
    batch.delete(key);
  }

  @Override
  public void deleteRange(byte[] from, byte[] to) {
    batch.deleteRange(from, to);
  }

  @Override
  public int changes() {
    return batch.changes();
  }

  @Override
  public void clear() {
    batch.clear();
  }

  @Override
  public void close() {
    batch.close();
  }
}

package dev.evenkeel.engine.storage;

import java.io.IOException;

/// A bulk writer for stores without files, backed by an ordinary batch.
record BatchBulk(ItemStore store, Batch batch) implements BulkWriter {
  @Override
  public void put(byte[] key, byte[] value) {
    batch.put(key, value);
  }

  @Override
  public void seal() {}

  @Override
  public void commit() throws IOException {
    store.write(batch);
  }

  @Override
  public void close() {
    batch.close();
  }
}

package dev.evenkeel.engine.storage;

/// An empty memory-only cursor that always reports being cut short. Used when the store is closed
/// or has no cached data for the range.
public final class CacheMissCursor implements Cursor {
  @Override
  public boolean next() {
    return false;
  }

  @Override
  public void rewind() {}

  @Override
  public byte[] key() {
    throw new IllegalStateException("the cursor is not positioned at an item");
  }

  @Override
  public byte[] value() {
    return key();
  }

  @Override
  public boolean isCutShort() {
    return true;
  }

  @Override
  public void close() {}

  @Override
  public Lookup lookup(byte[] key) {
    return Lookup.ON_DISK;
  }
}

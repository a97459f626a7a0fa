package dev.evenkeel.engine.storage;

/// A set of changes that a store applies atomically. If a key is changed twice, the later change
/// wins. Not thread-safe, and valid only for the store that created it.
public interface Batch extends AutoCloseable {
  void put(byte[] key, byte[] value);

  void delete(byte[] key);

  /// Deletes every key in `[from, to)`. In the on-disk store, the cost does not depend on the
  /// number of keys, but reads of the range are slightly slower until it is compacted.
  void deleteRange(byte[] from, byte[] to);

  /// Returns the number of changes since creation or [#clear]. A range deletion counts as one.
  int changes();

  /// Discards all changes so that the batch can be reused.
  void clear();

  @Override
  void close();
}

package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a partition's change records in log order. All reads block on disk I/O.
public final class ChangeRecords {
  private ChangeRecords() {}

  /// Returns the position up to which records have been trimmed.
  public static ChangePosition trimmed(ItemStore store, long group) throws IOException {
    byte[] stored = store.get(StoredKeys.trimPosition(group));
    return stored == null ? ChangePosition.START : position(stored);
  }

  static byte[] encode(ChangePosition position) {
    return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
        .putLong(position.slot())
        .putInt(position.number())
        .array();
  }

  /// Returns the position of the latest applied record, or the start position if there is none.
  /// Blocks on disk I/O.
  public static ChangePosition newest(ItemStore store, long group) throws IOException {
    StoredKeys.Range all = StoredKeys.all(group, StoredKeys.Kind.CHANGE_RECORD);
    try (Cursor cursor = store.scan(all.from(), all.to(), true)) {
      return cursor.next() ? position(cursor.key()) : ChangePosition.START;
    }
  }

  /// Returns the position of the last record committed at or before `micros` (epoch microseconds),
  /// among the `recordsMax` records after `position`. Returns `position` if there is none. Blocks
  /// on disk I/O.
  public static ChangePosition newestUntil(
      ItemStore store, long group, ChangePosition position, long micros, int recordsMax)
      throws IOException {
    byte[] from = StoredKeys.successor(key(group, position));
    byte[] to = StoredKeys.all(group, StoredKeys.Kind.CHANGE_RECORD).to();
    ChangePosition newest = position;
    try (Cursor cursor = store.scan(from, to, false)) {
      for (int left = recordsMax; left > 0 && cursor.next(); left--) {
        if (ChangeRecord.commitMicros(cursor.value()) > micros) {
          break;
        }
        newest = position(cursor.key());
      }
    }
    return newest;
  }

  /// Like [#newestUntil], for any number of records. Commit times rise with the slots, so this is a
  /// binary search. Blocks on disk I/O.
  public static ChangePosition searchUntil(
      ItemStore store, long group, ChangePosition position, long micros) throws IOException {
    ChangePosition found = newestUntil(store, group, position, micros, 1);
    if (found.equals(position)) {
      return position;
    }
    long high = newest(store, group).slot();
    while (found.slot() < high) {
      ChangePosition middle = ChangePosition.endOf(found.slot() + (high - found.slot()) / 2);
      ChangePosition next = newestUntil(store, group, middle, micros, 1);
      if (next.equals(middle)) {
        high = middle.slot();
      } else {
        found = next;
      }
    }
    // The remaining records of that slot have the same time.
    return newestUntil(store, group, found, micros, Integer.MAX_VALUE);
  }

  /// Returns the applied records after a position, oldest first. Returns at least one record if any
  /// exists.
  ///
  /// @param bytesMax the size limit, which only the first record may exceed
  public static List<ChangeRecord> after(
      ItemStore store, long group, ChangePosition position, int recordsMax, long bytesMax)
      throws IOException {
    List<ChangeRecord> records = new ArrayList<>();
    StoredKeys.Range all = StoredKeys.all(group, StoredKeys.Kind.CHANGE_RECORD);
    byte[] from = StoredKeys.successor(key(group, position));
    long bytes = 0;
    try (Cursor cursor = store.scan(from, all.to(), false)) {
      while (records.size() < recordsMax && cursor.next()) {
        ChangeRecord change = ChangeRecord.decode(position(cursor.key()), cursor.value());
        bytes += change.encodedBytes();
        if (bytes > bytesMax && !records.isEmpty()) {
          break;
        }
        records.add(change);
      }
    }
    return records;
  }

  static byte[] key(long group, ChangePosition position) {
    return StoredKeys.changeRecord(group, position.slot(), position.number());
  }

  /// Returns the key range of the remaining records up to and including the position. Overlapping
  /// range deletions would cost the store quadratic time.
  ///
  /// @param trimmed the stored position of the previous trim, if any
  static StoredKeys.Range upTo(long group, byte @Nullable [] trimmed, ChangePosition position) {
    byte[] from =
        trimmed == null
            ? StoredKeys.all(group, StoredKeys.Kind.CHANGE_RECORD).from()
            : StoredKeys.successor(key(group, position(trimmed)));
    return new StoredKeys.Range(from, StoredKeys.successor(key(group, position)));
  }

  /// Decodes the position from the last bytes of a record's key or of a stored position.
  static ChangePosition position(byte[] key) {
    ByteBuffer end = ByteBuffer.wrap(key);
    end.position(key.length - Long.BYTES - Integer.BYTES);
    return new ChangePosition(end.getLong(), end.getInt());
  }
}

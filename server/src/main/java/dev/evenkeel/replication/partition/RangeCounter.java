package dev.evenkeel.replication.partition;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Counts the items and local index entries in a key range while the partition keeps changing. It
/// scans a snapshot of the store and adds the effect of each later command.
///
/// [#step] may run on any thread, but not concurrently. All other methods run on the replica's
/// serial executor.
public final class RangeCounter implements AutoCloseable {
  private static final int INDEX_NUMBER_AT = Long.BYTES + 1;

  /// Visiting an entry costs about as much as reading this many bytes.
  private static final long ENTRY_BYTES = 256;

  private final Partition subrange;

  /// The unfinished cursors over the stored data, one per key kind.
  private final Deque<Cursor> cursors = new ArrayDeque<>();

  private PartitionStats stored = PartitionStats.NONE;
  private PartitionStats changed = PartitionStats.NONE;
  private @Nullable IOException trackingFailure;

  /// Looks up a key's value before a change.
  @FunctionalInterface
  private interface Before {
    byte @Nullable [] value(byte[] key) throws IOException;
  }

  /// Starts counting from the applied state plus the entries in flight.
  RangeCounter(Partition subrange, ItemStore store, SpeculativeState newest) throws IOException {
    this.subrange = subrange;
    Map<Bytes, byte @Nullable []> overlay = new HashMap<>();
    for (Proposal proposal : newest.inSlotOrder()) {
      for (Command.Mutation mutation : proposal.command.mutations()) {
        count(
            mutation,
            key ->
                overlay.containsKey(new Bytes(key)) ? overlay.get(new Bytes(key)) : store.get(key));
        if (mutation instanceof Command.Mutation.Put(var key, var value)) {
          overlay.put(new Bytes(key), value);
        } else if (mutation instanceof Command.Mutation.Delete(var key)) {
          overlay.put(new Bytes(key), null);
        }
      }
    }
    // Open the cursors last because they must be closed, including when a later one fails to open.
    try {
      for (StoredKeys.Range range : PartitionKeys.ofItems(subrange)) {
        if (isOfItem(range.from())) {
          cursors.add(store.scanOnce(range.from(), range.to()));
        }
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /// Counts a command that is not yet part of the speculative state. The command is already in the
  /// log, so a read error fails the count and not the command.
  void track(Command command, SpeculativeState newest) {
    try {
      for (Command.Mutation mutation : command.mutations()) {
        count(mutation, key -> newest.value(key).value());
      }
    } catch (IOException e) {
      trackingFailure = e;
    }
  }

  private void count(Command.Mutation mutation, Before before) throws IOException {
    switch (mutation) {
      case Command.Mutation.Put(var key, var value) -> change(key, value, before);
      case Command.Mutation.Delete(var key) -> change(key, null, before);
      // Items are range-deleted only in deleted tables, which are never split.
      case Command.Mutation.DeleteRange _,
          Command.Mutation.RecordChange _,
          Command.Mutation.Stamp _,
          Command.Mutation.Digest _ -> {}
    }
  }

  private void change(byte[] key, byte @Nullable [] after, Before before) throws IOException {
    if (isCounted(key)) {
      changed = plus(changed, key, before.value(key), -1);
      changed = plus(changed, key, after, 1);
    }
  }

  private boolean isCounted(byte[] key) {
    return isOfItem(key) && PartitionKeys.isIn(subrange, key);
  }

  private static boolean isOfItem(byte[] key) {
    return StoredKeys.isOf(StoredKeys.Kind.ITEM, key)
        || StoredKeys.isOf(StoredKeys.Kind.LOCAL_INDEX_ENTRY, key);
  }

  private static PartitionStats plus(
      PartitionStats sum, byte[] key, byte @Nullable [] value, int sign) {
    boolean isItem = StoredKeys.isOf(StoredKeys.Kind.ITEM, key);
    return value == null
        ? sum
        : sum.plus(
            isItem ? 0 : key[INDEX_NUMBER_AT], sign, (long) sign * BinaryItem.wrap(value).size());
  }

  /// Scans some more of the stored data. Blocks on disk I/O.
  ///
  /// @return whether any data remains to be scanned
  public boolean step(int bytesMax) throws IOException {
    long bytes = 0;
    while (bytes < bytesMax && !cursors.isEmpty()) {
      Cursor cursor = cursors.getFirst();
      if (cursor.next()) {
        byte[] value = cursor.value();
        stored = plus(stored, cursor.key(), value, 1);
        bytes += ENTRY_BYTES + value.length;
      } else {
        cursors.removeFirst().close();
      }
    }
    return !cursors.isEmpty();
  }

  /// Returns the totals once all tracked commands are applied. Valid only after [#step] has
  /// finished the scan.
  ///
  /// @throws IOException if a command could not be counted
  public PartitionStats total() throws IOException {
    if (trackingFailure != null) {
      throw trackingFailure;
    }
    return stored.plus(changed);
  }

  @Override
  public void close() {
    cursors.forEach(Cursor::close);
    cursors.clear();
  }
}

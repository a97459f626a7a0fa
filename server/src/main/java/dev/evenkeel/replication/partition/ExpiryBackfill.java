package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates expiry entries for the items that a partition held when TTL was enabled.
///
/// Later writes create their own entries. The existing items are scanned in key order. Each step
/// creates entries for some of them, based on their latest state, and stores the scan cursor in the
/// same command. The backfill therefore resumes after a crash or a leader change, and repeating a
/// step is harmless.
public final class ExpiryBackfill {
  private ExpiryBackfill() {}

  /// Adds the mutations for a change of the TTL attribute: deletes all expiry entries and restarts
  /// or stops the backfill.
  ///
  /// @param expires whether TTL is enabled after the change
  static void begin(Partition partition, boolean expires, List<Command.Mutation> mutations) {
    long group = partition.group();
    StoredKeys.Range former = StoredKeys.all(group, StoredKeys.Kind.EXPIRY_ENTRY);
    mutations.add(new Command.Mutation.DeleteRange(former.from(), former.to()));
    byte[] key = StoredKeys.expiryBackfill(group);
    mutations.add(
        expires
            ? new Command.Mutation.Put(key, PartitionKeys.items(partition).from())
            : new Command.Mutation.Delete(key));
  }

  /// Returns the next backfill step, or null if no backfill is running. Blocks on disk I/O.
  ///
  /// @param attribute the partition's TTL attribute
  public static Request.@Nullable BackfillExpiry next(
      ItemStore store, Partition partition, String attribute, int itemsMax) throws IOException {
    long group = partition.group();
    byte[] from = store.get(StoredKeys.expiryBackfill(group));
    if (from == null) {
      return null;
    }
    List<byte[]> items = new ArrayList<>();
    byte[] next = new byte[0];
    byte[] to = PartitionKeys.items(partition).to();
    try (Cursor cursor = store.scan(from, to, false)) {
      for (int seen = 0; seen < itemsMax && cursor.next(); seen++) {
        next = StoredKeys.successor(cursor.key());
        if (ItemExpiry.second(BinaryItem.wrap(cursor.value()), attribute) != ItemExpiry.NEVER) {
          items.add(cursor.key());
        }
      }
    }
    return new Request.BackfillExpiry(group, attribute, items, next);
  }

  /// Returns the mutations for one step.
  static List<Command.Mutation> step(Request.BackfillExpiry request, SpeculativeState newest)
      throws IOException {
    List<Command.Mutation> mutations = new ArrayList<>();
    for (byte[] item : request.items()) {
      long second = ItemExpiry.second(newest.value(item).item(), request.attribute());
      if (second != ItemExpiry.NEVER) {
        mutations.add(ItemExpiry.entry(request.group(), second, item));
      }
    }
    byte[] key = StoredKeys.expiryBackfill(request.group());
    mutations.add(
        request.next().length == 0
            ? new Command.Mutation.Delete(key)
            : new Command.Mutation.Put(key, request.next()));
    return mutations;
  }
}

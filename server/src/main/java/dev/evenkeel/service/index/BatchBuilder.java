package dev.evenkeel.service.index;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalIndexEntry;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Partition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Builds the batch that advances an index partition from one position to the next. Performs no
/// I/O. See the package documentation for the correctness argument.
final class BatchBuilder {
  private final GlobalIndex index;

  /// The target index partition. Entries that belong to other partitions are omitted.
  private final Partition indexPartition;

  /// The source table partition.
  private final Partition base;

  private final IndexPosition from;

  /// The batch's changes, keeping only the latest for each key.
  private final Map<Bytes, IndexBatch.Change> changes = new LinkedHashMap<>();

  private ChangePosition upTo;
  private IndexBatch.Size size = IndexBatch.Size.NONE;

  /// The items that this batch backfills, by stored key, as of `upTo`.
  private final Map<Bytes, BinaryItem> backfillItems = new LinkedHashMap<>();

  private Bytes backfilledTo;

  BatchBuilder(GlobalIndex index, Partition indexPartition, Partition base, IndexPosition from) {
    this.index = index;
    this.indexPartition = indexPartition;
    this.base = base;
    this.from = from;
    this.upTo = from.upTo();
    this.backfilledTo = from.filled();
  }

  /// Adds a backfill page. Call this before adding change records, which must include every change
  /// from the index's position up to a time after the page was read.
  ///
  /// @param items the table items that follow the backfilled range, in stored key order
  /// @param end the new end of the backfilled range
  void backfill(List<BinaryItem> items, Bytes end) {
    items.forEach(item -> backfillItems.put(storedKey(index, base, item), item));
    backfilledTo = end;
  }

  /// Applies the next change record. Records must be passed in order.
  void apply(ChangeRecord change) {
    upTo = change.position();
    if (!change.isChange()) {
      return;
    }
    BinaryItem before = change.before();
    BinaryItem after = change.after();
    BinaryItem either =
        Objects.requireNonNull(
            after == null ? before : after, "change record has neither an old nor a new image");
    Bytes key = storedKey(index, base, either);
    if (from.covers(key.array())) {
      replace(entry(before), entry(after));
    } else if (after == null) {
      backfillItems.remove(key);
    } else if (key.compareTo(backfilledTo) < 0) {
      backfillItems.put(key, after);
    }
  }

  /// Returns the batch.
  ///
  /// @param readUpTo the position up to which no other change affects the index partition
  IndexBatch build(ChangePosition readUpTo) {
    for (BinaryItem item : backfillItems.values()) {
      replace(null, entry(item));
    }
    IndexPosition to = new IndexPosition(upTo.max(readUpTo), backfilledTo);
    return new IndexBatch(base.group(), from, to, new ArrayList<>(changes.values()), size);
  }

  /// Returns the item's index entry, or null if it has none or the entry belongs to another index
  /// partition.
  private @Nullable GlobalIndexEntry entry(@Nullable BinaryItem item) {
    GlobalIndexEntry entry = GlobalIndexEntry.of(index, item);
    return entry != null && PartitionKeys.isIn(indexPartition, entry.key().array()) ? entry : null;
  }

  private void replace(@Nullable GlobalIndexEntry before, @Nullable GlobalIndexEntry after) {
    if (before != null && !before.equals(after)) {
      changes.put(before.key(), new IndexBatch.Change(before.key(), null));
    }
    if (after != null && !after.equals(before)) {
      changes.put(after.key(), new IndexBatch.Change(after.key(), after.item().bytes()));
    }
    size = size.plus(before, after);
  }

  /// Returns an item's stored key in the table.
  static Bytes storedKey(GlobalIndex index, Partition base, BinaryItem item) {
    KeySchema keys = index.keys().table();
    KeyAttribute sort = keys.sort();
    return new Bytes(
        StoredKeys.item(
            base.table(), value(keys.partition(), item), sort == null ? null : value(sort, item)));
  }

  private static AttributeValue value(KeyAttribute key, BinaryItem item) {
    return Objects.requireNonNull(item.get(key.name()), "an item has its key");
  }
}

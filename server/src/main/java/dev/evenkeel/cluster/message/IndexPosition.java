package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A global index's progress on one base table partition. The index holds exactly the entries for
/// the items whose stored key is below `filled`, as of the change `upTo`.
///
/// The index partition stores the position as an item with the attributes `slot`, `number` and
/// `filled`.
///
/// @param upTo the latest change of the base partition that the index reflects
/// @param filled the backfill cursor: the stored key of a base table item, or the partition's upper
///   bound
public record IndexPosition(ChangePosition upTo, Bytes filled) {
  /// The position of an empty index.
  public static final IndexPosition START =
      new IndexPosition(ChangePosition.START, new Bytes(new byte[0]));

  private static final String SLOT = "slot";
  private static final String NUMBER = "number";
  private static final String FILLED = "filled";

  /// Whether the backfill of the base partition is complete.
  public boolean isBackfilled(Partition base) {
    return filled.compareTo(end(base)) >= 0;
  }

  /// Returns a key above the stored keys of all items in the partition.
  public static Bytes end(Partition base) {
    return new Bytes(PartitionKeys.items(base).to());
  }

  /// Whether the backfill has passed the item with this stored key.
  public boolean covers(byte[] item) {
    return Arrays.compareUnsigned(item, filled.array()) < 0;
  }

  /// Whether the change or the backfill cursor is beyond that of the other position.
  public boolean exceeds(IndexPosition other) {
    return upTo.compareTo(other.upTo) > 0 || filled.compareTo(other.filled) > 0;
  }

  /// Returns the earlier change with the lower backfill cursor.
  public IndexPosition min(IndexPosition other) {
    return new IndexPosition(
        upTo.min(other.upTo), filled.compareTo(other.filled) <= 0 ? filled : other.filled);
  }

  /// Returns the later change with the higher backfill cursor.
  public IndexPosition max(IndexPosition other) {
    return new IndexPosition(
        upTo.max(other.upTo), filled.compareTo(other.filled) >= 0 ? filled : other.filled);
  }

  public BinaryItem toItem() {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(SLOT, AttributeValue.N.of(upTo.slot()));
    item.put(NUMBER, AttributeValue.N.of(upTo.number()));
    item.put(FILLED, new AttributeValue.B(filled));
    return BinaryItem.of(item);
  }

  /// @param item the position as stored in the index partition, or null if none is stored
  public static IndexPosition of(@Nullable BinaryItem item) {
    return item == null
        ? START
        : new IndexPosition(
            new ChangePosition(number(item, SLOT), (int) number(item, NUMBER)), filled(item));
  }

  private static long number(BinaryItem item, String name) {
    if (item.get(name) instanceof AttributeValue.N(var value)) {
      return value.longValueExact();
    }
    throw new IllegalStateException("index position is missing attribute " + name);
  }

  private static Bytes filled(BinaryItem item) {
    if (item.get(FILLED) instanceof AttributeValue.B(var bytes)) {
      return bytes;
    }
    throw new IllegalStateException("index position is missing its backfill cursor");
  }
}

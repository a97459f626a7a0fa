package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A partition's progress in its table's latest bulk put. It is stored as an item, in the same log
/// entry as the writes, and the children of a split inherit it.
///
/// @param serial higher than that of every earlier bulk put into the table
/// @param job the ID of the bulk put
/// @param next the number of the first record that the partition may still write
public record BulkPosition(long serial, String job, long next) {
  public static final BulkPosition NONE = new BulkPosition(0, "", Long.MAX_VALUE);

  /// Returns the position of a bulk put that must write nothing more.
  public static BulkPosition ended(long serial, String job) {
    return new BulkPosition(serial, job, Long.MAX_VALUE);
  }

  /// Returns the number of the first record that a bulk put may still write, or −1 if it has ended
  /// or another has taken its place.
  public long nextOf(long otherSerial, String otherJob) {
    if (otherJob.equals(job)) {
      return next == Long.MAX_VALUE ? -1 : next;
    }
    return otherSerial > serial ? 0 : -1;
  }

  public BinaryItem toItem() {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put("serial", AttributeValue.N.of(serial));
    item.put("job", new AttributeValue.S(job));
    item.put("next", AttributeValue.N.of(next));
    return BinaryItem.of(item);
  }

  /// @param item null if the partition has stored no position
  public static BulkPosition of(@Nullable BinaryItem item) {
    if (item == null) {
      return NONE;
    }
    if (item.get("serial") instanceof AttributeValue.N(var serial)
        && item.get("job") instanceof AttributeValue.S(var job)
        && item.get("next") instanceof AttributeValue.N(var next)) {
      return new BulkPosition(serial.longValueExact(), job, next.longValueExact());
    }
    throw new IllegalStateException("invalid position of a bulk put");
  }
}

package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Capacity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A record of a bulk put's input.
///
/// @param key the item's stored key
record BulkRecord(Place place, ItemWrite write, Bytes key) {
  /// Where a record is in the input.
  ///
  /// @param number counts the records of all objects from 0
  /// @param object the position of its object in the listing
  /// @param index its position in that object
  /// @param bytes how much of the input had been read by then
  record Place(long number, int object, long index, long bytes) {}

  /// A record that is not written. See [ItemFormats.Failure].
  record Failure(
      Place place,
      @Nullable String error,
      @Nullable BinaryItem item,
      @Nullable BinaryItem before) {}

  /// Consecutive records, which are written before any later ones.
  ///
  /// @param end the place after the last record
  record Round(List<BulkRecord> records, List<Failure> invalid, Place end) {}

  BinaryItem item() {
    return ((ItemWrite.Change.Put) write.change()).item();
  }

  /// Estimates the write's capacity in half units.
  long halves() {
    return Capacity.writeHalves(0, item().size());
  }
}

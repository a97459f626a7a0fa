package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;

/// Estimates the time of one evaluation from the work that it is about to do, and reserves the
/// memory of its items. Not thread-safe.
final class StepBudget {
  private static final long NANOS_PER_ITEM = 2_000;
  private static final long NANOS_PER_COPIED_BYTE = 1;

  /// Applies to an item that consists of small values.
  private static final long NANOS_PER_DECODED_BYTE = 25;

  private long nanos;
  private Reservation memory = MemoryPool.UNLIMITED.open();
  private long decodedBytes;

  void reset(Reservation reservation) {
    nanos = 0;
    memory = reservation;
    decodedBytes = 0;
  }

  /// @throws MemoryShortage if the memory is not available
  void reserve(long bytes) {
    memory.add(bytes);
  }

  /// Returns the part of the reservation that only the evaluation itself needs.
  long decodedBytes() {
    return decodedBytes;
  }

  /// Reserves an item that has been read, and its objects. Items are decoded one at a time.
  void reserve(ItemWrite write, BinaryItem item) {
    reserve(item.bytes().length);
    boolean decodes =
        write.condition() != null || write.change() instanceof ItemWrite.Change.Modify;
    if (decodes && item.bytes().length > LongStep.SHORT_BYTES_MAX) {
      long more = Math.max(0, item.decodedBytes() - decodedBytes);
      reserve(more);
      decodedBytes += more;
    }
  }

  /// @param storedBytes the size of the item that the write replaces
  void addWrite(ItemWrite write, int storedBytes, PartitionSchema schema) {
    boolean decodes =
        write.condition() != null
            || write.change() instanceof ItemWrite.Change.Modify
            || !schema.globalIndexes().isEmpty()
            || !write.table().localIndexes().isEmpty();
    add(storedBytes + write.bytes(), decodes);
  }

  void add(int itemBytes, boolean decodes) {
    nanos +=
        NANOS_PER_ITEM + itemBytes * (decodes ? NANOS_PER_DECODED_BYTE : NANOS_PER_COPIED_BYTE);
  }

  boolean isExceeded() {
    return nanos > LongStep.SHORT_NANOS_MAX;
  }
}

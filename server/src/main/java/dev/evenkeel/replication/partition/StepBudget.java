package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.platform.environment.LongStep;

/// Estimates the time of one evaluation from the work that it is about to do. Not thread-safe.
final class StepBudget {
  private static final long NANOS_PER_ITEM = 2_000;
  private static final long NANOS_PER_COPIED_BYTE = 1;

  /// Applies to an item that consists of small values.
  private static final long NANOS_PER_DECODED_BYTE = 25;

  private long nanos;

  void reset() {
    nanos = 0;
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

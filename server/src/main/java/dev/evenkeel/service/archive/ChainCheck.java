package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.platform.environment.DamagedObjectException;
import org.jspecify.annotations.Nullable;

/// Follows a group's [HashChain] from batch to batch, so that two histories are never mixed. Not
/// thread-safe.
final class ChainCheck {
  private final long group;
  private long slot;
  private @Nullable HashChain chain;

  /// @param chain the chain at the slot, or null if it is unknown
  ChainCheck(long group, long slot, @Nullable HashChain chain) {
    this.group = group;
    this.slot = slot;
    this.chain = chain;
  }

  long slot() {
    return slot;
  }

  /// @throws DamagedObjectException if the batch belongs to another history
  void advance(EncodedBatch batch) throws DamagedObjectException {
    advance(batch.header(), batch.chainAt(slot));
  }

  /// Advances by name only, which cannot check a batch that overlaps the previous one.
  void advance(LogBatch batch) throws DamagedObjectException {
    advance(batch, batch.first() == slot + 1 ? batch.before() : null);
  }

  private void advance(LogBatch batch, @Nullable HashChain atSlot) throws DamagedObjectException {
    if (HashChain.differ(chain, atSlot)) {
      throw new DamagedObjectException(
          "the archived log of partition "
              + group
              + " after slot "
              + slot
              + " belongs to another history");
    }
    slot = batch.last();
    chain = batch.after();
  }
}

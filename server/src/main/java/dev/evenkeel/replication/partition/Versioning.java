package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ItemVersion;
import dev.evenkeel.data.model.Replication;
import org.jspecify.annotations.Nullable;

/// The rules for the version of one write to a global table. Times are epoch microseconds.
///
/// @param stored the version of the item or its tombstone; null if there is neither
/// @param floor the partition's floor
/// @param micros the commit time of the write
public record Versioning(
    Replication replication, @Nullable ItemVersion stored, long floor, long micros) {
  /// Returns the outcome of a write that must not be applied, or null if it may be.
  @Nullable WriteOutcome obstacle(ItemWrite.Change change) {
    if (change instanceof ItemWrite.Change.Replicate(long id, int sender, var item)) {
      if (id != replication.id() || !replication.peers().contains(sender)) {
        return notAPeer();
      }
      // Without a tombstone, an old version may belong to an item that has since been deleted.
      boolean wins =
          stored == null ? item.version().micros() > floor : item.version().isAbove(stored);
      return wins ? null : Verdict.CHANGED;
    }
    return replication.mode() == Replication.Mode.WRITABLE
            || change instanceof ItemWrite.Change.Check
        ? null
        : readOnly();
  }

  static WriteOutcome readOnly() {
    return new WriteOutcome.Rejected(
        ApiException.of(
            ApiException.Kind.SERVICE_UNAVAILABLE,
            "This replica rejects writes, because it is leaving its global table, has been removed from it, or is outdated and needs 'evenkeel replicas rejoin'"));
  }

  static WriteOutcome notAPeer() {
    return new WriteOutcome.Rejected(
        ApiException.internal("the partition does not replicate with the sender"));
  }

  /// Whether TTL may delete the stored version. Above the floor, a write with the same time may
  /// still arrive, and the expiry would beat it.
  boolean mayExpire() {
    return current().micros() <= floor;
  }

  private ItemVersion current() {
    return stored == null ? ItemVersion.ZERO : stored;
  }

  /// Returns the version that a write stores.
  ItemVersion next(ItemWrite.Change change) {
    if (change instanceof ItemWrite.Change.Replicate(_, _, var item)) {
      return item.version();
    }
    if (change instanceof ItemWrite.Change.Expire) {
      return current().expired();
    }
    long replaced = current().micros();
    return new ItemVersion(Math.max(micros, Math.max(replaced, floor) + 1), replication.self());
  }
}

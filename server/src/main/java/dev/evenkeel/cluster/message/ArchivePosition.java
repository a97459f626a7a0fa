package dev.evenkeel.cluster.message;

import org.jspecify.annotations.Nullable;

/// How far a group's log is archived.
///
/// @param micros the highest commit time up to `slot`, in µs since the epoch
/// @param chain the chain at `slot`, or null if the log has none there
/// @param snapshotSlot the slot of the latest snapshot, or −1 if there is none
/// @param snapshotId the ID of that snapshot, which is the time at which it was taken
/// @param bytes the size of the log since that snapshot
public record ArchivePosition(
    long slot,
    long micros,
    @Nullable HashChain chain,
    long snapshotSlot,
    long snapshotId,
    long bytes) {
  /// Returns the position of a group that has nothing archived.
  ///
  /// @param slot the slot after which the group's log starts
  public static ArchivePosition start(long slot) {
    return new ArchivePosition(slot, 0, null, -1, 0, 0);
  }

  /// Returns the position once the archive also has the log up to `last`.
  public ArchivePosition plusLog(
      long last, long newestCommit, @Nullable HashChain chainAtLast, long addedBytes) {
    boolean isNewChain = last > slot || (last == slot && chain == null);
    return new ArchivePosition(
        Math.max(slot, last),
        Math.max(micros, newestCommit),
        isNewChain ? chainAtLast : chain,
        snapshotSlot,
        snapshotId,
        bytes + addedBytes);
  }

  public ArchivePosition withSnapshot(long atSlot, long id) {
    return new ArchivePosition(slot, micros, chain, atSlot, id, 0);
  }
}

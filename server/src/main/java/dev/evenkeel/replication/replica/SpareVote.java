package dev.evenkeel.replication.replica;

/// Detects that a group chooses its entries before this follower has made them durable. Nobody
/// waits for its syncs then, and they compete with those of the quorum for devices and cores, so it
/// defers them. Accessed only on the serial executor.
///
/// A vote is still sent only when it is durable. If another member slows down, a write waits for
/// the deferral, and this follower stops deferring.
final class SpareVote {
  /// After this many deferred syncs, one is not deferred, in case this member is now the faster.
  private static final int DEFERRED_SYNCS_MAX = 64;

  /// The log's sequence number for the entry under observation, or 0 if there is none.
  private long sequence;

  private long slot;
  private int deferredSyncs;

  /// Records that an entry is appended to the log, and returns whether its sync may be deferred.
  boolean onAppend(long entrySlot, long entrySequence) {
    if (sequence == 0) {
      sequence = entrySequence;
      slot = entrySlot;
    }
    return deferredSyncs > 0;
  }

  /// @param chosen the highest slot that was known to be chosen before the sync ended
  void onDurable(long durableSequence, long chosen) {
    if (sequence != 0 && durableSequence >= sequence) {
      sequence = 0;
      deferredSyncs = chosen >= slot && deferredSyncs < DEFERRED_SYNCS_MAX ? deferredSyncs + 1 : 0;
    }
  }
}

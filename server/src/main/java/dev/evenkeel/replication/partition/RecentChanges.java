package dev.evenkeel.replication.partition;

import java.util.Arrays;
import java.util.List;

/// Tracks the last slot that changed each stored key, in a fixed amount of memory. Keys share hash
/// buckets, so an unchanged key may be reported as changed, but never the reverse. Accessed only on
/// the serial executor.
public final class RecentChanges {
  /// Must be a power of two. The table takes 128 KB and exists only in partitions that transactions
  /// read.
  private static final int BUCKETS = 1 << 14;

  /// Changes up to this slot are unknown.
  private long floor;

  private final long[] slots = new long[BUCKETS];

  /// @param floor the newest applied slot
  public RecentChanges(long floor) {
    this.floor = floor;
  }

  /// Records the keys that a command changes.
  ///
  /// @param slot the slot of the command's entry
  public void track(List<Command.Mutation> mutations, long slot) {
    for (Command.Mutation mutation : mutations) {
      switch (mutation) {
        case Command.Mutation.Put(var key, _) -> slots[bucket(key)] = slot;
        case Command.Mutation.Delete(var key) -> slots[bucket(key)] = slot;
        case Command.Mutation.DeleteRange _ -> floor = slot;
        case Command.Mutation.RecordChange _,
            Command.Mutation.Stamp _,
            Command.Mutation.Digest _ -> {}
      }
    }
  }

  public boolean isUnchangedSince(byte[] key, long slot) {
    return slot >= floor && slots[bucket(key)] <= slot;
  }

  private static int bucket(byte[] key) {
    int hash = Arrays.hashCode(key);
    return (hash ^ (hash >>> 15)) & (BUCKETS - 1);
  }
}

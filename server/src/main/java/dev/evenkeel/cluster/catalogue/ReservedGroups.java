package dev.evenkeel.cluster.catalogue;

/// The IDs of a region's system groups, which belong to no user table or index.
public final class ReservedGroups {
  /// The table ID of the transaction ledger. Other IDs are allocated from the low end of the range.
  public static final long LEDGER = 1L << 62;

  /// Whether the group is a system group.
  public static boolean has(long group) {
    return group == SystemPartition.ID || group >= LEDGER;
  }

  private ReservedGroups() {}
}

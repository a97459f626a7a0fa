package dev.evenkeel.data.model;

/// Orders the writes to one item of a global table. The higher version wins.
///
/// @param micros the time of the write in epoch microseconds; above that of the replaced version
/// @param replica the number of the replica that accepted the write; but see [#expired]
public record ItemVersion(long micros, int replica) implements Comparable<ItemVersion> {
  /// The version of an item that was written before its table became global.
  public static final ItemVersion ZERO = new ItemVersion(0, 0);

  /// Takes the place of the replica number in a deletion by TTL.
  private static final int EXPIRY = Integer.MAX_VALUE;

  /// Returns the version with which TTL deletes this one. It loses to every later time.
  public ItemVersion expired() {
    return new ItemVersion(micros, EXPIRY);
  }

  /// Whether this is a deletion by TTL. It is issued at or below the floor, so the floor does not
  /// show whether the other regions have it.
  public boolean isExpiry() {
    return replica == EXPIRY;
  }

  public boolean isAbove(ItemVersion other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(ItemVersion other) {
    int byTime = Long.compare(micros, other.micros);
    return byTime != 0 ? byTime : Integer.compare(replica, other.replica);
  }
}

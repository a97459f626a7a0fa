package dev.evenkeel.data.model;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.List;

/// A key range of a table or global index, stored by one replication group.
///
/// @param group the replication group's ID, which identifies its log and all per-group data. IDs
///   are never reused.
/// @param table the ID of the table or global index under which the items are stored. A table's
///   partitions on one node share a key space.
/// @param from the inclusive lower bound, as the part of a stored key that starts with the
///   partition key hash; empty if unbounded
/// @param to the exclusive upper bound; empty if unbounded
public record Partition(long group, long table, Bytes from, Bytes to) {
  private static final Bytes OPEN = new Bytes(new byte[0]);
  private static final Bytes NOWHERE = new Bytes(new byte[1]);

  /// Returns the only partition of a table. Its group ID equals the table ID.
  public static Partition whole(long table) {
    return new Partition(table, table, OPEN, OPEN);
  }

  /// Whether the partition covers the whole table and its group ID equals the table ID.
  public boolean isWhole() {
    return group == table && from.length() == 0 && to.length() == 0;
  }

  /// Returns the partition as it remains after a split: an empty key range with only its per-group
  /// data.
  public Partition withoutItems() {
    return new Partition(group, table, NOWHERE, NOWHERE);
  }

  public boolean isWithoutItems() {
    return from.length() > 0 && from.equals(to);
  }

  /// Whether the key ranges of the two have a key in common, even if their tables differ.
  public boolean overlaps(Partition other) {
    return (to.length() == 0 || other.from.compareTo(to) < 0)
        && (other.to.length() == 0 || from.compareTo(other.to) < 0);
  }

  /// Returns the two children that replace this partition when it is split.
  ///
  /// @param at the lower bound of the second child
  /// @param first the first child's group ID; the second child gets the next ID
  public List<Partition> split(Bytes at, long first) {
    return List.of(new Partition(first, table, from, at), new Partition(first + 1, table, at, to));
  }
}

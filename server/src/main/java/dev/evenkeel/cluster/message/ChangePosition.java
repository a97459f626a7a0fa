package dev.evenkeel.cluster.message;

/// The position of an item change in its partition's log.
///
/// @param slot the slot of the entry that made the change
/// @param number the index of the change within the entry, starting at 0
public record ChangePosition(long slot, int number) implements Comparable<ChangePosition> {
  /// Sorts before every change.
  public static final ChangePosition START = new ChangePosition(0, 0);

  /// Sorts after every change.
  public static final ChangePosition END = new ChangePosition(Long.MAX_VALUE, Integer.MAX_VALUE);

  /// Returns the position after all changes in the slot.
  public static ChangePosition endOf(long slot) {
    return new ChangePosition(slot, Integer.MAX_VALUE);
  }

  /// Returns the lowest position after this one.
  public ChangePosition next() {
    return equals(endOf(slot))
        ? new ChangePosition(slot + 1, 0)
        : new ChangePosition(slot, number + 1);
  }

  /// Returns the highest position before this one.
  public ChangePosition previous() {
    return number > 0 ? new ChangePosition(slot, number - 1) : endOf(slot - 1);
  }

  public ChangePosition min(ChangePosition other) {
    return compareTo(other) <= 0 ? this : other;
  }

  public ChangePosition max(ChangePosition other) {
    return compareTo(other) >= 0 ? this : other;
  }

  @Override
  public int compareTo(ChangePosition other) {
    int bySlot = Long.compare(slot, other.slot);
    return bySlot != 0 ? bySlot : Integer.compare(number, other.number);
  }
}

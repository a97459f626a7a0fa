package dev.evenkeel.simulation.model;

import java.util.Comparator;

/// A ballot, ordered by round and then by node.
///
/// @param round the round number, starting at 1; 0 only in [#NONE]
/// @param node the identity of the node that owns the ballot
public record AbstractBallot(long round, long node) implements Comparable<AbstractBallot> {
  /// Lower than every real ballot.
  public static final AbstractBallot NONE = new AbstractBallot(0, 0);

  private static final Comparator<AbstractBallot> ORDER =
      Comparator.comparingLong(AbstractBallot::round)
          .thenComparing(AbstractBallot::node, Long::compareUnsigned);

  @Override
  public int compareTo(AbstractBallot other) {
    return ORDER.compare(this, other);
  }

  boolean isBelow(AbstractBallot other) {
    return compareTo(other) < 0;
  }

  @Override
  public String toString() {
    return round + "@" + node;
  }
}

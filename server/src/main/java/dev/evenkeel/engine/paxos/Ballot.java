package dev.evenkeel.engine.paxos;

/// The proposal number of a leader or candidate. Ballots are ordered by round, then by node. They
/// are unique because a node uses each round at most once and no two nodes share an identity.
///
/// @param round starts at 1; 0 in [#NONE]
/// @param node identity of the node that owns the ballot
public record Ballot(long round, long node) implements Comparable<Ballot> {
  /// Lower than every real ballot.
  public static final Ballot NONE = new Ballot(0, 0);

  @Override
  public int compareTo(Ballot other) {
    int byRound = Long.compare(round, other.round);
    return byRound != 0 ? byRound : Long.compareUnsigned(node, other.node);
  }

  public boolean isAbove(Ballot other) {
    return compareTo(other) > 0;
  }

  public boolean isBelow(Ballot other) {
    return compareTo(other) < 0;
  }

  /// Returns `owner`'s ballot in the next round.
  Ballot next(long owner) {
    return new Ballot(round + 1, owner);
  }

  @Override
  public String toString() {
    return round + "@" + Long.toHexString(node);
  }
}

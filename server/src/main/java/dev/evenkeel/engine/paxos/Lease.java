package dev.evenkeel.engine.paxos;

import java.util.ArrayList;
import java.util.List;

/// A leader's right to serve reads without contacting other members. The lease holds while a quorum
/// supports the leader, each member in the epoch in which it adopted the leader's ballot. It is
/// replaced when the configuration or an epoch changes (R3), and it ends with leadership.
/// Thread-safe.
///
/// A reader must check [#holds] both before **and after** the read.
public final class Lease {
  private final Ballot ballot;
  private final long readySlot;
  private final int quorum;

  /// 1 if the leader's own vote counts, otherwise 0.
  private final int own;

  private final Support.Peer[] peers;

  /// For each peer, the support epoch in which it adopted the ballot.
  private final long[] epochs;

  /// Whether the lease has been released or replaced. Support may still be renewed afterwards, so
  /// without this flag a delayed reader could trust the lease of an obsolete ballot.
  private volatile boolean ended;

  Lease(Ballot ballot, long readySlot, int quorum, int own, Support.Peer[] peers, long[] epochs) {
    this.ballot = ballot;
    this.readySlot = readySlot;
    this.quorum = quorum;
    this.own = own;
    this.peers = peers;
    this.epochs = epochs;
  }

  public Ballot ballot() {
    return ballot;
  }

  /// Returns the slot that the leader must apply before serving reads. This is its barrier, which
  /// follows every entry reported in phase 1 (R2).
  public long readySlot() {
    return readySlot;
  }

  /// @param now the time on this node's monotonic clock
  public boolean holds(long now) {
    if (ended) {
      return false;
    }
    int votes = own;
    for (int i = 0; i < peers.length; i++) {
      if (counts(i, now)) {
        votes++;
      }
    }
    return votes >= quorum;
  }

  /// Returns the identities of the other nodes whose support currently counts toward the lease.
  public List<Long> counted(long now) {
    List<Long> counted = new ArrayList<>();
    for (int i = 0; i < peers.length; i++) {
      if (counts(i, now)) {
        counted.add(peers[i].node());
      }
    }
    return counted;
  }

  private boolean counts(int i, long now) {
    Support.Held held = peers[i].held();
    return held.epoch() == epochs[i] && held.isHeld(now);
  }

  /// Ends the lease permanently.
  void end() {
    ended = true;
  }
}

package dev.evenkeel.engine.paxos;

import java.time.Duration;

/// Decides when a candidate or leader has waited too long for its ballot to make progress.
///
/// Each new ballot transfers the open entries again. If a link is too slow for that, fixed timeouts
/// would end every ballot early, and the group would never have a leader. The timeouts therefore
/// double whenever a response arrives for a ballot that has timed out. An unreachable member sends
/// no such response, so it does not lengthen them.
final class BallotTimeouts {
  static final int DOUBLINGS_MAX = 5;

  private final Participant participant;
  private int doublings;

  /// The latest ballot of this node that has timed out.
  private Ballot timedOut = Ballot.NONE;

  /// Responses to ballots up to this one have already doubled the timeouts.
  private Ballot counted = Ballot.NONE;

  /// The last slot at the latest timeout. The normal timeouts apply once a later slot is chosen.
  private long lastSlot;

  BallotTimeouts(Participant participant) {
    this.participant = participant;
  }

  /// @param normal the timeout without any doubling
  boolean isOver(Duration normal, long waitedNanos) {
    if (participant.chosen() > lastSlot) {
      doublings = 0;
    }
    return waitedNanos >= normal.toNanos() << doublings;
  }

  void onTimeout(Ballot ballot) {
    timedOut = ballot;
    lastSlot = participant.last();
  }

  void onResponse(Ballot ballot) {
    if (ballot.isAbove(counted) && !ballot.isAbove(timedOut)) {
      counted = timedOut;
      doublings = Math.min(doublings + 1, DOUBLINGS_MAX);
    }
  }
}

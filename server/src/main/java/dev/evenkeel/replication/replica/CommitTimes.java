package dev.evenkeel.replication.replica;

import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.Stage;
import java.util.ArrayDeque;
import java.util.Deque;

/// Records when a leader's proposals become durable in its own log, and when they are chosen.
/// Accessed only on the serial executor.
final class CommitTimes {
  private final Deque<Commit> unsynced = new ArrayDeque<>(0);
  private final Deque<Commit> unchosen = new ArrayDeque<>(0);

  /// The progress of one proposal.
  static final class Commit {
    private long slot;
    private long record;
    private boolean isDurable;
    private long durableAt;
    private boolean isChosen;
    private long chosenAt;
    private int acceptor;

    /// Divides the time since the proposal between the stages. If other members formed the quorum
    /// first, the leader's own log has delayed nothing.
    void report(CallTimer timer) {
      if (isDurable && (!isChosen || chosenAt - durableAt >= 0)) {
        timer.lap(Stage.SYNC, durableAt);
      }
      if (isChosen) {
        timer.lap(Stage.QUORUM, chosenAt);
        timer.onAccepted(acceptor);
      } else {
        timer.lap(isDurable ? Stage.QUORUM : Stage.SYNC);
      }
    }
  }

  /// @param record the sequence number of the log record that holds the proposal
  void watch(Commit commit, long slot, long record) {
    commit.slot = slot;
    commit.record = record;
    unsynced.add(commit);
    unchosen.add(commit);
  }

  void onDurable(long record, long now) {
    while (!unsynced.isEmpty() && unsynced.getFirst().record <= record) {
      Commit commit = unsynced.removeFirst();
      commit.isDurable = true;
      commit.durableAt = now;
    }
  }

  /// @param from the member whose message has just been processed, or 0 after a sync of this log
  void onChosen(long slot, long from, long now) {
    while (!unchosen.isEmpty() && unchosen.getFirst().slot <= slot) {
      Commit commit = unchosen.removeFirst();
      commit.isChosen = true;
      commit.chosenAt = now;
      commit.acceptor = NodeIdentity.node(from);
    }
  }

  /// Forgets the open slots, which a later leadership may use again.
  void onLeadershipLost() {
    unchosen.clear();
  }
}

package dev.evenkeel.engine.paxos;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A message between the members of a group. The package documentation lists the response to each
/// kind. Messages may be lost, duplicated, delayed or reordered.
public sealed interface Message {
  /// Returns the ballot that the message refers to.
  Ballot ballot();

  /// Phase 1a: requests a promise and the entries accepted from slot `from` onward.
  ///
  /// @param from the first slot that the candidate does not know to be chosen or, if the promise
  ///   arrives in chunks, the first slot not yet received
  /// @param released the ballot that the previous leader released in favor of the candidate, or
  ///   null
  record Prepare(Ballot ballot, long from, @Nullable Ballot released) implements Message {}

  /// Phase 1b: promises to reject all lower ballots.
  ///
  /// @param from the slot requested in the Prepare
  /// @param chosen every slot up to this one is known to be chosen, and the entries up to it hold
  ///   the chosen values
  /// @param truncated slots up to this one are chosen and no longer in the log; they must not be
  ///   treated as empty (R4)
  /// @param accepted the entries accepted from `from` onward, in slot order and without gaps
  /// @param last whether this is the final chunk; if not, the candidate requests the following
  ///   slots
  /// @param epoch the epoch of the sender's support for the candidate
  record Promise(
      Ballot ballot,
      long from,
      long chosen,
      long truncated,
      List<Entry> accepted,
      boolean last,
      long epoch)
      implements Message {
    public Promise {
      accepted = List.copyOf(accepted);
    }
  }

  /// Rejects a Prepare, Accept or Base for `ballot`.
  ///
  /// @param promised the ballot that the sender has promised
  /// @param bound true if the cause is the sender's support for a leader or its wait after a
  ///   restart, false if it is a higher ballot
  record Reject(Ballot ballot, Ballot promised, boolean bound) implements Message {}

  /// Phase 2a for consecutive slots starting at `first`. Without values, it checks that the
  /// receiver still holds the ballot.
  ///
  /// @param chosen the sender knows every slot up to this one to be chosen
  /// @param stored every storage replica holds the slots up to this one durably in its store
  /// @param secured a quorum of members holds the slots up to this one durably in their stores
  /// @param needsResponse whether the receiver must respond even if it sees no gap
  record Accept(
      Ballot ballot,
      long first,
      List<Value> values,
      long chosen,
      long stored,
      long secured,
      boolean needsResponse)
      implements Message {
    public Accept {
      values = List.copyOf(values);
    }
  }

  /// Phase 2b: every slot up to `upTo` is durably accepted in this ballot or known to be chosen.
  ///
  /// @param next the slot that the sender expects next
  /// @param gap whether the sender is missing earlier slots, so that the leader must resume at
  ///   `next`
  /// @param chosen the sender knows every slot up to this one to be chosen
  /// @param stored slots up to this one are durable in the sender's store; 0 for a log replica
  /// @param epoch the epoch of the sender's support for the leader
  record Accepted(
      Ballot ballot, long upTo, long next, boolean gap, long chosen, long stored, long epoch)
      implements Message {}

  /// Reports that the slots up to `slot` are chosen and no longer in the leader's log. The receiver
  /// must restart its log after that slot and fetch a snapshot.
  ///
  /// @param configuration the configuration in effect after `slot`
  record Base(Ballot ballot, long slot, Configuration configuration) implements Message {}

  /// Reports that the owner has released the ballot, so no lease based on it is valid any longer.
  ///
  /// @param successor the node that should be elected next; 0 for any node except the sender
  record Resign(Ballot ballot, long successor) implements Message {}

  /// Checks whether the receiver can still reach the leader of this ballot. Used to detect gray
  /// failures.
  record LeaderProbe(Ballot ballot) implements Message {}

  /// The response to [LeaderProbe]: whether the sender currently supports that leader.
  record LeaderProbeReply(Ballot ballot, boolean supportsLeader) implements Message {}
}

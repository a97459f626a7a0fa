package dev.evenkeel.engine.paxos;

/// The side effects that a [Participant] requests from its host. The methods are called while the
/// participant handles an event and must not call back into it until it returns.
public interface Effects {
  /// Sends a message to the member on `node`. Delivery is not guaranteed.
  void send(long node, Message message);

  /// Appends a record to the group's log. Records are numbered from 1 in call order, and the host
  /// reports their durability through [Participant#durable].
  void append(AcceptorRecord record);

  /// Delivers the next chosen entry. Entries arrive in slot order, once per incarnation, with no
  /// gaps except those announced by [#based].
  void choose(Entry entry);

  /// Reports that the log now starts after `slot`. A store that has not applied up to that slot is
  /// invalid until a snapshot at that slot or later is installed.
  void based(long slot, Configuration configuration);

  /// Reads the group's entries from the log on disk. The host passes the result to
  /// [Participant#fetched].
  ///
  /// @param purpose passed back with the result
  /// @param from the first slot, inclusive
  /// @param to the last slot, exclusive
  void fetch(Fetch purpose, long from, long to);

  /// Reports that the role, leader, lease or configuration has changed.
  void changed();

  /// The reason for reading entries from disk.
  ///
  /// @param node the node to which the entries will be sent
  record Fetch(Kind kind, long node, Ballot ballot) {
    public enum Kind {
      /// The entries are for a lagging follower.
      STREAM,
      /// The entries are for a promise to a candidate.
      PROMISE
    }
  }
}

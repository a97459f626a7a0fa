package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.telemetry.Bugs;

/// Creates, moves and removes replicas.
public sealed interface PlacementMessage extends NodeMessage {
  /// A message about one replication group.
  sealed interface OfGroup extends PlacementMessage {
    long group();
  }

  /// Opens a replica if it does not exist yet, either as a member of a new group or, for a joining
  /// node, after `slot`. The response is a [Result].
  ///
  /// @param joins whether the group has existing state that must be fetched
  /// @param promised the sender's promised ballot, which becomes the new replica's initial promise
  /// @param leaderless true if the sender is not the group's leader; the receiver then opens a
  ///   replica only if it never had one
  record Open(
      Partition partition,
      long slot,
      boolean joins,
      Configuration configuration,
      Ballot promised,
      boolean leaderless)
      implements OfGroup {
    /// Creates a request without a promised ballot, as for a new group.
    public Open(Partition partition, long slot, boolean joins, Configuration configuration) {
      this(partition, slot, joins, configuration, Ballot.NONE, false);
    }

    @Override
    public long group() {
      return partition.group();
    }
  }

  /// Closes a replica of a deleted group and deletes its data. The response is a [Result].
  record Drop(long group) implements OfGroup {}

  /// Asks whether the node has a replica of the group or may have lost one. The response is a
  /// [Result].
  record HasReplica(long group) implements OfGroup {}

  /// Asks whether the sender may delete its replica, which is no longer a member of the group. The
  /// response is a [Result].
  record MayRemoveReplica(long group) implements OfGroup {}

  /// Asks a replica of a group that is created from a backup to load its items from the archive and
  /// make them durable. The node responds immediately with [Preloaded], or with [Declined] if it
  /// has no such replica.
  record Preload(long group) implements OfGroup {}

  /// The response to [Preload].
  ///
  /// @param bytes the size of the items loaded so far
  /// @param isDurable whether all items are loaded and durable
  /// @param problem why loading is stuck; empty if it is not
  record Preloaded(long bytes, boolean isDurable, String problem) implements PlacementMessage {
    /// The message has only a text for the problem, so this tag is part of its format.
    private static final String INCOMPLETE_TAG = "the source is incomplete: ";

    public static String problemOf(Exception failure) {
      return (failure instanceof DamagedObjectException ? INCOMPLETE_TAG : "")
          + Bugs.describe(failure);
    }

    /// Whether only putting an object back can solve the problem.
    public boolean hasIncompleteSource() {
      return problem.contains(INCOMPLETE_TAG);
    }
  }

  /// Asks a group's leader to replace the member `from` with the node `to`, or to transfer
  /// leadership to `to` if `from` is 0. The sender must repeat it until it takes effect.
  ///
  /// @param generation the configuration generation that the decision was based on; the request is
  ///   ignored in any other
  record Move(long group, long generation, long from, long to) implements OfGroup {}

  /// Reports that the sender received a message for a group of which it has no replica.
  record NoSuchReplica(long group) implements OfGroup {}

  /// Reports that the receiver is not a member of the group in this chosen configuration.
  record NotMember(long group, Configuration configuration) implements OfGroup {}

  /// The response to [Open], [Drop], [HasReplica] and [MayRemoveReplica].
  sealed interface Result extends PlacementMessage {
    Result CONFIRMED = new Confirmed();
  }

  /// The node carried out the request, or confirms what was asked.
  record Confirmed() implements Result {}

  /// The node could not carry out the request, or cannot confirm what was asked.
  ///
  /// @param reason never empty, because an empty reason means [Confirmed] on the wire
  record Declined(String reason) implements Result {
    public Declined {
      reason = reason.isEmpty() ? "unknown error" : reason;
    }
  }
}

package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Messages between the nodes that verify and repair a partition.
///
/// A task may run for minutes, so its sender repeats [Poll] until the response is not [Pending]. A
/// task that is no longer polled is abandoned. A failed task responds with
/// [PlacementMessage.Declined].
public sealed interface ScrubMessage extends NodeMessage {
  /// Starts a task on the receiver's replica of a group, or waits for the task with this ID.
  record Poll(long id, long group, Task task) implements ScrubMessage {}

  /// Work for one replica.
  sealed interface Task {
    /// Whether only the group's leader may run it. Other replicas respond with [WrongReplica].
    default boolean needsLeader() {
      return true;
    }
  }

  /// Compares the replicas and repairs a minority. The response is a [Report].
  ///
  /// @param withArchive whether to compare with the archive even if the replicas are equal
  /// @param source the node whose copy an operator has chosen, [#ARCHIVE], or [#MAJORITY]
  record CheckReplicas(boolean withArchive, int source) implements Task {
    public static final int MAJORITY = 0;
    public static final int ARCHIVE = -1;
  }

  /// Compares a partition of a table with its global indexes, or a partition of an index with its
  /// table. The response is a [Report].
  record CheckIndexes() implements Task {}

  /// Digests a key range of the snapshot of a digest entry. The response is a [Digest].
  record GetDigest(long entry, Bytes from, Bytes to) implements Task {
    @Override
    public boolean needsLeader() {
      return false;
    }
  }

  /// Saves a key range as evidence, and then rebuilds the replica. The response is a [Report].
  ///
  /// @param slot the slot at which the check began; the replica rejects any check but its latest
  record Discard(long slot, Bytes from, Bytes to) implements Task {
    @Override
    public boolean needsLeader() {
      return false;
    }
  }

  /// Reads the fingerprints of index entries. The response is [Fingerprints].
  record GetFingerprints(List<Bytes> keys) implements Task {}

  /// Has a table partition check, and if necessary repair, entries of an index. The response is a
  /// [Report].
  record CheckEntries(long index, List<Entry> entries) implements Task {}

  /// Replaces or deletes an index entry if it is unchanged. The response is a [Report].
  record CorrectEntry(Bytes key, long fingerprint, @Nullable BinaryItem value) implements Task {}

  /// An index entry as it was read.
  ///
  /// @param item the stored key of the item that it is derived from
  /// @param fingerprint of its value, or 0 if it did not exist
  record Entry(Bytes item, Bytes key, long fingerprint) {}

  record Pending() implements ScrubMessage {}

  record WrongReplica() implements ScrubMessage {}

  record Fingerprints(List<Long> values) implements ScrubMessage {}

  /// A level of the Merkle tree of a replica; see `DigestBuilder`.
  ///
  /// @param leaves in key order; the last one covers all remaining keys
  record Digest(long slot, List<Leaf> leaves) implements ScrubMessage {}

  /// @param count the number of keys up to and including `last`
  /// @param high the upper half of the 128-bit sum of their hashes
  record Leaf(Bytes last, long count, long high, long low) {}

  /// @param reason why the outcome is not `EQUAL`, or an empty string
  /// @param withArchive whether the partition was compared with the archive
  record Report(Outcome outcome, String reason, boolean withArchive) implements ScrubMessage {
    public static final Report EQUAL = new Report(Outcome.EQUAL, "", false);

    public static Report notCompared(String reason) {
      return new Report(Outcome.NOT_COMPARED, reason, false);
    }

    /// Returns the report with the worse outcome.
    public Report and(Report other) {
      return other.outcome.compareTo(outcome) > 0 ? other : this;
    }
  }

  /// The result of a check, from best to worst.
  enum Outcome {
    EQUAL(1),
    /// The only copy is consistent in itself, and there is nothing to compare it with.
    SINGLE_COPY(2),
    /// A difference needs the operator's decision.
    DIFFERENT(3),
    /// A replica is being rebuilt, so the check will be possible later.
    REBUILDING(4),
    NOT_COMPARED(5);

    private final int number;

    Outcome(int number) {
      this.number = number;
    }

    /// Returns the code used on the wire.
    int number() {
      return number;
    }

    /// Whether the check must be repeated.
    public boolean isInconclusive() {
      return this == REBUILDING || this == NOT_COMPARED;
    }
  }
}

package dev.evenkeel.cluster.message;

import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.platform.telemetry.ReplicaWork;
import org.jspecify.annotations.Nullable;

/// The data path of a replication group: Paxos, client requests and snapshots.
public sealed interface ReplicaMessage extends NodeMessage {
  /// A Paxos message between two members of a group.
  record Protocol(long group, Message message) implements ReplicaMessage {}

  /// A request to a replica. The response is [ReplicaResponse].
  record ReplicaRequest(Request request) implements ReplicaMessage {}

  /// The response to [ReplicaRequest].
  ///
  /// @param work null if the sender does not report it
  record ReplicaResponse(Outcome outcome, @Nullable ReplicaWork work) implements ReplicaMessage {
    public ReplicaResponse(Outcome outcome) {
      this(outcome, null);
    }
  }

  /// Asks the receiver to flush its store soon. The sender's log is too long and cannot be
  /// truncated until its peers have flushed.
  record Flush() implements ReplicaMessage {}

  /// Requests a chunk of a partition's snapshot. The response is [SnapshotChunk].
  ///
  /// @param from the first key; empty to start at the beginning
  @SuppressWarnings("ArrayRecordComponent")
  record Fetch(long group, byte[] from, int bytesMax) implements ReplicaMessage {}

  /// A chunk of a partition's snapshot.
  ///
  /// @param problem why no chunk could be read; empty on success
  /// @param applied the applied slot before the chunk was read
  /// @param totals the totals at that slot (see `PartitionStats`), followed by two 8-byte values
  ///   (see `ReplicaState.Order`)
  /// @param pairs alternating keys and values, each prefixed with its length
  /// @param next the first key of the next chunk; empty for the last chunk
  /// @param checksum the CRC-32C of `pairs`
  @SuppressWarnings("ArrayRecordComponent")
  record SnapshotChunk(
      String problem, long applied, byte[] totals, byte[] pairs, byte[] next, int checksum)
      implements ReplicaMessage {}

  /// Asks how many bytes a rebuilding replica has received. The response is [Fetched].
  record Fetching(long group) implements ReplicaMessage {}

  /// The response to [Fetching].
  record Fetched(long bytes) implements ReplicaMessage {}
}

package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.paxos.Support;
import java.util.List;

/// A message between storage nodes.
public sealed interface NodeMessage {
  // One-way messages.

  /// A heartbeat, which requests support; see [Support].
  ///
  /// @param wallMicros the sender's wall clock time, for [ClockOffsets]; 0 if not provided
  record Heartbeat(
      Support.Heartbeat heartbeat, long wallMicros, PeerDisks.State disks, NodeReport report)
      implements NodeMessage {}

  /// Grants support in response to a heartbeat.
  record Supports(Support.Supported supported) implements NodeMessage {}

  /// Announces that the sender has stopped serving and holds no leases.
  record ShuttingDown() implements NodeMessage {}

  /// Asks the receiver to flush its store soon. The sender's log is too long and cannot be
  /// truncated until its peers have flushed.
  record Flush() implements NodeMessage {}

  /// A Paxos message between two members of a group.
  record Protocol(long group, Message message) implements NodeMessage {}

  /// Reports that the sender received a message for a group of which it has no replica.
  record NoSuchReplica(long group) implements NodeMessage {}

  /// Reports that the receiver is not a member of the group in this chosen configuration.
  record NotMember(long group, Configuration configuration) implements NodeMessage {}

  /// Announces a group's leader and members. Sent to the nodes that keep the partition map and to
  /// the group's members, on every change and periodically.
  record RouteUpdate(Route route) implements NodeMessage {}

  /// The sender's view of the nodes in the region.
  record Nodes(Roster roster) implements NodeMessage {}

  /// The sender's access keys, in the `KeyRing` format. A receiver with newer keys sends its own
  /// back.
  record Keys(String ring) implements NodeMessage {
    /// Omits the secrets.
    @Override
    public String toString() {
      return "Keys[…]";
    }
  }

  /// Asks a group's leader to replace the member `from` with the node `to`, or to transfer
  /// leadership to `to` if `from` is 0. The sender must repeat it until it takes effect.
  ///
  /// @param generation the configuration generation that the decision was based on; the request is
  ///   ignored in any other
  record Move(long group, long generation, long from, long to) implements NodeMessage {}

  // Requests and responses.

  /// A request to a replica. The response is [ReplicaResponse].
  record ReplicaRequest(Request request) implements NodeMessage {}

  /// The response to [ReplicaRequest].
  record ReplicaResponse(Outcome outcome) implements NodeMessage {}

  /// Opens a replica if it does not exist yet, either as a member of a new group or, for a joining
  /// node, after `slot`. The response is [Done].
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
      implements NodeMessage {
    /// Creates a request without a promised ballot, as for a new group.
    public Open(Partition partition, long slot, boolean joins, Configuration configuration) {
      this(partition, slot, joins, configuration, Ballot.NONE, false);
    }

    public long group() {
      return partition.group();
    }
  }

  /// Closes a replica of a deleted group and deletes its data. The response is [Done].
  record Drop(long group) implements NodeMessage {}

  /// Asks whether the node has a replica of the group or may have lost one. The response is [Done].
  record HasReplica(long group) implements NodeMessage {}

  /// Asks whether the sender may delete its replica, which is no longer a member of the group. The
  /// response is [Done].
  record MayRemoveReplica(long group) implements NodeMessage {}

  /// Looks up the routes for keys. The response is [Routes].
  record GetRoutes(List<RouteQuery> queries) implements NodeMessage {}

  /// Asks whether the node leads the group. The response is [Routes].
  record ConfirmLeader(long group) implements NodeMessage {}

  /// The response to [GetRoutes], with the routes that differ from the requester's. Also the
  /// response to [ConfirmLeader], with the group's route if the node is its leader.
  record Routes(List<Route> routes) implements NodeMessage {}

  /// Asks how the receiver's partition map differs from the sender's; see `Directory`. The response
  /// is [Compared].
  ///
  /// @param prefix the key prefix of the range to compare
  @SuppressWarnings("ArrayRecordComponent")
  record Compare(byte[] prefix, long hash) implements NodeMessage {}

  /// The response to [Compare].
  record Compared(List<MerkleRange> ranges, List<Route> routes) implements NodeMessage {
    public static final Compared SAME = new Compared(List.of(), List.of());
  }

  /// Asks how the groups are distributed over the nodes. The response is [Distribution].
  record GetDistribution() implements NodeMessage {}

  /// The response to [GetDistribution].
  record Distribution(ReplicaDistribution distribution) implements NodeMessage {}

  /// Asks how many bytes a rebuilding replica has received. The response is [Fetched].
  record Fetching(long group) implements NodeMessage {}

  /// The response to [Fetching].
  record Fetched(long bytes) implements NodeMessage {}

  /// Asks a replica of a group that is created from a backup to load its items from the archive and
  /// make them durable. The node responds immediately with [Preloaded], or with [Done] if it has no
  /// such replica.
  record Preload(long group) implements NodeMessage {}

  /// The response to [Preload].
  ///
  /// @param bytes the size of the items loaded so far
  /// @param isDurable whether all items are loaded and durable
  /// @param problem why loading is stuck; empty if it is not
  record Preloaded(long bytes, boolean isDurable, String problem) implements NodeMessage {}

  /// Reports the sender's catalogue position. A MemDS server responds with the changes since then,
  /// as an [ReplicaResponse]. If it cannot, or if the sender gave no slot, it responds with only
  /// its own position.
  ///
  /// @param position a slot of the system partition; 0 for none, −1 if it cannot be determined
  record CatalogueAt(long position) implements NodeMessage {}

  /// A router's table usage. The response is [Grants].
  record UsageReport(List<Usage> usages) implements NodeMessage {}

  /// The response to [UsageReport]: the rates that the router may admit from now on.
  record Grants(List<Grant> grants) implements NodeMessage {}

  /// Requests the keys of a table that the receiver's clients have used most. The response is
  /// [HotKeys].
  ///
  /// @param regionWide whether the receiver should also query all other processes
  record GetHotKeys(long table, boolean regionWide) implements NodeMessage {}

  /// The response to [GetHotKeys].
  record HotKeys(List<KeyUsage> keys) implements NodeMessage {}

  /// Requests an [InventoryReport]. Since version 4.
  record GetInventory() implements NodeMessage {}

  /// The response to [GetInventory].
  record InventoryReport(Inventory inventory) implements NodeMessage {}

  /// Requests a [VerdictReport]. Since version 4.
  ///
  /// @param isFresh whether the verdict must be computed after the request arrives
  /// @param hopsLeft how many more times the request may be forwarded towards the system leader
  record GetVerdict(boolean isFresh, int hopsLeft) implements NodeMessage {}

  /// The response to [GetVerdict].
  record VerdictReport(HealthVerdict verdict) implements NodeMessage {}

  /// The response to [Open], [Drop], [HasReplica] and [MayRemoveReplica].
  ///
  /// @param problem empty on success
  record Done(String problem) implements NodeMessage {}

  /// Requests a chunk of a partition's snapshot. The response is [SnapshotChunk].
  ///
  /// @param from the first key; empty to start at the beginning
  @SuppressWarnings("ArrayRecordComponent")
  record Fetch(long group, byte[] from, int bytesMax) implements NodeMessage {}

  /// A chunk of a partition's snapshot.
  ///
  /// @param problem why no chunk could be read; empty on success
  /// @param applied the applied slot before the chunk was read
  /// @param totals the totals at that slot (see [Growth]), followed by two 8-byte values (see
  ///   `ReplicaState.Order`)
  /// @param pairs alternating keys and values, each prefixed with its length
  /// @param next the first key of the next chunk; empty for the last chunk
  /// @param checksum the CRC-32C of `pairs`
  @SuppressWarnings("ArrayRecordComponent")
  record SnapshotChunk(
      String problem, long applied, byte[] totals, byte[] pairs, byte[] next, int checksum)
      implements NodeMessage {}
}

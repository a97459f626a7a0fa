package dev.evenkeel.message;

import dev.evenkeel.model.Partition;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Disks;
import dev.evenkeel.paxos.Message;
import dev.evenkeel.paxos.Support;
import java.util.List;

/// What storage nodes say to each other.
public sealed interface NodeMessage {
  // One-way.

  /// Asks for support; see [Support].
  ///
  /// @param wallMicros what the sender's wall clock shows, for [WallClocks]; 0 for nothing
  record Beat(Support.Heartbeat heartbeat, long wallMicros, Disks.State disks, About about)
      implements NodeMessage {}

  /// Gives support.
  record Supports(Support.Supported supported) implements NodeMessage {}

  /// The sender serves nobody any more, and holds no lease.
  record Farewell() implements NodeMessage {}

  /// The sender's log is too long, since others lack something in their stores: they are to make
  /// them durable soon.
  record WriteOut() implements NodeMessage {}

  /// One member of a group to another.
  record Protocol(long group, Message message) implements NodeMessage {}

  /// The sender was spoken to as a member of that group and knows nothing of it.
  record NoSuchReplica(long group) implements NodeMessage {}

  /// The receiver is no member of the group in this configuration, which is chosen.
  record NotMember(long group, Configuration configuration) implements NodeMessage {}

  /// Who leads a group, and who is in it: told to those who keep the region's map, and to the
  /// members, when it changes and again and again.
  record Leads(Route route) implements NodeMessage {}

  /// Which nodes the region has, as the sender knows them.
  record Nodes(Roster roster) implements NodeMessage {}

  /// The access keys that the sender knows, in the form of `auth.KeyRing`. Who knows more answers
  /// with that.
  record Keys(String ring) implements NodeMessage {
    /// Leaves the secrets out.
    @Override
    public String toString() {
      return "Keys[…]";
    }
  }

  /// The leader of a group is to put the node `to` in the place of the member `from`, or, where
  /// that is 0, to have `to` lead. To be said again until it is so.
  ///
  /// @param generation of the configuration on which that was decided: on another it is void
  record Move(long group, long generation, long from, long to) implements NodeMessage {}

  // Requests and their answers.

  /// Asks a replica; answered with [Answer].
  record Ask(Request request) implements NodeMessage {}

  /// Answers [Ask].
  record Answer(Outcome outcome) implements NodeMessage {}

  /// Opens a replica, once: with all members of a new group, or behind `slot` for a node that
  /// joins. Answered with [Done].
  ///
  /// @param joins whether the group has a history, which has to be fetched
  /// @param promised what the sender has promised, with a promise of which the replica begins
  /// @param unled whether the sender does not lead the group: then only a node opens a replica that
  ///   never had one
  record Open(
      Partition partition,
      long slot,
      boolean joins,
      Configuration configuration,
      Ballot promised,
      boolean unled)
      implements NodeMessage {
    /// Of a group that is new.
    public Open(Partition partition, long slot, boolean joins, Configuration configuration) {
      this(partition, slot, joins, configuration, Ballot.NONE, false);
    }

    public long group() {
      return partition.group();
    }
  }

  /// Closes a replica of a group that is no more, and deletes what it holds. Answered with [Done].
  record Drop(long group) implements NodeMessage {}

  /// Whether the node has a replica of that group, or may have lost one. Answered with [Done].
  record Has(long group) implements NodeMessage {}

  /// Whether a group can spare the sender's replica, which is no member. Answered with [Done].
  record Spares(long group) implements NodeMessage {}

  /// Where keys are; answered with [Routes].
  record Where(List<Question> questions) implements NodeMessage {}

  /// Whether the node leads that group; answered with [Routes].
  record Claims(long group) implements NodeMessage {}

  /// Answers [Where] with the routes that are otherwise than the asker knows them, and [Claims]
  /// with the group's, if the node leads it.
  record Routes(List<Route> routes) implements NodeMessage {}

  /// In what the receiver's map of all partitions differs from the sender's; see
  /// `routing.Directory`. Answered with [Compared].
  ///
  /// @param prefix of the keys in the part that is compared
  @SuppressWarnings("ArrayRecordComponent")
  record Compare(byte[] prefix, long hash) implements NodeMessage {}

  /// Answers [Compare].
  record Compared(List<MapPart> parts, List<Route> routes) implements NodeMessage {
    public static final Compared SAME = new Compared(List.of(), List.of());
  }

  /// How the groups are spread over the nodes; answered with [Spreads].
  record HowSpread() implements NodeMessage {}

  /// Answers [HowSpread].
  record Spreads(Spread spread) implements NodeMessage {}

  /// How much has come of a replica that is being rebuilt there. Answered with [Fetched].
  record Fetching(long group) implements NodeMessage {}

  /// Answers [Fetching].
  record Fetched(long bytes) implements NodeMessage {}

  /// Has a replica of a group that begins with a backup's items read them from the archive, and
  /// make them durable. Answered at once, with [Preloaded]; with [Done] where there is no such
  /// replica.
  record Preloads(long group) implements NodeMessage {}

  /// Answers [Preloads].
  ///
  /// @param bytes of the items that are there
  /// @param isDurable whether all are, and would outlive a crash
  /// @param problem why it does not go on; empty where it does
  record Preloaded(long bytes, boolean isDurable, String problem) implements NodeMessage {}

  /// Up to where the sender knows the catalogue. A MemDS server tells what has changed since, as an
  /// [Answer]; where it cannot, or the sender names no slot, only up to where it knows it itself.
  ///
  /// @param position a slot of the system partition; 0 for none, −1 where it cannot be found out
  record CatalogueAt(long position) implements NodeMessage {}

  /// What a router has let tables be used; answered with [Grants].
  record Uses(List<Use> uses) implements NodeMessage {}

  /// Answers [Uses]: what the router may admit from now on.
  record Grants(List<Grant> grants) implements NodeMessage {}

  /// Which keys of a table clients have asked the receiver for most; answered with [UsedKeys].
  ///
  /// @param ofRegion whether it is to ask all other processes, too
  record WhichKeys(long table, boolean ofRegion) implements NodeMessage {}

  /// Answers [WhichKeys].
  record UsedKeys(List<KeyUse> keys) implements NodeMessage {}

  /// Requests an [InventoryReport]. Since version 4.
  record GetInventory() implements NodeMessage {}

  /// The response to [GetInventory].
  record InventoryReport(Inventory inventory) implements NodeMessage {}

  /// Requests a [VerdictReport]. Since version 4.
  ///
  /// @param isFresh whether the verdict must be computed after the request arrives
  /// @param hopsLeft how often the request may still be passed on towards the system leader
  record GetVerdict(boolean isFresh, int hopsLeft) implements NodeMessage {}

  /// The response to [GetVerdict].
  record VerdictReport(HealthVerdict verdict) implements NodeMessage {}

  /// Answers [Open], [Drop], [Has] and [Spares].
  ///
  /// @param problem empty when it is done
  record Done(String problem) implements NodeMessage {}

  /// Asks for a piece of a partition's state; answered with [Piece].
  ///
  /// @param from the first key; empty for the beginning
  @SuppressWarnings("ArrayRecordComponent")
  record Fetch(long group, byte[] from, int bytesMax) implements NodeMessage {}

  /// A piece of state.
  ///
  /// @param problem not empty when there is none
  /// @param applied the slot that was applied before the piece was read
  /// @param totals of that slot, see [Growth], and twice eight bytes: see ReplicaState.Order
  /// @param pairs keys and values in turn, each with its length before it
  /// @param next the first key of the next piece; empty when this was the last
  /// @param checksum CRC-32C of `pairs`
  @SuppressWarnings("ArrayRecordComponent")
  record Piece(String problem, long applied, byte[] totals, byte[] pairs, byte[] next, int checksum)
      implements NodeMessage {}
}

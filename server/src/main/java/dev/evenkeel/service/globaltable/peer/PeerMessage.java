package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.platform.environment.PeerTransport;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/// A request to another region, or its response. Any request may get a [Failure].
public sealed interface PeerMessage {
  /// The most keys in a repair or in a report.
  int KEYS_MAX = 200;

  /// The most items in one [Replicate].
  int ITEMS_MAX = 20_000;

  /// Identifies the two replicas between which a request travels.
  ///
  /// @param id see [GlobalDefinition]
  record Link(String table, long id, int sender, int receiver) {}

  /// Redeems the invitation that signs the request. The response is [Paired].
  record Pair(PeerTransport.Address sender) implements PeerMessage {}

  /// The key with which the new peer must sign its requests.
  record Paired(String keyId, String secret) implements PeerMessage {}

  /// Wraps every request but [Pair] and [Identify]. The response is that of the request, or
  /// [Unidentified].
  ///
  /// @param run the run of the sending process
  /// @param witnessed the last run of the receiver that the sender has stored, or 0
  record Stamped(long run, long witnessed, PeerMessage request) implements PeerMessage {}

  /// The request was not served, because the sender has not witnessed the receiving process's run.
  record Unidentified() implements PeerMessage {}

  /// Requests the receiver's history. If the sender has witnessed another one, the receiver stops
  /// as a copy. The response is [Identified].
  record Identify(List<Long> witnessed) implements PeerMessage {}

  /// The runs of a region's history, oldest first.
  record Identified(List<Long> runs) implements PeerMessage {}

  /// Checks that the receiver could hold a new replica. The response is [Done].
  ///
  /// @param table empty to check only the connection
  /// @param regions the other regions of the table, with which the receiver must be paired
  record Probe(String table, List<String> regions) implements PeerMessage {}

  /// Checks both directions: the receiver sends a [Probe] back. The response is [Done].
  record CallBack() implements PeerMessage {}

  /// Passes on the sender's definition, and creates the replica if it is new. The response is
  /// [State] or [Absent].
  ///
  /// @param partitions the number of partitions in the sender's region
  record Exchange(Link link, GlobalTable sender, int partitions) implements PeerMessage {}

  /// The current state of a replica, with its region's latest report.
  ///
  /// @param isIdle whether the table has no local change in progress
  /// @param wallMicros the time on the region's clock
  record State(
      GlobalTable global,
      boolean isIdle,
      boolean isDeletionProtected,
      RegionReport report,
      long wallMicros)
      implements PeerMessage {}

  /// The region does not have the replica.
  ///
  /// @param isNameTaken whether it cannot create the replica, because another table has the name
  record Absent(boolean isNameTaken) implements PeerMessage {}

  /// Requests the next generation from the coordinator. The response is [Done].
  record Propose(Link link, GlobalDefinition next) implements PeerMessage {}

  /// Requests a new, empty replica in place of the sender's outdated one. The response is [Done].
  record Rejoin(Link link) implements PeerMessage {}

  /// Writes those items that are newer than the receiver's. The response is [Replicated].
  record Replicate(Link link, List<VersionedItem> items) implements PeerMessage {}

  /// @param failed the indexes of the items that must be sent again
  /// @param reason why one of them failed
  record Replicated(List<Integer> failed, String reason) implements PeerMessage {}

  /// Compares a range of keys. The response is [Done] if the digests are equal, otherwise
  /// [Different].
  ///
  /// @param floor the digest omits the tombstones up to this time
  record Compare(Link link, Bytes from, Bytes to, long floor, Bytes digest) implements PeerMessage {
    /// Returns the digest of the entries that are not collectable at the floor.
    public static Bytes digest(List<VersionPage.Entry> entries, long floor) {
      WireWriter out = new WireWriter(entries.size() * Long.SIZE);
      entries.stream()
          .filter(entry -> !entry.isCollectable(floor))
          .forEach(entry -> entry.write(out));
      try {
        return new Bytes(MessageDigest.getInstance("SHA-256").digest(out.finish()));
      } catch (NoSuchAlgorithmException e) {
        throw new AssertionError("every Java platform has SHA-256", e);
      }
    }
  }

  /// The receiver's versions from the start of the compared range.
  record Different(VersionPage page) implements PeerMessage {}

  /// Gives the receiver's items with these keys new versions. The response is [Done].
  record Rewrite(Link link, List<BinaryItem> keys) implements PeerMessage {}

  /// Changes the auto scaling of the receiver's replica. The response is [Scaled].
  record Scale(Link link, List<ScalingSetting> changes) implements PeerMessage {}

  /// The auto scaling of every capacity of the replica.
  record Scaled(List<ScalingSetting> settings) implements PeerMessage {}

  record Done() implements PeerMessage {}

  record Failure(ApiException error) implements PeerMessage {}
}

package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.LinkState;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Replication;
import dev.evenkeel.replication.partition.ReplicationChanges;
import dev.evenkeel.replication.partition.VersionScan;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One locally led partition, and the replica in another region that it sends to.
///
/// @param all returns the partition's current senders, one for each peer
record Sender(
    SendContext context, StorageReplica replica, Outbox outbox, Supplier<List<Sender>> all) {
  private long id() {
    return outbox.link().id();
  }

  /// Returns the number of the receiving replica.
  int peer() {
    return outbox.link().receiver();
  }

  /// Returns the applied state of the link, or null if the partition no longer has it.
  @Nullable LinkState saved() {
    @Nullable Replication replication = replica.schema().replication();
    return replication == null || replication.id() != id()
        ? null
        : replica.global().state().link(peer());
  }

  /// Changes the state of the link through the partition's log. Blocks.
  void save(UnaryOperator<LinkState> change) throws IOException {
    replica.scrub().propose(changes().ofLink(peer(), change));
  }

  ReplicationChanges changes() {
    return new ReplicationChanges(replica.partition(), id());
  }

  /// Reads a page of the partition's items and tombstones. Blocks.
  VersionScan.Result read(Bytes from, Bytes to, int entriesMax) throws IOException {
    return replica
        .global()
        .read(
            new Request.ReadVersions(replica.group(), id(), from, to, entriesMax),
            Request.BATCH_BYTES);
  }
}

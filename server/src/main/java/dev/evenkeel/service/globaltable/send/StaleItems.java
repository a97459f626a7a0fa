package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.Replication;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.service.globaltable.peer.Fences;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Deletes the items that a replica has only because its region was put back to an earlier copy.
/// The peers no longer send their tombstones. Methods block.
record StaleItems(Sender sender) {
  /// Deletes the items that come from the copy, if the replica is being refilled.
  ///
  /// @param missing live here, and absent from the sender's peer although they are below its floor
  /// @param deleted live here, and older than a tombstone that the peer no longer sends
  void discard(List<VersionedItem> missing, List<VersionedItem> deleted) throws IOException {
    TableSchema table = sender.outbox().table();
    Fences.@Nullable Fence fence =
        missing.isEmpty() && deleted.isEmpty() ? null : sender.context().fences().find(table.id());
    if (fence == null) {
      return;
    }
    @Nullable Replication replication = sender.replica().schema().replication();
    if (replication == null || !fence.isRefilledBy(replication.membership())) {
      throw new IOException("the replica is waiting for its refill");
    }
    // After an undone recovery or with a slow clock, a write that the peer has never received can
    // be below its floor too. Without a tombstone, such an item is reported as damage.
    Predicate<VersionedItem> isStale =
        item ->
            item.version().replica() != replication.self()
                || item.version().micros() < fence.sinceMicros();
    List<VersionedItem> tombstones =
        Stream.concat(missing.stream().filter(isStale), deleted.stream())
            .map(item ->
                new VersionedItem(
                    VersionedItem.key(table.keys(), item.attributes()),
                    item.version().expired(),
                    true))
            .toList();
    sendToPeers(replication, tombstones);
    apply(tombstones);
  }

  /// A peer that is being filled or refilled itself may have accepted the items from this replica.
  private void sendToPeers(Replication replication, List<VersionedItem> tombstones)
      throws IOException {
    List<Sender> all = sender.all().get();
    if (!all.stream().map(Sender::peer).toList().equals(replication.peers())
        || !all.stream().allMatch(each -> each.outbox().send(tombstones).join())) {
      throw new IOException("a peer has not acknowledged the deletion of stale items");
    }
  }

  private void apply(List<VersionedItem> tombstones) throws IOException {
    Outbox outbox = sender.outbox();
    List<ItemWrite> writes =
        tombstones.stream()
            .map(each ->
                ItemWrite.of(
                    outbox.table(),
                    each.attributes(),
                    new ItemWrite.Change.Replicate(outbox.link().id(), sender.peer(), each)))
            .toList();
    if (!writes.isEmpty()
        && !sender.context().router().writeEach(writes).stream()
            .allMatch(WriteOutcome.Part.Done.class::isInstance)) {
      throw new IOException("cannot delete a stale item yet");
    }
  }
}

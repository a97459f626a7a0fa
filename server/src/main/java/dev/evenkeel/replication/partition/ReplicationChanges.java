package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.LinkState;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// The changes that the sender of a global table's partition makes to that partition. Each has no
/// effect once the partition belongs to another global table, or to none.
///
/// @param id see `GlobalDefinition`
public record ReplicationChanges(Partition partition, long id) {
  /// Changes the state of the link to one peer.
  public Correction ofLink(int peer, UnaryOperator<LinkState> change) {
    return (latest, schema) -> {
      ReplicationState before = state(latest, schema);
      ReplicationState after = before.withLink(peer, change);
      return Correction.Effect.of(
          after.equals(before)
              ? List.of()
              : List.of(
                  new Command.Mutation.Put(
                      StoredKeys.replicationState(partition.group()), after.encode())));
    };
  }

  /// Deletes those of the tombstones that are unchanged and at or below the floor.
  ///
  /// @param checked the peers that no longer need the expiries among the tombstones. The expiries
  ///   are kept if the partition has any other peer.
  public Correction collecting(List<VersionPage.Entry> tombstones, List<Integer> checked) {
    return (latest, schema) -> {
      long floor = state(latest, schema).floor();
      boolean isChecked =
          schema.replication() != null && checked.containsAll(schema.replication().peers());
      List<Command.Mutation> mutations = new ArrayList<>();
      for (VersionPage.Entry tombstone : tombstones) {
        byte[] key = versionKey(tombstone);
        byte[] stored = latest.get(key);
        if (stored != null
            && VersionRecord.decode(stored).version().equals(tombstone.version())
            && tombstone.isCollectable(floor)
            && (isChecked || !tombstone.version().isExpiry())) {
          mutations.add(new Command.Mutation.Delete(key));
        }
      }
      return Correction.Effect.of(mutations);
    };
  }

  /// Returns the stored key of an entry's version record.
  public byte[] versionKey(VersionPage.Entry entry) {
    return StoredKeys.at(partition.table(), StoredKeys.Kind.ITEM_VERSION, entry.place());
  }

  private ReplicationState state(Correction.Latest latest, PartitionSchema schema)
      throws IOException {
    return schema.replication() == null || schema.replication().id() != id
        ? ReplicationState.NONE
        : ReplicationState.decode(latest.get(StoredKeys.replicationState(partition.group())));
  }
}

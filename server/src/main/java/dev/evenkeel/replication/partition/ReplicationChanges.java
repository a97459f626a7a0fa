package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.LinkState;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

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

  /// Deletes those of the version records that are tombstones at or below the floor.
  public Correction collecting(List<byte[]> keys) {
    return (latest, schema) -> {
      long floor = state(latest, schema).floor();
      List<Command.Mutation> mutations = new ArrayList<>();
      for (byte[] key : keys) {
        byte[] stored = latest.get(key);
        @Nullable VersionRecord record = stored == null ? null : VersionRecord.decode(stored);
        if (record != null && record.deletedKey() != null && record.version().micros() <= floor) {
          mutations.add(new Command.Mutation.Delete(key));
        }
      }
      return Correction.Effect.of(mutations);
    };
  }

  private ReplicationState state(Correction.Latest latest, PartitionSchema schema)
      throws IOException {
    return schema.replication() == null || schema.replication().id() != id
        ? ReplicationState.NONE
        : ReplicationState.decode(latest.get(StoredKeys.replicationState(partition.group())));
  }
}

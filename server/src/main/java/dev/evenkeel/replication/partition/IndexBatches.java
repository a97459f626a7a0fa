package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import java.util.ArrayList;
import java.util.List;

/// Evaluates global index batches on the leader of an index partition. See the package
/// documentation.
final class IndexBatches {
  private IndexBatches() {}

  static byte[] positionKey(long group, IndexBatch batch) {
    return StoredKeys.indexPosition(group, batch.base());
  }

  /// @param stored the latest state of the index's position
  static Verdict evaluate(
      long group, IndexBatch batch, SpeculativeState.Known.Value stored, long micros) {
    BinaryItem item = stored.item();
    if (IndexPosition.of(item).exceeds(batch.from())) {
      return new Verdict.Respond(new WriteOutcome.ConditionFailed(item), stored.dependsOn());
    }
    List<Command.Mutation> mutations = new ArrayList<>(batch.changes().size() + 1);
    for (IndexBatch.Change change : batch.changes()) {
      byte[] key = change.key().array();
      byte[] entry = change.item();
      mutations.add(
          entry == null ? new Command.Mutation.Delete(key) : new Command.Mutation.Put(key, entry));
    }
    BinaryItem after = batch.to().toItem();
    mutations.add(new Command.Mutation.Put(positionKey(group, batch), after.bytes()));
    for (long child : batch.children()) {
      mutations.add(
          new Command.Mutation.Put(StoredKeys.indexPosition(group, child), after.bytes()));
    }
    PartitionStats statsDelta =
        PartitionStats.ofItems(batch.size().entries(), batch.size().bytes());
    return new Verdict.Propose(
        List.of(new Verdict.Entry(micros, statsDelta, mutations)), Verdict.CHANGED);
  }
}

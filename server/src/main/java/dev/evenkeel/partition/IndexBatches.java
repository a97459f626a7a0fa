package dev.evenkeel.partition;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.IndexBatch;
import dev.evenkeel.message.IndexPosition;
import dev.evenkeel.message.WriteOutcome;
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
  static Verdict judge(long group, IndexBatch batch, NewestState.Known.Value stored, long micros) {
    BinaryItem item = stored.item();
    if (!IndexPosition.of(item).equals(batch.from())) {
      return new Verdict.Answer(new WriteOutcome.ConditionFailed(item), stored.dependsOn());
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
    for (long heir : batch.heirs()) {
      mutations.add(new Command.Mutation.Put(StoredKeys.indexPosition(group, heir), after.bytes()));
    }
    Growth growth = Growth.ofItems(batch.size().entries(), batch.size().bytes());
    return new Verdict.Propose(
        List.of(new Verdict.Entry(micros, growth, mutations)), Verdict.CHANGED);
  }
}

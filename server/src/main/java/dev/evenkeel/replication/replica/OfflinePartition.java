package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.KeyText;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.LockTable;
import dev.evenkeel.replication.partition.PartitionStats;
import dev.evenkeel.replication.partition.RangeCounter;
import dev.evenkeel.replication.partition.SpeculativeState;
import dev.evenkeel.replication.partition.SplitEntry;
import dev.evenkeel.replication.partition.Verdict;
import dev.evenkeel.replication.partition.WriteEvaluator;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Changes a partition that no group serves, with the same code as a leader. The results depend
/// only on the arguments and the partition's data, so nodes can compute them independently. Methods
/// block.
public final class OfflinePartition {
  private final ItemStore store;
  private final Partition partition;
  private ReplicaState state;

  /// @param store must contain the partition's data as of the state
  public OfflinePartition(ItemStore store, ReplicaState state) {
    this.store = store;
    this.partition = state.partition();
    this.state = state;
  }

  public PartitionSchema schema() throws IOException {
    byte @Nullable [] stored = store.get(StoredKeys.partitionSchema(partition.group()));
    return stored == null ? PartitionSchema.NONE : SchemaCodec.decodePartition(stored);
  }

  /// Continues after a later slot, so that the slots in between are never used.
  public void skipTo(long slot) {
    state = state.afterBarrier(slot);
  }

  /// Applies a request that has no conditions.
  ///
  /// @param micros a lower bound for the commit time
  public void change(Request.Change request, long micros) throws IOException {
    WriteEvaluator evaluator = evaluator();
    evaluator.begin(
        schema(),
        LockTable.load(store, partition),
        ReplicationState.decode(store.get(StoredKeys.replicationState(partition.group()))));
    if (evaluator.of(request).evaluate(after(micros), true)
        instanceof Verdict.Propose(var entries, _)) {
      for (Verdict.Entry entry : entries) {
        Command command =
            new Command(
                after(entry.micros()),
                state.order().barrier(),
                entry.statsDelta(),
                entry.mutations());
        apply(new Value.Command(command.encode()));
      }
    }
  }

  private long after(long micros) {
    return Math.max(micros, state.newestCommit() + 1);
  }

  /// Splits the partition even if it holds locks, and returns the parent's last state.
  public ReplicaState split(Split split) throws IOException {
    PartitionStats left = count(partition.split(split.at(), split.first()).getFirst());
    apply(
        new Value.Split(
            Ballot.NONE, new SplitEntry(split.first(), split.at(), after(0), left).encode()));
    return state;
  }

  /// Corrects the totals after items were written directly to the store.
  public void recount() throws IOException {
    state =
        state
            .restoring(state.appliedSlot(), count(partition), state.order(), new byte[0])
            .restored();
  }

  /// Stores the partition as a replica of a new group, which has no log and no promises.
  public void formGroup(Configuration members) throws IOException {
    state =
        state.withBase(state.appliedSlot(), state.appliedSlot(), members).withPromise(Ballot.NONE);
    try (Batch batch = store.batch()) {
      batch.put(StoredKeys.replicaState(partition.group()), state.encode());
      store.writeBlocking(batch);
    }
  }

  private PartitionStats count(Partition range) throws IOException {
    try (RangeCounter counter = evaluator().startCounting(range)) {
      while (counter.step(Integer.MAX_VALUE)) {
        // Each step adds to the total.
      }
      return counter.total();
    }
  }

  private WriteEvaluator evaluator() {
    return new WriteEvaluator(partition, store, new SpeculativeState(store), state::totals);
  }

  private void apply(Value value) throws IOException {
    try (Batch batch = store.batch()) {
      state =
          ChosenEntry.apply(
              new Entry(state.appliedSlot() + 1, Ballot.NONE, value), state, store, batch, _ -> {});
      store.writeBlocking(batch);
    }
  }

  /// Puts or deletes an item, with its local index entries. Ignores keys outside the partition's
  /// items.
  ///
  /// @param item null for a deletion
  public void load(TableSchema table, byte[] key, byte @Nullable [] item, long micros)
      throws IOException {
    if (!StoredKeys.isItem(key) || !PartitionKeys.isIn(partition, key)) {
      return;
    }
    byte @Nullable [] keyed = item == null ? store.get(key) : item;
    if (keyed != null) {
      ItemWrite.Change change =
          item == null
              ? ItemWrite.Change.Delete.INSTANCE
              : new ItemWrite.Change.Put(BinaryItem.wrap(item));
      change(
          new Request.Write(partition.group(), ItemWrite.of(table, BinaryItem.wrap(keyed), change)),
          micros);
      if ((store.get(key) == null) != (item == null)) {
        throw new IOException(
            "cannot write " + KeyText.of(key) + " of partition " + partition.group());
      }
    }
  }
}

package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.ChangedKeys;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.LockTable;
import dev.evenkeel.replication.partition.ParentRecord;
import dev.evenkeel.replication.partition.Proposal;
import dev.evenkeel.replication.partition.RecentChanges;
import dev.evenkeel.replication.partition.SpeculativeState;
import dev.evenkeel.replication.partition.SplitRecord;
import dev.evenkeel.replication.vector.ReplicaVectors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Applies chosen entries to the ordered store in slot order, atomically with the replica's own
/// state, and then completes the corresponding proposals. Accessed only on the serial executor,
/// except for methods marked thread-safe.
final class Applier implements ChosenEntry.Observer {
  /// The maximum number of entries in one store batch.
  private static final int BATCH_ENTRIES_MAX = 1_024;

  /// The size limit for the commands in one batch, not counting the last. A stalled store accepts
  /// small batches sooner.
  private static final long BATCH_BYTES_MAX = 1 << 20;

  private static final long SHORT_STEP_BYTES_MAX = 192 << 10;

  /// Inserting a key takes about as long as copying this many bytes.
  private static final long ENTRY_OVERHEAD_BYTES = 2 << 10;

  private final ItemStore store;
  private final ReplicaVectors vectors;
  private final long group;
  private final byte[] stateKey;
  private final byte[] schemaKey;
  private final SpeculativeState speculative;
  private final SplitListener splitListener;

  private final TimeCuts cuts;

  /// Receives the ID of each digest entry and each cut, while the store has its state.
  private final LongConsumer digestListener;

  /// Entries that are chosen but not yet applied, in slot order.
  private final Deque<Entry> chosen = new ArrayDeque<>(0);

  private long chosenBytes;

  /// Undecided proposals from an earlier leadership of this replica, in slot order.
  private final Deque<Proposal> orphans = new ArrayDeque<>(0);

  /// Slots in the current batch whose commands have no effect; see [ReplicaState#accepts].
  private final Set<Long> voided = new HashSet<>(0);

  private volatile ReplicaState state;
  private volatile PartitionSchema schema = PartitionSchema.NONE;

  private volatile ReplicationState replication = ReplicationState.NONE;
  private LockTable locks = new LockTable();
  private volatile boolean hasPendingTransactions;

  /// Null unless the partition has been split.
  private volatile @Nullable SplitRecord splitRecord;

  private volatile @Nullable ParentRecord parentRecord;

  /// The split children created by the current batch.
  private final List<ReplicaState> children = new ArrayList<>(0);

  /// Recent changes for validating transactional reads. Created on first use.
  private @Nullable RecentChanges recent;

  /// Recently changed items for cache refreshes. Created on first use.
  private @Nullable ChangedKeys changedKeys;

  private volatile boolean tracksChangedKeys;
  private volatile Runnable changeListener = () -> {};

  /// The commands in the current batch that affect in-memory state.
  private final List<TrackedCommand> tracked = new ArrayList<>(0);

  /// All commands in the current batch that have an effect.
  private final List<Command> commands = new ArrayList<>(0);

  /// A command that updates in-memory state once it is in the store.
  private record TrackedCommand(long slot, Command command) {}

  /// Why the replica stopped writing to the store; null while it participates in its group.
  private @Nullable String closedReason;

  /// Whether change records, a schema or a split were applied since the last [#takeRecorded].
  private boolean recorded;

  /// See [#takeHalves].
  private long halves;

  private boolean hasChangedItems;
  private boolean hasClientWrites;

  /// Notified of a split's children after the store has them, but before the split becomes visible
  /// to other threads.
  @FunctionalInterface
  interface SplitListener {
    void onSplit(List<ReplicaState> children);
  }

  Applier(
      ItemStore store,
      ReplicaVectors vectors,
      SpeculativeState speculative,
      ReplicaState state,
      SplitListener splitListener,
      TimeCuts cuts,
      LongConsumer digestListener) {
    this.store = store;
    this.vectors = vectors;
    this.group = state.partition().group();
    this.stateKey = StoredKeys.replicaState(group);
    this.schemaKey = StoredKeys.partitionSchema(group);
    this.speculative = speculative;
    this.state = state;
    this.splitListener = splitListener;
    this.cuts = cuts;
    this.digestListener = digestListener;
  }

  /// Returns the current applied state. Thread-safe.
  ReplicaState state() {
    return state;
  }

  /// Returns the current applied schema. Thread-safe.
  PartitionSchema schema() {
    return schema;
  }

  /// Returns the applied replication state. Thread-safe.
  ReplicationState replication() {
    return replication;
  }

  /// Returns the parent record, or null if the partition was not created by a split. Thread-safe.
  @Nullable ParentRecord parentRecord() {
    return parentRecord;
  }

  /// Returns the split record, or null if the partition has not been split. Thread-safe.
  @Nullable SplitRecord splitRecord() {
    return splitRecord;
  }

  /// Returns the applied transaction state. Call only on the serial executor.
  LockTable locks() {
    return locks;
  }

  /// Whether the partition has pending transactions. Thread-safe.
  boolean hasPendingTransactions() {
    return hasPendingTransactions;
  }

  /// Returns the transactions that have been pending since the given time or earlier. Call only on
  /// the serial executor, unless there are none.
  List<PendingTransaction> pendingTransactions(long micros) {
    return hasPendingTransactions ? locks.before(micros) : List.of();
  }

  /// Returns the tracker of recent changes, starting it if necessary. Call only on the serial
  /// executor.
  RecentChanges recent() {
    if (recent == null) {
      recent = new RecentChanges(state.appliedSlot());
    }
    return recent;
  }

  /// Starts tracking changed keys asynchronously. Idempotent and thread-safe.
  void track(Executor serial, Runnable listener) {
    changeListener = listener;
    if (!tracksChangedKeys) {
      tracksChangedKeys = true;
      serial.execute(this::changedKeys);
    }
  }

  /// Returns the tracker of changed keys, starting it if necessary. Call only on the serial
  /// executor.
  ChangedKeys changedKeys() {
    if (changedKeys == null) {
      changedKeys = new ChangedKeys(state.appliedSlot());
    }
    return changedKeys;
  }

  /// Reloads the in-memory state from the store, after the store was populated other than by
  /// applying commands.
  void load() throws IOException {
    byte[] stored = store.get(schemaKey);
    schema = stored == null ? PartitionSchema.NONE : SchemaCodec.decodePartition(stored);
    replication = ReplicationState.decode(store.get(StoredKeys.replicationState(group)));
    ParentRecord parent = ParentRecord.load(store, state.partition());
    parentRecord = parent;
    locks =
        parent != null && parent.slot() == state.appliedSlot()
            ? LockTable.ofNewChild(store, group)
            : LockTable.load(store, state.partition());
    hasPendingTransactions = !locks.isEmpty();
    recent = null;
    changedKeys = changedKeys == null ? null : new ChangedKeys(state.appliedSlot());
    splitRecord = SplitRecord.load(store, state.partition());
  }

  /// Whether change records, a schema or a split were applied since the last call.
  boolean takeRecorded() {
    boolean taken = recorded;
    recorded = false;
    return taken;
  }

  /// Returns the approximate half write units applied since the last call, or 0 if no item changed.
  /// Internal commands, such as those of scrub, must not make an idle table look active.
  long takeHalves() {
    long taken = hasChangedItems ? halves : 0;
    halves = 0;
    hasChangedItems = false;
    hasClientWrites = false;
    return taken;
  }

  /// Whether [#takeHalves] would include writes other than those of a bulk put.
  boolean hasClientWrites() {
    return hasClientWrites;
  }

  private boolean isTracked(Command command) {
    if (recent != null || changedKeys != null) {
      return true;
    }
    for (Command.Mutation mutation : command.mutations()) {
      boolean isChangeRecord = mutation instanceof Command.Mutation.RecordChange;
      if (isChangeRecord
          || isSchema(mutation)
          || isReplication(mutation)
          || !LockTable.isUntouchedBy(mutation)) {
        return true;
      }
    }
    return false;
  }

  private boolean isSchema(Command.Mutation mutation) {
    return mutation instanceof Command.Mutation.Put(var key, _) && Arrays.equals(key, schemaKey);
  }

  private static boolean isReplication(Command.Mutation mutation) {
    return mutation instanceof Command.Mutation.Put(var key, _)
        && StoredKeys.isOf(StoredKeys.Kind.REPLICATION_STATE, key);
  }

  private void track(TrackedCommand applied) {
    locks.apply(applied.command.mutations());
    hasPendingTransactions = !locks.isEmpty();
    for (Command.Mutation mutation : applied.command.mutations()) {
      if (mutation instanceof Command.Mutation.Put(_, var value) && isSchema(mutation)) {
        schema = SchemaCodec.decodePartition(value);
        replication = schema.replication() == null ? ReplicationState.NONE : replication;
        recorded = true;
      } else if (mutation instanceof Command.Mutation.Put(_, var value)
          && isReplication(mutation)) {
        replication = decodeReplication(value);
        recorded = true;
      }
      recorded |= mutation instanceof Command.Mutation.RecordChange;
    }
    ChangedKeys keys = changedKeys;
    if (keys != null) {
      keys.track(applied.command.mutations(), applied.slot);
      changeListener.run();
    }
    RecentChanges changes = recent;
    if (changes != null) {
      changes.track(applied.command.mutations(), applied.slot);
    }
  }

  private static ReplicationState decodeReplication(byte[] stored) {
    try {
      return ReplicationState.decode(stored);
    } catch (IOException e) {
      throw new IllegalStateException("cannot decode the replication state", e);
    }
  }

  /// Queues the next chosen entry. Entries must arrive exactly once and without gaps.
  void choose(Entry entry) {
    Entry last = chosen.peekLast();
    requireNext(entry, last == null ? state.appliedSlot() : last.slot());
    chosen.add(entry);
    chosenBytes += entry.value().size();
  }

  /// Returns the size of the entries that are chosen but not yet applied.
  long backlogBytes() {
    return chosenBytes;
  }

  private static void requireNext(Entry entry, long before) {
    if (entry.slot() != before + 1) {
      throw new AssertionError("slot " + entry.slot() + " is applied after " + before);
    }
  }

  /// Removes and returns the entries that are chosen but not yet applied.
  List<Entry> takeChosen() {
    List<Entry> all = List.copyOf(chosen);
    chosen.clear();
    chosenBytes = 0;
    return all;
  }

  /// Orphans the proposals in flight when the replica loses leadership. A later leader decides
  /// their outcome.
  void orphan() {
    orphans.addAll(speculative.removeAll());
  }

  /// Stops applying when the replica leaves its group, so that work in progress cannot write
  /// deleted data back to the store.
  void end(String reason) {
    closedReason = reason;
    vectors.drop(group);
    abandon(reason);
  }

  private void requireOpen() throws IOException {
    if (closedReason != null) {
      throw new IOException(closedReason);
    }
  }

  /// Completes all undecided proposals with an unknown outcome.
  void abandon(String reason) {
    orphan();
    List<Proposal> all = List.copyOf(orphans);
    orphans.clear();
    all.forEach(proposal -> proposal.lost(reason));
  }

  /// Completes the given orphans with an unknown outcome, if they are still undecided.
  void abandon(Collection<Proposal> proposals, String reason) {
    for (Proposal proposal : proposals) {
      if (orphans.remove(proposal)) {
        proposal.lost(reason);
      }
    }
  }

  /// Times out the requests that have waited too long for an undecided proposal.
  void expire(long now) {
    String reason = "the write was not decided before its deadline";
    speculative.inSlotOrder().forEach(proposal -> proposal.expire(now, reason));
    orphans.forEach(proposal -> proposal.expire(now, reason));
  }

  /// Whether any request is waiting for an orphaned proposal.
  boolean hasAwaitedOrphans() {
    return !orphans.isEmpty() && orphans.stream().anyMatch(Proposal::isAwaited);
  }

  List<Proposal> orphans() {
    return List.copyOf(orphans);
  }

  /// Whether the queued entries take too long to apply on a shared thread.
  boolean needsLongStep() {
    long bytes = 0;
    for (Entry entry : chosen) {
      bytes +=
          ENTRY_OVERHEAD_BYTES
              + (entry.value() instanceof Value.Command(var command) ? command.length : 0);
      if (bytes > SHORT_STEP_BYTES_MAX) {
        return true;
      }
    }
    return false;
  }

  /// Applies all queued entries.
  ///
  /// @throws IOException if the store rejects writes; the caller should retry
  void apply() throws IOException {
    while (!chosen.isEmpty()) {
      List<TimeCuts.Cut> ahead = cuts.ahead(state);
      List<Entry> entries = nextBatch(ahead);
      if (ahead.isEmpty()) {
        write(entries);
      } else {
        writeAcross(entries, ahead);
      }
      for (Entry entry : entries) {
        chosenBytes -= chosen.remove().value().size();
        halves +=
            entry.value() instanceof Value.Command(var bytes)
                ? Capacity.writeHalves(0, bytes.length)
                : 0;
        end(entry);
      }
      voided.clear();
    }
  }

  /// Notifies the listener of the cuts that the batch passes. An empty command counts as part of
  /// the cut, so that an idle partition still has the state of its snapshot afterwards.
  private void writeAcross(List<Entry> entries, List<TimeCuts.Cut> ahead) throws IOException {
    Entry first = entries.getFirst();
    List<TimeCuts.Cut> passed = ahead.stream().filter(cut -> isAfter(first, cut)).toList();
    if (passed.isEmpty() || !(first.value() instanceof Value.Command(var bytes))) {
      write(entries);
      return;
    }
    Command command = command(first.slot(), bytes);
    if (state.isSplit() || !state.accepts(command)) {
      write(entries);
    } else if (command.mutations().isEmpty()) {
      write(entries);
      passed.forEach(cut -> digestListener.accept(cut.id()));
    } else {
      passed.forEach(cut -> digestListener.accept(cut.id()));
      write(entries);
    }
  }

  private static boolean isAfter(Entry entry, TimeCuts.Cut cut) {
    return entry.value() instanceof Value.Command(var bytes)
        && Command.commitMicros(ByteBuffer.wrap(bytes)) > cut.micros();
  }

  /// Returns the entries for the next batch.
  private List<Entry> nextBatch(List<TimeCuts.Cut> ahead) {
    List<Entry> entries = new ArrayList<>(Math.min(chosen.size(), BATCH_ENTRIES_MAX));
    long bytes = 0;
    for (Entry entry : chosen) {
      boolean isFull = entries.size() == BATCH_ENTRIES_MAX || bytes >= BATCH_BYTES_MAX;
      boolean isAlone =
          ChosenEntry.needsOwnBatch(entry)
              || (!ahead.isEmpty() && ahead.stream().anyMatch(cut -> isAfter(entry, cut)));
      if (isFull || (isAlone && !entries.isEmpty())) {
        break;
      }
      entries.add(entry);
      if (isAlone) {
        break;
      }
      bytes += entry.value() instanceof Value.Command(var command) ? command.length : 0;
    }
    return entries;
  }

  private void write(List<Entry> entries) throws IOException {
    requireOpen();
    ReplicaState next = state;
    voided.clear();
    tracked.clear();
    commands.clear();
    children.clear();
    try (Batch batch = store.batch()) {
      for (Entry entry : entries) {
        requireNext(entry, next.appliedSlot());
        next = ChosenEntry.apply(entry, next, store, batch, this);
        // Recovery uses the promise to tell whether the log holds the entries that were applied.
        next = entry.ballot().isAbove(next.promised()) ? next.withPromise(entry.ballot()) : next;
      }
      batch.put(stateKey, next.encode());
      store.write(batch);
    }
    tracked.forEach(this::track);
    tracked.clear();
    vectors.onApplied(group, commands);
    commands.clear();
    if (!children.isEmpty()) {
      splitRecord =
          new SplitRecord(
              entries.getLast().slot(), children.stream().map(ReplicaState::partition).toList());
      recorded = true;
      vectors.onSplit(group, splitRecord.children());
      splitListener.onSplit(List.copyOf(children));
    }
    // Publish the state last, so that a thread that sees the slot as applied also sees its schema.
    state = next;
    if (entries.getLast().value() instanceof Value.Command(var bytes)) {
      Command.digestId(bytes).ifPresent(digestListener);
    }
  }

  /// Skips decoding on the proposer, where the chosen array is the same instance that was proposed.
  @Override
  @SuppressWarnings("ReferenceEquality")
  public Command command(long slot, byte[] bytes) {
    for (Proposal proposal : speculative.inSlotOrder()) {
      if (proposal.slot >= slot) {
        return proposal.slot == slot && proposal.bytes == bytes
            ? proposal.command
            : Command.decode(ByteBuffer.wrap(bytes));
      }
    }
    return Command.decode(ByteBuffer.wrap(bytes));
  }

  @Override
  public void onApplied(long slot, Command command) {
    if (!hasClientWrites && command.changesItems()) {
      hasChangedItems = true;
      hasClientWrites = !command.isOfBulkPut();
    }
    commands.add(command);
    if (isTracked(command)) {
      tracked.add(new TrackedCommand(slot, command));
    }
  }

  @Override
  public void onVoided(long slot) {
    voided.add(slot);
  }

  @Override
  public void onSplit(List<ReplicaState> states) {
    children.addAll(states);
  }

  private void end(Entry entry) {
    Proposal oldest = speculative.oldest();
    while (oldest != null && oldest.slot <= entry.slot()) {
      speculative.removeOldest();
      end(oldest, entry);
      oldest = speculative.oldest();
    }
    while (!orphans.isEmpty() && orphans.getFirst().slot <= entry.slot()) {
      end(orphans.removeFirst(), entry);
    }
  }

  private void end(Proposal proposal, Entry entry) {
    if (voided.contains(entry.slot())) {
      proposal.displaced();
    } else if (proposal.slot < entry.slot()) {
      proposal.lost("the write's slot was decided without this replica");
    } else if (entry.value() instanceof Value.Command(var bytes)
        && Arrays.equals(bytes, proposal.bytes)) {
      proposal.applied();
    } else {
      proposal.displaced();
    }
  }

  /// Replaces the replica's state, atomically with the contents of the batch.
  void replace(ReplicaState next, @Nullable Batch with) throws IOException {
    requireOpen();
    if (!next.mayFollow(state)) {
      throw new AssertionError("replica state regresses from " + state + " to " + next);
    }
    if (with == null) {
      try (Batch batch = store.batch()) {
        batch.put(stateKey, next.encode());
        store.write(batch);
      }
    } else {
      with.put(stateKey, next.encode());
      store.write(with);
    }
    state = next;
  }
}

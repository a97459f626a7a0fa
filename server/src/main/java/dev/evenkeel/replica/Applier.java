package dev.evenkeel.replica;

import dev.evenkeel.codec.SchemaCodec;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.Unsettled;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.model.PartitionSchema;
import dev.evenkeel.partition.ChangedKeys;
import dev.evenkeel.partition.Command;
import dev.evenkeel.partition.Ending;
import dev.evenkeel.partition.Locks;
import dev.evenkeel.partition.NewestState;
import dev.evenkeel.partition.Origin;
import dev.evenkeel.partition.Proposal;
import dev.evenkeel.partition.RecentChanges;
import dev.evenkeel.paxos.Entry;
import dev.evenkeel.paxos.Value;
import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.ItemStore;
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
import org.jspecify.annotations.Nullable;

/// Applies chosen entries to the ordered store in slot order, atomically with the replica's own
/// state, and then completes the corresponding proposals. Accessed only on the serial executor,
/// except for methods marked thread-safe.
final class Applier implements ChosenEntry.Follower {
  /// The maximum number of entries in one store batch.
  private static final int BATCH_ENTRIES_MAX = 1_024;

  /// The size limit for the commands in one batch, not counting the last. A stalled store accepts
  /// small batches sooner.
  private static final long BATCH_BYTES_MAX = 1 << 20;

  private final ItemStore store;
  private final long group;
  private final byte[] stateKey;
  private final byte[] schemaKey;
  private final NewestState newest;
  private final Births births;

  /// Entries that are chosen but not yet applied, in slot order.
  private final Deque<Entry> chosen = new ArrayDeque<>(0);

  /// Undecided proposals from an earlier leadership of this replica, in slot order.
  private final Deque<Proposal> orphans = new ArrayDeque<>(0);

  /// Slots in the current batch whose commands have no effect; see [ReplicaState#takes].
  private final Set<Long> voided = new HashSet<>(0);

  private volatile ReplicaState state;
  private volatile PartitionSchema schema = PartitionSchema.NONE;

  private Locks locks = new Locks();
  private volatile boolean hasUnsettled;

  /// Null unless the partition has been split.
  private volatile @Nullable Ending ending;

  private volatile @Nullable Origin origin;

  /// The split children created by the current batch.
  private final List<ReplicaState> born = new ArrayList<>(0);

  /// Recent changes for validating transactional reads. Created on first use.
  private @Nullable RecentChanges recent;

  /// Recently changed items for cache refreshes. Created on first use.
  private @Nullable ChangedKeys followed;

  private volatile boolean isFollowed;

  /// The commands in the current batch that affect in-memory state.
  private final List<Noticed> noticed = new ArrayList<>(0);

  /// A command that updates in-memory state once it is in the store.
  private record Noticed(long slot, Command command) {}

  /// Why the replica stopped writing to the store; null while it participates in its group.
  private @Nullable String ended;

  /// Whether change records were applied since the last call to [#takeRecorded].
  private boolean recorded;

  /// See [#takeHalves].
  private long halves;

  /// Notified of a split's children after the store has them, but before the split becomes visible
  /// to other threads.
  @FunctionalInterface
  interface Births {
    void born(List<ReplicaState> children);
  }

  Applier(ItemStore store, NewestState newest, ReplicaState state, Births births) {
    this.store = store;
    this.group = state.partition().group();
    this.stateKey = StoredKeys.replicaState(group);
    this.schemaKey = StoredKeys.partitionSchema(group);
    this.newest = newest;
    this.state = state;
    this.births = births;
  }

  /// Returns the current applied state. Thread-safe.
  ReplicaState state() {
    return state;
  }

  /// Returns the current applied schema. Thread-safe.
  PartitionSchema schema() {
    return schema;
  }

  /// Returns the parent record, or null if the partition was not created by a split. Thread-safe.
  @Nullable Origin origin() {
    return origin;
  }

  /// Returns the split record, or null if the partition has not been split. Thread-safe.
  @Nullable Ending ending() {
    return ending;
  }

  /// Returns the applied transaction state. Call only on the serial executor.
  Locks locks() {
    return locks;
  }

  /// Whether the partition has pending transactions. Thread-safe.
  boolean hasUnsettled() {
    return hasUnsettled;
  }

  /// Returns the transactions that have been pending since the given time or earlier. Call only on
  /// the serial executor, unless there are none.
  List<Unsettled> unsettled(long micros) {
    return hasUnsettled ? locks.before(micros) : List.of();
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
  void follow(Executor serial) {
    if (!isFollowed) {
      isFollowed = true;
      serial.execute(this::followed);
    }
  }

  /// Returns the tracker of changed keys, starting it if necessary. Call only on the serial
  /// executor.
  ChangedKeys followed() {
    if (followed == null) {
      followed = new ChangedKeys(state.appliedSlot());
    }
    return followed;
  }

  /// Reloads the in-memory state from the store, after the store was populated other than by
  /// applying commands.
  void load() throws IOException {
    byte[] stored = store.get(schemaKey);
    schema = stored == null ? PartitionSchema.NONE : SchemaCodec.decodePartition(stored);
    locks = Locks.load(store, state.partition());
    hasUnsettled = !locks.isEmpty();
    recent = null;
    followed = followed == null ? null : new ChangedKeys(state.appliedSlot());
    origin = Origin.load(store, state.partition());
    ending = Ending.load(store, state.partition());
  }

  /// Whether change records were applied since the last call.
  boolean takeRecorded() {
    boolean taken = recorded;
    recorded = false;
    return taken;
  }

  /// Returns the approximate half write units applied since the last call.
  long takeHalves() {
    long taken = halves;
    halves = 0;
    return taken;
  }

  private boolean isNoticed(Command command) {
    if (recent != null || followed != null) {
      return true;
    }
    for (Command.Mutation mutation : command.mutations()) {
      boolean isNote = mutation instanceof Command.Mutation.Note;
      if (isNote || isSchema(mutation) || !Locks.isUntouchedBy(mutation)) {
        return true;
      }
    }
    return false;
  }

  private boolean isSchema(Command.Mutation mutation) {
    return mutation instanceof Command.Mutation.Put(var key, _) && Arrays.equals(key, schemaKey);
  }

  private void follow(Noticed applied) {
    locks.follow(applied.command.mutations());
    hasUnsettled = !locks.isEmpty();
    for (Command.Mutation mutation : applied.command.mutations()) {
      if (mutation instanceof Command.Mutation.Put(_, var value) && isSchema(mutation)) {
        schema = SchemaCodec.decodePartition(value);
      }
      recorded |= mutation instanceof Command.Mutation.Note;
    }
    ChangedKeys keys = followed;
    if (keys != null) {
      keys.follow(applied.command.mutations(), applied.slot);
    }
    RecentChanges changes = recent;
    if (changes != null) {
      changes.follow(applied.command.mutations(), applied.slot);
    }
  }

  /// Queues the next chosen entry. Entries must arrive exactly once and without gaps.
  void choose(Entry entry) {
    Entry last = chosen.peekLast();
    requireNext(entry, last == null ? state.appliedSlot() : last.slot());
    chosen.add(entry);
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
    return all;
  }

  /// Orphans the proposals in flight when the replica loses leadership. A later leader decides
  /// their outcome.
  void orphan() {
    orphans.addAll(newest.removeAll());
  }

  /// Stops applying when the replica leaves its group, so that work in progress cannot write
  /// deleted data back to the store.
  void end(String reason) {
    ended = reason;
    abandon(reason);
  }

  private void requirePart() throws IOException {
    if (ended != null) {
      throw new IOException(ended);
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
  void abandon(Collection<Proposal> those, String reason) {
    for (Proposal proposal : those) {
      if (orphans.remove(proposal)) {
        proposal.lost(reason);
      }
    }
  }

  /// Times out the requests that have waited too long for an undecided proposal.
  void expire(long now) {
    String reason = "the write was not decided before its deadline";
    newest.inSlotOrder().forEach(proposal -> proposal.expire(now, reason));
    orphans.forEach(proposal -> proposal.expire(now, reason));
  }

  /// Whether any request is waiting for an orphaned proposal.
  boolean hasAwaitedOrphans() {
    return !orphans.isEmpty() && orphans.stream().anyMatch(Proposal::isAwaited);
  }

  List<Proposal> orphans() {
    return List.copyOf(orphans);
  }

  /// Applies all queued entries.
  ///
  /// @throws IOException if the store rejects writes; the caller should retry
  void apply() throws IOException {
    while (!chosen.isEmpty()) {
      List<Entry> entries = oldest();
      write(entries);
      for (Entry entry : entries) {
        chosen.remove();
        halves +=
            entry.value() instanceof Value.Command(var bytes)
                ? Capacity.writeHalves(0, bytes.length)
                : 0;
        end(entry);
      }
      voided.clear();
    }
  }

  /// Returns the entries for the next batch.
  private List<Entry> oldest() {
    List<Entry> entries = new ArrayList<>(Math.min(chosen.size(), BATCH_ENTRIES_MAX));
    long bytes = 0;
    for (Entry entry : chosen) {
      boolean isFull = entries.size() == BATCH_ENTRIES_MAX || bytes >= BATCH_BYTES_MAX;
      if (isFull || (ChosenEntry.isAlone(entry) && !entries.isEmpty())) {
        break;
      }
      entries.add(entry);
      if (ChosenEntry.isAlone(entry)) {
        break;
      }
      bytes += entry.value() instanceof Value.Command(var command) ? command.length : 0;
    }
    return entries;
  }

  private void write(List<Entry> entries) throws IOException {
    requirePart();
    ReplicaState next = state;
    voided.clear();
    noticed.clear();
    born.clear();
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
    noticed.forEach(this::follow);
    noticed.clear();
    if (!born.isEmpty()) {
      ending =
          new Ending(entries.getLast().slot(), born.stream().map(ReplicaState::partition).toList());
      births.born(List.copyOf(born));
    }
    // Publish the state last, so that a thread that sees the slot as applied also sees its schema.
    state = next;
  }

  /// Skips decoding on the proposer, where the chosen array is the same instance that was proposed.
  @Override
  @SuppressWarnings("ReferenceEquality")
  public Command command(long slot, byte[] bytes) {
    for (Proposal proposal : newest.inSlotOrder()) {
      if (proposal.slot >= slot) {
        return proposal.slot == slot && proposal.bytes == bytes
            ? proposal.command
            : Command.decode(ByteBuffer.wrap(bytes));
      }
    }
    return Command.decode(ByteBuffer.wrap(bytes));
  }

  @Override
  public void taken(long slot, Command command) {
    if (isNoticed(command)) {
      noticed.add(new Noticed(slot, command));
    }
  }

  @Override
  public void voided(long slot) {
    voided.add(slot);
  }

  @Override
  public void born(List<ReplicaState> states) {
    born.addAll(states);
  }

  private void end(Entry entry) {
    Proposal oldest = newest.oldest();
    while (oldest != null && oldest.slot <= entry.slot()) {
      newest.removeOldest();
      end(oldest, entry);
      oldest = newest.oldest();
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
    requirePart();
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

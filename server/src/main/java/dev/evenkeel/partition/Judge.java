package dev.evenkeel.partition;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.SchemaCodec;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.ChangePosition;
import dev.evenkeel.message.IndexBatch;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.PartitionSchema;
import dev.evenkeel.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Evaluates write requests on the leader, against the partition's applied state plus the entries
/// in flight. The caller proposes the resulting entries and sends the responses. Not thread-safe.
public final class Judge {
  private final Partition partition;
  private final ItemStore store;
  private final NewestState newest;
  private final Supplier<Growth> applied;
  private final Transactions transactions;

  // State as of the latest command proposed under the current leadership.
  private PartitionSchema schema = PartitionSchema.NONE;
  private Locks locks = new Locks();
  private @Nullable PartCount counting;

  /// The evaluation of one request, which may take several attempts.
  public interface Case {
    /// Attempts to evaluate the request.
    ///
    /// @param micros the commit time for an entry proposed now, in epoch microseconds
    /// @param mayTouchDisk whether to block on the disk for items that are not in memory
    Verdict judge(long micros, boolean mayTouchDisk) throws IOException;
  }

  /// @param applied supplies the totals of the applied state
  public Judge(Partition partition, ItemStore store, NewestState newest, Supplier<Growth> applied) {
    this.partition = partition;
    this.store = store;
    this.newest = newest;
    this.applied = applied;
    this.transactions = new Transactions(this);
  }

  /// Resets the evaluator at the start of a leadership, when no entry is in flight.
  ///
  /// @param appliedSchema the applied schema
  /// @param left the applied transaction state
  public void begin(PartitionSchema appliedSchema, Locks left) {
    schema = appliedSchema;
    locks = left.copy();
    counting = null;
  }

  /// Starts counting the contents of a key range of the partition. Call [#countNoMore] to stop.
  public PartCount count(Partition part) throws IOException {
    PartCount count = new PartCount(part, store, newest);
    counting = count;
    return count;
  }

  public void countNoMore() {
    counting = null;
  }

  /// Records that a command is now in flight.
  public void proposed(Proposal proposal) throws IOException {
    PartCount count = counting;
    if (count != null) {
      count.follow(proposal.command, newest);
    }
    locks.follow(proposal.command.mutations());
    newest.add(proposal);
  }

  /// Whether the partition is retired and will never hold items again.
  public boolean isRetired() {
    return schema.isRetired();
  }

  public Case of(ItemWrite write) {
    return new OneItem(new Trial(write));
  }

  public Case of(Request.Change change) {
    return switch (change) {
      case Request.Write(_, var write) -> of(write);
      case Request.WriteEach(_, var writes, boolean loads) -> loads ? load(writes) : each(writes);
      case Request.Configure(_, var next) ->
          (micros, _) -> configure(next, micros, Growth.NONE, List.of());
      case Request.Retire _ -> (micros, _) -> retire(micros);
      case Request.Forget forget -> (micros, _) -> forget(forget, micros);
      case Request.Follow(_, var batch) -> (micros, _) -> follow(batch, micros);
      case Request.FillExpiry fill -> (micros, _) -> fill(fill, micros);
      case Request.Prepare prepare -> transactions.prepare(prepare);
      case Request.Transact transact -> transactions.transact(transact);
      case Request.Finish finish -> transactions.finish(finish);
      case Request.AskMark ask -> (micros, _) -> transactions.askMark(ask, micros);
      case Request.Unmark unmark -> (micros, _) -> transactions.unmark(unmark, micros);
      case Request.Divide _ -> throw new IllegalArgumentException("a split is not evaluated as a command");
    };
  }

  /// Evaluates a single-item write.
  private final class OneItem implements Case {
    private Trial trial;

    OneItem(Trial trial) {
      this.trial = trial;
    }

    @Override
    public Verdict judge(long micros, boolean mayTouchDisk) throws IOException {
      ItemWrite write = trial.write();
      byte[] key = write.storedKey();
      if (!PartitionKeys.isIn(partition, key)) {
        return Verdict.ELSEWHERE;
      }
      if (locks.isLocked(key)) {
        return new Verdict.Answer(new WriteOutcome.Conflict(), null);
      }
      if (!(newest.look(key, mayTouchDisk) instanceof NewestState.Known.Value known)
          || !knowsCollection(write, mayTouchDisk)) {
        return new Verdict.OnDisk(toRead(List.of(write)));
      }
      BinaryItem before = known.item();
      if (trial.takesLong(before)) {
        return new Verdict.TakesLong(() -> trial = trial.judged(before));
      }
      Draft draft = Draft.open(group());
      WriteOutcome outcome =
          trial.change(draft, new Draft.Newest(key, before, collectionBytes(write), schema));
      return draft.isEmpty()
          ? new Verdict.Answer(outcome, known.dependsOn())
          : new Verdict.Propose(List.of(draft.entry(micros)), outcome);
    }
  }

  /// Evaluates a bulk load; see [Request.WriteEach#loads].
  private Case load(List<ItemWrite> writes) {
    Case each = each(writes);
    return (micros, mayTouchDisk) ->
        schema.generation() == PartitionSchema.NONE.generation()
            ? each.judge(micros, mayTouchDisk)
            : new Verdict.Answer(
                new WriteOutcome.Rejected(ApiException.internal("the table has already been loaded")),
                null);
  }

  /// Evaluates writes to distinct items. The successful ones form one entry, and each write gets
  /// its own outcome.
  private Case each(List<ItemWrite> writes) {
    List<byte[]> keys = writes.stream().map(ItemWrite::storedKey).toList();
    return (micros, mayTouchDisk) -> {
      if (!isHere(keys)) {
        return Verdict.ELSEWHERE;
      }
      List<NewestState.Known.Value> known = known(writes, keys, mayTouchDisk);
      if (known == null) {
        return new Verdict.OnDisk(toRead(writes));
      }
      Draft draft = Draft.open(group());
      List<WriteOutcome.Part> parts = new ArrayList<>(writes.size());
      Proposal dependsOn = null;
      for (int i = 0; i < writes.size(); i++) {
        parts.add(part(draft, writes.get(i), keys.get(i), known.get(i).item()));
        dependsOn = Proposal.later(dependsOn, known.get(i).dependsOn());
      }
      WriteOutcome outcome = new WriteOutcome.Each(parts);
      return draft.isEmpty()
          ? new Verdict.Answer(outcome, dependsOn)
          : new Verdict.Propose(List.of(draft.entry(micros)), outcome);
    };
  }

  private WriteOutcome.Part part(
      Draft draft, ItemWrite write, byte[] key, @Nullable BinaryItem before) throws IOException {
    if (locks.isLocked(key)) {
      return new WriteOutcome.Part.NotDone(new WriteOutcome.Conflict());
    }
    WriteOutcome outcome =
        draft.change(write, new Draft.Newest(key, before, collectionBytes(write), schema));
    return outcome instanceof WriteOutcome.Applied done
        ? new WriteOutcome.Part.Done(WriteOutcome.Effect.of(done))
        : new WriteOutcome.Part.NotDone(outcome);
  }

  /// See [Request.Retire].
  private Verdict retire(long micros) throws IOException {
    List<Command.Mutation> items = new ArrayList<>();
    for (StoredKeys.Range range : PartitionKeys.ofItems(partition)) {
      items.add(new Command.Mutation.DeleteRange(range.from(), range.to()));
    }
    Growth totals = applied.get();
    for (Proposal proposal : newest.inSlotOrder()) {
      totals = totals.plus(proposal.command.growth());
    }
    return configure(PartitionSchema.RETIRED, micros, totals.negated(), items);
  }

  /// See [Request.Configure].
  ///
  /// @param growth the change to the totals caused by `extraMutations`
  /// @param besides further mutations for the same entry
  private Verdict configure(
      PartitionSchema next, long micros, Growth growth, List<Command.Mutation> besides)
      throws IOException {
    byte[] key = StoredKeys.partitionSchema(group());
    if (next.generation() <= schema.generation()) {
      return new Verdict.Answer(Verdict.CHANGED, newest.value(key).dependsOn());
    }
    List<Command.Mutation> mutations = new ArrayList<>();
    mutations.add(new Command.Mutation.Put(key, SchemaCodec.encode(next)));
    StreamBounds.change(group(), schema.stream(), next.stream(), mutations);
    if (!Objects.equals(schema.expiryAttribute(), next.expiryAttribute())) {
      ExpiryFilling.begin(partition, next.expiryAttribute() != null, mutations);
    }
    mutations.addAll(besides);
    schema = next;
    return changed(micros, growth, mutations);
  }

  /// See [Request.Forget].
  private Verdict forget(Request.Forget forget, long micros) throws IOException {
    if (forget.generation() != schema.generation()) {
      return new Verdict.Answer(new WriteOutcome.ConditionFailed(null), null);
    }
    ChangePosition upTo = forget.upTo();
    byte[] key = StoredKeys.forgotten(group());
    NewestState.Known.Value before = newest.value(key);
    if (before.value() != null && ChangeRecords.position(before.value()).compareTo(upTo) >= 0) {
      return new Verdict.Answer(Verdict.CHANGED, before.dependsOn());
    }
    StoredKeys.Range range = ChangeRecords.upTo(group(), upTo);
    List<Command.Mutation> mutations = new ArrayList<>();
    mutations.add(new Command.Mutation.DeleteRange(range.from(), range.to()));
    mutations.add(new Command.Mutation.Put(key, ChangeRecords.encode(upTo)));
    StreamBounds.forget(group(), store, upTo, mutations);
    return changed(micros, Growth.NONE, mutations);
  }

  /// See [Request.FillExpiry].
  private Verdict fill(Request.FillExpiry fill, long micros) throws IOException {
    return fill.attribute().equals(schema.expiryAttribute())
        ? changed(micros, Growth.NONE, ExpiryFilling.step(fill, newest))
        : new Verdict.Answer(new WriteOutcome.ConditionFailed(null), null);
  }

  /// See [Request.Follow].
  private Verdict follow(IndexBatch batch, long micros) throws IOException {
    return IndexBatches.judge(
        group(), batch, newest.value(IndexBatches.positionKey(group(), batch)), micros);
  }

  private static Verdict changed(long micros, Growth growth, List<Command.Mutation> mutations) {
    return new Verdict.Propose(
        List.of(new Verdict.Entry(micros, growth, mutations)), Verdict.CHANGED);
  }

  // Also used by Transactions.

  long group() {
    return partition.group();
  }

  /// Returns the latest transaction state.
  Locks locks() {
    return locks;
  }

  /// Returns the latest schema.
  PartitionSchema schema() {
    return schema;
  }

  NewestState newest() {
    return newest;
  }

  boolean isHere(List<byte[]> keys) {
    return keys.stream().allMatch(key -> PartitionKeys.isIn(partition, key));
  }

  /// Looks up the latest states of the items to be written.
  ///
  /// @param keys the items' stored keys, in the same order as the writes
  /// @return one state per write, or null if some required state is not in memory
  @Nullable List<NewestState.Known.Value> known(
      List<ItemWrite> writes, List<byte[]> keys, boolean mayTouchDisk) throws IOException {
    List<NewestState.Known.Value> known = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      if (!(newest.look(keys.get(i), mayTouchDisk) instanceof NewestState.Known.Value value)
          || !knowsCollection(writes.get(i), mayTouchDisk)) {
        return null;
      }
      known.add(value);
    }
    return known;
  }

  /// Whether the result of [#collectionBytes] is available, which may require it to be in memory.
  boolean knowsCollection(ItemWrite write, boolean mayTouchDisk) throws IOException {
    return write.table().localIndexes().isEmpty()
        || newest.look(Draft.collectionKey(write), mayTouchDisk) instanceof NewestState.Known.Value;
  }

  /// Returns the keys to load from disk before these writes can be evaluated.
  static List<byte[]> toRead(List<ItemWrite> writes) {
    List<byte[]> keys = new ArrayList<>();
    for (ItemWrite write : writes) {
      keys.add(write.storedKey());
      if (!write.table().localIndexes().isEmpty()) {
        keys.add(Draft.collectionKey(write));
      }
    }
    return keys;
  }

  /// Returns the latest size of the item's collection, or −1 without local indexes.
  long collectionBytes(ItemWrite write) throws IOException {
    if (write.table().localIndexes().isEmpty()) {
      return -1;
    }
    byte[] size = newest.value(Draft.collectionKey(write)).value();
    return size == null ? 0 : ByteBuffer.wrap(size).getLong();
  }
}

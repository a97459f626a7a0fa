package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.ItemVersion;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Replication;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Evaluates write requests on the leader, against the partition's applied state plus the entries
/// in flight. The caller proposes the resulting entries and sends the responses. Not thread-safe.
public final class WriteEvaluator {
  private final Partition partition;
  private final ItemStore store;
  private final SpeculativeState newest;
  private final Supplier<PartitionStats> applied;
  private final Transactions transactions;
  private final ReplicationEvaluator replication;
  private final StepBudget budget = new StepBudget();

  // State as of the latest command proposed under the current leadership.
  private PartitionSchema schema = PartitionSchema.NONE;
  private LockTable locks = new LockTable();
  private @Nullable RangeCounter rangeCounter;

  /// The evaluation of one request, which may take several attempts.
  public interface Evaluation {
    /// Attempts to evaluate the request.
    ///
    /// @param micros the commit time for an entry proposed now, in epoch microseconds
    /// @param isLongStep whether the attempt may exceed its [StepBudget], and block on the disk for
    ///   items that are not in memory
    Verdict evaluate(long micros, boolean isLongStep) throws IOException;
  }

  /// @param applied supplies the totals of the applied state
  public WriteEvaluator(
      Partition partition,
      ItemStore store,
      SpeculativeState newest,
      Supplier<PartitionStats> applied) {
    this.partition = partition;
    this.store = store;
    this.newest = newest;
    this.applied = applied;
    this.transactions = new Transactions(this);
    this.replication = new ReplicationEvaluator(partition, newest);
  }

  /// Resets the evaluator at the start of a leadership, when no entry is in flight.
  ///
  /// @param appliedSchema the applied schema
  /// @param appliedLocks the applied transaction state
  public void begin(
      PartitionSchema appliedSchema, LockTable appliedLocks, ReplicationState appliedReplication) {
    replication.begin(appliedReplication);
    schema = appliedSchema;
    locks = appliedLocks.copy();
    rangeCounter = null;
  }

  /// Starts counting the contents of a key range of the partition. Call [#stopCounting] to stop.
  public RangeCounter startCounting(Partition part) throws IOException {
    RangeCounter count = new RangeCounter(part, store, newest);
    rangeCounter = count;
    return count;
  }

  public void stopCounting() {
    rangeCounter = null;
  }

  /// Records that a command is now in flight. This must not fail, because the command can no longer
  /// be withdrawn.
  public void onProposed(Proposal proposal) {
    RangeCounter count = rangeCounter;
    if (count != null) {
      count.track(proposal.command, newest);
    }
    locks.apply(proposal.command.mutations());
    newest.add(proposal);
  }

  /// Whether the partition is retired and will never hold items again.
  public boolean isRetired() {
    return schema.isRetired();
  }

  /// Makes one attempt with a new budget; see [Evaluation#evaluate].
  ///
  /// @param memory afterwards covers the items of the verdict, and the encoding of its entries
  /// @throws MemoryShortage if a write of items needs more; nothing has then changed
  public Verdict attempt(Evaluation evaluation, long micros, boolean isLongStep, Reservation memory)
      throws IOException {
    memory.add(-memory.bytes());
    budget.reset(memory);
    Verdict verdict = evaluation.evaluate(micros, isLongStep);
    if (verdict instanceof Verdict.Propose || verdict instanceof Verdict.Respond) {
      memory.tryResize(memory.bytes() - budget.decodedBytes());
    }
    return verdict;
  }

  /// Adds one write to a command, and reserves the memory by which the command and its encoding
  /// grow.
  WriteOutcome reserving(CommandBuilder builder, Supplier<WriteOutcome> write) {
    long before = builder.bytes();
    WriteOutcome outcome = write.get();
    budget.reserve(2 * (builder.bytes() - before));
    return outcome;
  }

  /// Returns the verdict for an attempt in which a lookup has returned null.
  Verdict postponed(List<byte[]> keysToLoad) {
    return budget.isExceeded() ? new Verdict.TooLong() : new Verdict.OnDisk(keysToLoad);
  }

  /// For requests that read an unknown amount from the store.
  private static Evaluation inLongStep(Evaluation evaluation) {
    return (micros, isLongStep) ->
        isLongStep ? evaluation.evaluate(micros, true) : new Verdict.TooLong();
  }

  public Evaluation of(ItemWrite write) {
    return new OneItem(new PendingEvaluation(write));
  }

  public Evaluation of(Correction correction) {
    return inLongStep((micros, _) -> {
      Correction.Effect effect = correction.evaluate(key -> newest.value(key).value(), schema);
      return effect.mutations().isEmpty()
          ? new Verdict.Respond(new WriteOutcome.ConditionFailed(null), null)
          : changed(micros, effect.statsDelta(), effect.mutations());
    });
  }

  public Evaluation of(Request.Change change) {
    return switch (change) {
      case Request.Write(_, var write) -> of(write);
      case Request.BatchWrite(_, var writes, boolean loads) -> loads ? load(writes) : batch(writes);
      case Request.Configure(_, var next) ->
          (micros, _) -> configure(next, micros, PartitionStats.NONE, List.of());
      case Request.BulkPut put -> BulkPutEvaluation.of(this, put);
      case Request.EndBulkPut end -> (micros, _) -> BulkPutEvaluation.end(this, end, micros);
      case Request.Retire _ -> (micros, _) -> retire(micros);
      case Request.TrimChanges trimChanges ->
          inLongStep((micros, _) -> trimChanges(trimChanges, micros));
      case Request.CloseShard close ->
          inLongStep((micros, _) -> StreamBounds.closeShard(close, store, newest, micros));
      case Request.ApplyIndexBatch(_, var batch) ->
          (micros, isLongStep) -> applyIndexBatch(batch, micros, isLongStep);
      case Request.BackfillExpiry backfillExpiry ->
          inLongStep((micros, _) -> backfillExpiry(backfillExpiry, micros));
      case Request.Synchronize request ->
          (micros, _) ->
              replication.synchronize(request, schema.replication(), !locks.isEmpty(), micros);
      case Request.Prepare prepare -> transactions.prepare(prepare);
      case Request.Transact transact -> transactions.transact(transact);
      case Request.Finish finish -> transactions.finish(finish);
      case Request.CloseTime close -> (micros, _) -> transactions.closeTime(close, micros);
      case Request.CheckMarker check -> (micros, _) -> transactions.checkMarker(check, micros);
      case Request.RemoveMarkers unmark ->
          (micros, _) -> transactions.removeMarkers(unmark, micros);
      case Request.Split _ ->
          throw new IllegalArgumentException("a split is not evaluated as a command");
    };
  }

  /// Evaluates a single-item write.
  private final class OneItem implements Evaluation {
    private PendingEvaluation evaluation;

    OneItem(PendingEvaluation evaluation) {
      this.evaluation = evaluation;
    }

    @Override
    public Verdict evaluate(long micros, boolean isLongStep) throws IOException {
      ItemWrite write = evaluation.write();
      byte[] key = write.storedKey();
      if (!PartitionKeys.isIn(partition, key)) {
        return Verdict.WRONG_PARTITION;
      }
      if (locks.isLocked(key)) {
        return new Verdict.Respond(new WriteOutcome.Conflict(), null);
      }
      @Nullable LatestItem known = lookUp(write, key, isLongStep);
      if (known == null) {
        return postponed(keysToLoad(List.of(write)));
      }
      BinaryItem before = known.item();
      if (evaluation.isExpensive(before)) {
        return new Verdict.Expensive(() -> evaluation = evaluation.evaluate(before));
      }
      CommandBuilder builder = CommandBuilder.open(group());
      WriteOutcome outcome =
          reserving(builder, () -> evaluation.addTo(builder, state(known, micros)));
      return builder.isEmpty()
          ? new Verdict.Respond(outcome, known.dependsOn())
          : new Verdict.Propose(List.of(builder.entry(micros)), outcome);
    }
  }

  /// Evaluates a bulk load; see [Request.BatchWrite#isBulkLoad].
  private Evaluation load(List<ItemWrite> writes) {
    Evaluation batch = batch(writes);
    return (micros, isLongStep) ->
        schema.generation() == PartitionSchema.NONE.generation()
            ? batch.evaluate(micros, isLongStep)
            : new Verdict.Respond(
                new WriteOutcome.Rejected(
                    ApiException.internal("the table has already been loaded")),
                null);
  }

  /// Evaluates writes to distinct items. Each write gets its own outcome. Old images and local
  /// index entries can make the result too large for one log entry.
  private Evaluation batch(List<ItemWrite> writes) {
    List<byte[]> keys = writes.stream().map(ItemWrite::storedKey).toList();
    return (micros, isLongStep) -> {
      if (!containsAll(keys)) {
        return Verdict.WRONG_PARTITION;
      }
      List<LatestItem> known = lookUpBatch(writes, keys, isLongStep);
      if (known == null) {
        return postponed(keysToLoad(writes));
      }
      Entries entries = new Entries(CommandBuilder.open(group()), micros);
      List<WriteOutcome.Part> parts = new ArrayList<>(writes.size());
      Proposal dependsOn = null;
      for (int i = 0; i < known.size(); i++) {
        CommandBuilder builder = entries.next(writes.get(i), known.get(i).item());
        parts.add(evaluatePart(builder, writes.get(i), known.get(i), entries.micros()));
        dependsOn = Proposal.later(dependsOn, known.get(i).dependsOn());
      }
      parts.addAll(
          Collections.nCopies(
              writes.size() - known.size(),
              new WriteOutcome.Part.NotDone(new WriteOutcome.TooLarge())));
      WriteOutcome outcome = new WriteOutcome.Batch(parts);
      return entries.isEmpty()
          ? new Verdict.Respond(outcome, dependsOn)
          : new Verdict.Propose(entries.finish(), outcome);
    };
  }

  /// Like [#lookUpAll], but stops at a write of replication once the old items would fill an entry.
  /// This bounds the memory: a small batch of tombstones can replace far more data than the batch
  /// of a client.
  private @Nullable List<LatestItem> lookUpBatch(
      List<ItemWrite> writes, List<byte[]> keys, boolean isLongStep) throws IOException {
    List<LatestItem> known = new ArrayList<>(keys.size());
    long bytes = 0;
    for (int i = 0;
        i < keys.size() && (bytes < Request.BATCH_BYTES || !writes.get(i).isOfReplication());
        i++) {
      @Nullable LatestItem latest = lookUp(writes.get(i), keys.get(i), isLongStep);
      if (latest == null) {
        return null;
      }
      known.add(latest);
      bytes += BinaryItem.weightOf(latest.item);
    }
    return known;
  }

  private WriteOutcome.Part evaluatePart(
      CommandBuilder builder, ItemWrite write, LatestItem known, long micros) {
    boolean isReplicated = write.change() instanceof ItemWrite.Change.Replicate;
    if (locks.isLocked(known.key())) {
      if (isReplicated) {
        replication.reserve(known.key(), micros);
      }
      return new WriteOutcome.Part.NotDone(new WriteOutcome.Conflict());
    }
    if (isReplicated) {
      replication.release(known.key());
    }
    WriteOutcome outcome = reserving(builder, () -> builder.addWrite(write, state(known, micros)));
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
    PartitionStats totals = applied.get();
    for (Proposal proposal : newest.inSlotOrder()) {
      totals = totals.plus(proposal.command.statsDelta());
    }
    return configure(PartitionSchema.RETIRED, micros, totals.negated(), items);
  }

  /// See [Request.Configure].
  ///
  /// @param statsDelta the change to the totals caused by `extraMutations`
  /// @param extraMutations further mutations for the same entry
  private Verdict configure(
      PartitionSchema next,
      long micros,
      PartitionStats statsDelta,
      List<Command.Mutation> extraMutations)
      throws IOException {
    byte[] key = StoredKeys.partitionSchema(group());
    if (next.generation() <= schema.generation()) {
      return new Verdict.Respond(Verdict.CHANGED, newest.value(key).dependsOn());
    }
    List<Command.Mutation> mutations = new ArrayList<>();
    mutations.add(new Command.Mutation.Put(key, SchemaCodec.encode(next)));
    StreamBounds.change(group(), schema.stream(), next.stream(), true, mutations);
    StreamBounds.change(group(), schema.capture(), next.capture(), false, mutations);
    if (!Objects.equals(schema.expiryAttribute(), next.expiryAttribute())) {
      ExpiryBackfill.begin(partition, next.expiryAttribute() != null, mutations);
    }
    for (GlobalIndex index : schema.globalIndexes()) {
      if (next.globalIndexes().stream().noneMatch(kept -> kept.id() == index.id())) {
        // Delete the checkpoint of a deleted index.
        mutations.add(new Command.Mutation.Delete(StoredKeys.indexPosition(group(), index.id())));
      }
    }
    replication.configure(schema.replication(), next.replication(), mutations);
    mutations.addAll(extraMutations);
    schema = next;
    return changed(micros, statsDelta, mutations);
  }

  /// See [Request.TrimChanges].
  private Verdict trimChanges(Request.TrimChanges trimChanges, long micros) throws IOException {
    if (trimChanges.generation() != schema.generation()) {
      return new Verdict.Respond(new WriteOutcome.ConditionFailed(null), null);
    }
    ChangePosition upTo = trimChanges.upTo();
    byte[] key = StoredKeys.trimPosition(group());
    SpeculativeState.Known.Value before = newest.value(key);
    if (before.value() != null && ChangeRecords.position(before.value()).compareTo(upTo) >= 0) {
      return new Verdict.Respond(Verdict.CHANGED, before.dependsOn());
    }
    StoredKeys.Range range = ChangeRecords.upTo(group(), before.value(), upTo);
    List<Command.Mutation> mutations = new ArrayList<>();
    mutations.add(new Command.Mutation.DeleteRange(range.from(), range.to()));
    mutations.add(new Command.Mutation.Put(key, ChangeRecords.encode(upTo)));
    StreamBounds.trim(group(), store, upTo, mutations);
    return changed(micros, PartitionStats.NONE, mutations);
  }

  /// See [Request.BackfillExpiry].
  private Verdict backfillExpiry(Request.BackfillExpiry backfillExpiry, long micros)
      throws IOException {
    return backfillExpiry.attribute().equals(schema.expiryAttribute())
        ? changed(micros, PartitionStats.NONE, ExpiryBackfill.step(backfillExpiry, newest))
        : new Verdict.Respond(new WriteOutcome.ConditionFailed(null), null);
  }

  /// See [Request.ApplyIndexBatch].
  private Verdict applyIndexBatch(IndexBatch batch, long micros, boolean isLongStep)
      throws IOException {
    long bytes = 0;
    for (IndexBatch.Change change : batch.changes()) {
      byte @Nullable [] entry = change.item();
      int length = entry == null ? 0 : entry.length;
      budget.add(length, false);
      bytes += length;
    }
    if (!isLongStep && budget.isExceeded()) {
      return new Verdict.TooLong();
    }
    budget.reserve(bytes);
    return IndexBatches.evaluate(
        group(), batch, newest.value(IndexBatches.positionKey(group(), batch)), micros);
  }

  static Verdict changed(long micros, PartitionStats statsDelta, List<Command.Mutation> mutations) {
    return new Verdict.Propose(
        List.of(new Verdict.Entry(micros, statsDelta, mutations)), Verdict.CHANGED);
  }

  // Also used by Transactions.

  long group() {
    return partition.group();
  }

  /// Returns the latest transaction state.
  LockTable locks() {
    return locks;
  }

  /// Returns the latest schema.
  PartitionSchema schema() {
    return schema;
  }

  StepBudget budget() {
    return budget;
  }

  SpeculativeState newest() {
    return newest;
  }

  boolean containsAll(List<byte[]> keys) {
    return keys.stream().allMatch(key -> PartitionKeys.isIn(partition, key));
  }

  /// Whether a transaction must not lock the item, because a replicated write is waiting for it.
  boolean isReserved(byte[] key, long micros) {
    return replication.isReserved(key, micros);
  }

  /// The latest state of an item that is about to be written.
  ///
  /// @param collectionBytes the size of its item collection, or −1 without local indexes
  /// @param version see [Versioning]
  /// @param dependsOn the latest in-flight entry that wrote the item, or null
  @SuppressWarnings("ArrayRecordComponent")
  record LatestItem(
      byte[] key,
      @Nullable BinaryItem item,
      long collectionBytes,
      @Nullable ItemVersion version,
      @Nullable Proposal dependsOn) {}

  /// @param micros the commit time of the write
  CommandBuilder.ItemState state(LatestItem latest, long micros) {
    @Nullable Replication global = schema.replication();
    return new CommandBuilder.ItemState(
        latest.key,
        latest.item,
        latest.collectionBytes,
        schema,
        global == null
            ? null
            : new Versioning(global, latest.version, replication.floor(), micros));
  }

  /// Looks up the latest states of the items to be written.
  ///
  /// @param keys the items' stored keys, in the same order as the writes
  /// @return one state per write, or null if the attempt must be [#postponed]
  @Nullable List<LatestItem> lookUpAll(
      List<ItemWrite> writes, List<byte[]> keys, boolean isLongStep) throws IOException {
    List<LatestItem> known = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      @Nullable LatestItem latest = lookUp(writes.get(i), keys.get(i), isLongStep);
      if (latest == null) {
        return null;
      }
      known.add(latest);
    }
    return known;
  }

  /// Returns null if the attempt must be [#postponed].
  @Nullable LatestItem lookUp(ItemWrite write, byte[] key, boolean isLongStep) throws IOException {
    if (!(newest.lookUp(key, isLongStep) instanceof SpeculativeState.Known.Value known)) {
      return null;
    }
    @Nullable BinaryItem item = known.item();
    budget.addWrite(write, BinaryItem.weightOf(item), schema);
    if (!isLongStep && budget.isExceeded()) {
      return null;
    }
    if (item != null) {
      budget.reserve(write, item);
    }
    long collectionBytes = -1;
    if (!write.table().localIndexes().isEmpty()) {
      if (!(newest.lookUp(CommandBuilder.collectionKey(write), isLongStep)
          instanceof SpeculativeState.Known.Value(var size, _))) {
        return null;
      }
      collectionBytes = size == null ? 0 : ByteBuffer.wrap(size).getLong();
    }
    @Nullable ItemVersion version = known.value() == null ? null : ItemVersion.ZERO;
    if (schema.replication() != null) {
      if (!(newest.lookUp(StoredKeys.version(key), isLongStep)
          instanceof SpeculativeState.Known.Value(var stored, _))) {
        return null;
      }
      version = stored == null ? version : VersionRecord.decode(stored).version();
    }
    return new LatestItem(key, item, collectionBytes, version, known.dependsOn());
  }

  /// Returns the keys to load from disk before these writes can be evaluated.
  List<byte[]> keysToLoad(List<ItemWrite> writes) {
    List<byte[]> keys = new ArrayList<>();
    for (ItemWrite write : writes) {
      keys.add(write.storedKey());
      if (schema.replication() != null) {
        keys.add(StoredKeys.version(keys.getLast()));
      }
      if (!write.table().localIndexes().isEmpty()) {
        keys.add(CommandBuilder.collectionKey(write));
      }
    }
    return keys;
  }
}

package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.CommitMarker;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Replication;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates transaction requests for a partition. The protocol is described in
/// `docs/internals/transactions.md`.
final class Transactions {
  /// Ordinary items stay below this even with their old images and five local indexes.
  private static final long STORED_BYTES_MAX = 30L << 20;

  private final WriteEvaluator evaluator;

  Transactions(WriteEvaluator evaluator) {
    this.evaluator = evaluator;
  }

  /// The results of evaluating a request's actions one by one against the latest state.
  private final class ActionResults {
    private final CommandBuilder builder = CommandBuilder.open(evaluator.group());
    private final List<WriteOutcome.Reason> reasons = new ArrayList<>();
    private final List<WriteOutcome.Effect> effects = new ArrayList<>();

    /// The final write for each item.
    private final List<ItemWrite> decided = new ArrayList<>();

    private final long micros;
    private boolean allSucceed = true;

    /// The latest in-flight entry that the results depend on, or null.
    private @Nullable Proposal dependsOn;

    ActionResults(long micros) {
      this.micros = micros;
    }

    void evaluate(
        TransactionAction action, PendingEvaluation evaluation, WriteEvaluator.LatestItem known) {
      ItemWrite write = action.write();
      if (evaluator.locks().isLocked(known.key()) || evaluator.isReserved(known.key(), micros)) {
        reject(WriteOutcome.Reason.Conflict.INSTANCE);
        return;
      }
      dependsOn = Proposal.later(dependsOn, known.dependsOn());
      WriteOutcome outcome =
          evaluator.reserving(
              builder, () -> evaluation.addTo(builder, evaluator.state(known, micros)));
      if (outcome instanceof WriteOutcome.Applied applied) {
        reasons.add(WriteOutcome.Reason.None.INSTANCE);
        effects.add(WriteOutcome.Effect.of(applied));
        decided.add(Transactions.decided(write, applied.after()));
      } else {
        reject(reason(outcome, action));
      }
    }

    private void reject(WriteOutcome.Reason reason) {
      reasons.add(reason);
      allSucceed = false;
    }

    /// Whether the items exceed the transaction size limit. For a cancelled transaction, only the
    /// items that it would return count.
    boolean isTooLarge() {
      if (!allSucceed) {
        return new WriteOutcome.Canceled(reasons).itemBytes() > Limits.TRANSACTION_BYTES_MAX;
      }
      long bytes = 0;
      long stored = 0;
      for (int i = 0; i < effects.size(); i++) {
        bytes += effects.get(i).transactionBytes();
        stored += decided.get(i).bytes();
      }
      return Math.max(bytes, stored / Limits.STORED_BYTES_PER_BYTE) > Limits.TRANSACTION_BYTES_MAX
          || builder.bytes() > STORED_BYTES_MAX;
    }

    ApiException sizeError() {
      return allSucceed
          ? ApiException.transactionTooLarge(
              effects.stream().mapToLong(WriteOutcome.Effect::transactionBytes).sum())
          : ApiException.responseTooLarge();
    }

    WriteOutcome outcome() {
      return new WriteOutcome.Transacted(micros, effects);
    }
  }

  /// Produces the verdict when all actions of a request can succeed.
  private interface OnSuccess {
    Verdict verdict(ActionResults evaluated);
  }

  /// Evaluates the actions of one request, which succeed or fail together.
  private final class AtomicActions implements WriteEvaluator.Evaluation {
    private final List<TransactionAction> actions;
    private final List<ItemWrite> writes;
    private final OnSuccess onSuccess;
    private List<PendingEvaluation> evaluations;

    AtomicActions(List<TransactionAction> actions, OnSuccess onSuccess) {
      this.actions = actions;
      this.onSuccess = onSuccess;
      this.writes = actions.stream().map(TransactionAction::write).toList();
      this.evaluations = writes.stream().map(PendingEvaluation::new).toList();
    }

    @Override
    public Verdict evaluate(long micros, boolean isLongStep) throws IOException {
      List<byte[]> keys = writes.stream().map(ItemWrite::storedKey).toList();
      if (!evaluator.containsAll(keys)) {
        return Verdict.WRONG_PARTITION;
      }
      @Nullable Replication replication = evaluator.schema().replication();
      if (replication != null && replication.mode() != Replication.Mode.WRITABLE) {
        return new Verdict.Respond(Versioning.readOnly(), null);
      }
      List<WriteEvaluator.LatestItem> known = evaluator.lookUpAll(writes, keys, isLongStep);
      if (known == null) {
        return evaluator.postponed(evaluator.keysToLoad(writes));
      }
      if (isExpensive(known)) {
        return new Verdict.Expensive(() -> evaluations = evaluated(known));
      }
      ActionResults results = new ActionResults(micros);
      for (int i = 0; i < keys.size(); i++) {
        results.evaluate(actions.get(i), evaluations.get(i), known.get(i));
      }
      if (results.isTooLarge()) {
        return new Verdict.Respond(
            new WriteOutcome.Rejected(results.sizeError()), results.dependsOn);
      }
      return results.allSucceed
          ? onSuccess.verdict(results)
          : new Verdict.Respond(new WriteOutcome.Canceled(results.reasons), results.dependsOn);
    }

    private boolean isExpensive(List<WriteEvaluator.LatestItem> known) {
      for (int i = 0; i < evaluations.size(); i++) {
        if (evaluations.get(i).isExpensive(known.get(i).item())) {
          return true;
        }
      }
      return false;
    }

    /// Evaluates the expensive conditions. May run on any thread.
    private List<PendingEvaluation> evaluated(List<WriteEvaluator.LatestItem> known) {
      List<PendingEvaluation> evaluated = new ArrayList<>(evaluations.size());
      for (int i = 0; i < evaluations.size(); i++) {
        PendingEvaluation evaluation = evaluations.get(i);
        @Nullable BinaryItem before = known.get(i).item();
        evaluated.add(evaluation.isExpensive(before) ? evaluation.evaluate(before) : evaluation);
      }
      return evaluated;
    }
  }

  private static WriteOutcome.Reason reason(WriteOutcome outcome, TransactionAction action) {
    return switch (outcome) {
      case WriteOutcome.ConditionFailed(var item) ->
          new WriteOutcome.Reason.ConditionFailed(action.returnsItem() ? item : null);
      case WriteOutcome.Rejected(var error) -> new WriteOutcome.Reason.Rejected(error);
      default -> throw new IllegalStateException("unexpected evaluation outcome: " + outcome);
    };
  }

  /// Returns the unconditional write to apply when the transaction commits.
  private static ItemWrite decided(ItemWrite write, @Nullable BinaryItem after) {
    ItemWrite.Change change =
        write.change() instanceof ItemWrite.Change.Check
            ? ItemWrite.Change.Check.INSTANCE
            : after == null ? ItemWrite.Change.Delete.INSTANCE : new ItemWrite.Change.Put(after);
    return new ItemWrite(write.table(), write.partition(), write.sort(), null, change);
  }

  private Entries entries(long micros) {
    return new Entries(CommandBuilder.ofDecided(evaluator.group()), micros);
  }

  /// See [Request.Prepare].
  WriteEvaluator.Evaluation prepare(Request.Prepare request) {
    return new AtomicActions(
        request.actions(),
        evaluated -> {
          Entries entries = entries(evaluated.micros);
          for (ItemWrite decided : evaluated.decided) {
            LockRecord lock = new LockRecord(request.transaction(), evaluated.micros, decided);
            entries
                .next(decided.bytes())
                .add(new Command.Mutation.Put(StoredKeys.lock(decided.storedKey()), lock.encode()));
          }
          return new Verdict.Propose(entries.finish(), evaluated.outcome());
        });
  }

  /// See [Request.Transact].
  WriteEvaluator.Evaluation transact(Request.Transact request) {
    return new AtomicActions(request.actions(), evaluated -> transact(request, evaluated));
  }

  private Verdict transact(Request.Transact request, ActionResults evaluated) {
    CommitMarker marker = request.marker();
    long epoch = evaluator.locks().epoch();
    if (marker != null && marker.epoch() != epoch) {
      return new Verdict.Respond(new WriteOutcome.OtherEpoch(epoch), evaluator.newest().newest());
    }
    CommandBuilder builder = evaluated.builder;
    if (marker != null) {
      builder.add(
          new Command.Mutation.Put(
              StoredKeys.transactionMark(evaluator.group(), marker.transaction().id().bytes()),
              new LockRecord(marker.transaction(), evaluated.micros, null).encode()));
    }
    if (builder.bytes() > Request.BATCH_BYTES) {
      return new Verdict.Respond(new WriteOutcome.TooLarge(), null);
    }
    return builder.isEmpty()
        ? new Verdict.Respond(evaluated.outcome(), evaluated.dependsOn)
        : new Verdict.Propose(List.of(builder.entry(evaluated.micros)), evaluated.outcome());
  }

  /// See [Request.Finish].
  WriteEvaluator.Evaluation finish(Request.Finish request) {
    return (micros, isLongStep) -> {
      Finisher finisher =
          new Finisher(entries(Math.max(micros, request.commitMicros())), isLongStep);
      Collection<byte[]> locks = evaluator.locks().of(request.transaction());
      for (byte[] lock : locks) {
        finisher.end(lock, request.commits());
        if (finisher.isTooLong()) {
          return new Verdict.TooLong();
        }
      }
      if (locks.isEmpty()) {
        // The transaction was already finished, possibly by an entry that is still in flight.
        return new Verdict.Respond(Verdict.CHANGED, evaluator.newest().newest());
      }
      return finisher.onDisk.isEmpty()
          ? new Verdict.Propose(finisher.entries.finish(), Verdict.CHANGED)
          : evaluator.postponed(finisher.onDisk);
    };
  }

  /// Commits or aborts a prepared transaction. Locked items cannot have changed since they were
  /// evaluated, but derived state such as collection sizes may have.
  private final class Finisher {
    private final Entries entries;
    private final boolean isLongStep;

    /// Keys that are not in memory. If there are any, the entries are incomplete.
    private final List<byte[]> onDisk = new ArrayList<>(0);

    Finisher(Entries entries, boolean isLongStep) {
      this.entries = entries;
      this.isLongStep = isLongStep;
    }

    boolean isTooLong() {
      return !isLongStep && evaluator.budget().isExceeded();
    }

    void end(byte[] lock, boolean commits) throws IOException {
      if (commits) {
        apply(lock);
      } else {
        entries.next(lock.length).add(new Command.Mutation.Delete(lock));
      }
    }

    /// Writes the item and deletes its lock in the same entry.
    private void apply(byte[] lock) throws IOException {
      byte[] key = StoredKeys.locked(lock);
      if (!(evaluator.newest().lookUp(lock, isLongStep)
          instanceof SpeculativeState.Known.Value locked)) {
        onDisk.addAll(List.of(lock, key));
        return;
      }
      byte[] stored = locked.value();
      evaluator.budget().add(stored == null ? 0 : stored.length, true);
      if (isTooLong()) {
        return;
      }
      ItemWrite write = stored == null ? null : LockRecord.decode(stored).write();
      if (write == null) {
        throw new IllegalStateException("lock is in memory but missing from the store");
      }
      WriteEvaluator.@Nullable LatestItem known = evaluator.lookUp(write, key, isLongStep);
      if (known == null) {
        onDisk.addAll(evaluator.keysToLoad(List.of(write)));
        return;
      }
      CommandBuilder builder = entries.next(write, known.item());
      CommandBuilder.ItemState state = evaluator.state(known, entries.micros());
      if (!(evaluator.reserving(builder, () -> builder.addWrite(write, state))
          instanceof WriteOutcome.Applied)) {
        throw new IllegalStateException("a write of a committed transaction was rejected");
      }
      builder.add(new Command.Mutation.Delete(lock));
    }
  }

  /// See [Request.CloseTime].
  Verdict closeTime(Request.CloseTime request, long micros) {
    WriteOutcome closed = new WriteOutcome.Transacted(micros, List.of());
    if (request.commitMicros() == 0) {
      return new Verdict.Respond(closed, null);
    }
    boolean isUndecided =
        evaluator.locks().before(request.commitMicros()).stream()
            .anyMatch(each -> each.kind() == PendingTransaction.Kind.LOCKS);
    return new Verdict.Propose(
        entries(Math.max(micros, request.commitMicros() + 1)).finish(),
        isUndecided ? new WriteOutcome.Canceled(List.of()) : closed);
  }

  /// See [Request.CheckMarker].
  Verdict checkMarker(Request.CheckMarker request, long micros) {
    CommitMarker marker = request.marker();
    boolean committed = evaluator.locks().hasMarker(marker.transaction().id());
    if (committed || !request.fences() || marker.epoch() < evaluator.locks().epoch()) {
      return new Verdict.Respond(
          new WriteOutcome.CommitStatus(committed), evaluator.newest().newest());
    }
    byte[] next = ByteBuffer.allocate(Long.BYTES).putLong(marker.epoch() + 1).array();
    return entry(
        micros,
        List.of(new Command.Mutation.Put(StoredKeys.transactionEpoch(evaluator.group()), next)),
        new WriteOutcome.CommitStatus(false));
  }

  /// See [Request.RemoveMarkers].
  Verdict removeMarkers(Request.RemoveMarkers request, long micros) {
    List<Command.Mutation> mutations = new ArrayList<>();
    for (TransactionId id : request.transactions()) {
      if (evaluator.locks().hasMarker(id)) {
        mutations.add(
            new Command.Mutation.Delete(StoredKeys.transactionMark(evaluator.group(), id.bytes())));
      }
    }
    return mutations.isEmpty()
        ? new Verdict.Respond(Verdict.CHANGED, evaluator.newest().newest())
        : entry(micros, mutations, Verdict.CHANGED);
  }

  private static Verdict entry(
      long micros, List<Command.Mutation> mutations, WriteOutcome outcome) {
    return new Verdict.Propose(
        List.of(new Verdict.Entry(micros, PartitionStats.NONE, mutations)), outcome);
  }
}

package dev.evenkeel.partition;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.Mark;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.TransactionAction;
import dev.evenkeel.message.TransactionId;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Limits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates transaction requests for a partition. The protocol is described in
/// `docs/internals/transactions.md`.
final class Transactions {
  private final Judge judge;

  Transactions(Judge judge) {
    this.judge = judge;
  }

  /// The results of evaluating a request's actions one by one against the latest state.
  private final class Judgement {
    private final Draft draft = Draft.open(judge.group());
    private final List<WriteOutcome.Reason> reasons = new ArrayList<>();
    private final List<WriteOutcome.Effect> effects = new ArrayList<>();

    /// The final write for each item.
    private final List<ItemWrite> decided = new ArrayList<>();

    private final long micros;
    private boolean fits = true;

    /// The latest in-flight entry that the results depend on, or null.
    private @Nullable Proposal dependsOn;

    Judgement(long micros) {
      this.micros = micros;
    }

    void judge(TransactionAction action, Trial trial, byte[] key, NewestState.Known.Value known)
        throws IOException {
      ItemWrite write = action.write();
      if (judge.locks().isLocked(key)) {
        refuse(WriteOutcome.Reason.Conflict.INSTANCE);
        return;
      }
      dependsOn = Proposal.later(dependsOn, known.dependsOn());
      WriteOutcome outcome =
          trial.change(
              draft,
              new Draft.Newest(key, known.item(), judge.collectionBytes(write), judge.schema()));
      if (outcome instanceof WriteOutcome.Applied applied) {
        reasons.add(WriteOutcome.Reason.None.INSTANCE);
        effects.add(WriteOutcome.Effect.of(applied));
        decided.add(Transactions.decided(write, applied.after()));
      } else {
        refuse(reason(outcome, action));
      }
    }

    private void refuse(WriteOutcome.Reason reason) {
      reasons.add(reason);
      fits = false;
    }

    /// Whether the items exceed the transaction size limit. For a cancelled transaction, only the
    /// items that it would return count.
    boolean isTooLarge() {
      long bytes = 0;
      if (fits) {
        for (WriteOutcome.Effect effect : effects) {
          bytes += effect.transactionBytes();
        }
      } else {
        bytes = new WriteOutcome.Canceled(reasons).itemBytes();
      }
      return bytes > Limits.TRANSACTION_BYTES_MAX;
    }

    WriteOutcome outcome() {
      return new WriteOutcome.Transacted(micros, effects);
    }
  }

  /// Produces the verdict when all actions of a request can succeed.
  private interface Fitting {
    Verdict verdict(Judgement judged);
  }

  /// Evaluates the actions of one request, which succeed or fail together.
  private final class Together implements Judge.Case {
    private final List<TransactionAction> actions;
    private final List<ItemWrite> writes;
    private final Fitting fitting;
    private List<Trial> trials;

    Together(List<TransactionAction> actions, Fitting fitting) {
      this.actions = actions;
      this.fitting = fitting;
      this.writes = actions.stream().map(TransactionAction::write).toList();
      this.trials = writes.stream().map(Trial::new).toList();
    }

    @Override
    public Verdict judge(long micros, boolean mayTouchDisk) throws IOException {
      List<byte[]> keys = writes.stream().map(ItemWrite::storedKey).toList();
      if (!judge.isHere(keys)) {
        return Verdict.ELSEWHERE;
      }
      List<NewestState.Known.Value> known = judge.known(writes, keys, mayTouchDisk);
      if (known == null) {
        return new Verdict.OnDisk(Judge.toRead(writes));
      }
      if (takesLong(known)) {
        return new Verdict.TakesLong(() -> trials = judged(known));
      }
      Judgement judgement = new Judgement(micros);
      for (int i = 0; i < keys.size(); i++) {
        judgement.judge(actions.get(i), trials.get(i), keys.get(i), known.get(i));
      }
      if (judgement.isTooLarge()) {
        return new Verdict.Answer(
            new WriteOutcome.Rejected(ApiException.transactionTooLarge()), judgement.dependsOn);
      }
      return judgement.fits
          ? fitting.verdict(judgement)
          : new Verdict.Answer(new WriteOutcome.Canceled(judgement.reasons), judgement.dependsOn);
    }

    private boolean takesLong(List<NewestState.Known.Value> known) {
      for (int i = 0; i < trials.size(); i++) {
        if (trials.get(i).takesLong(known.get(i).item())) {
          return true;
        }
      }
      return false;
    }

    /// Evaluates the expensive conditions. May run on any thread.
    private List<Trial> judged(List<NewestState.Known.Value> known) {
      List<Trial> judged = new ArrayList<>(trials.size());
      for (int i = 0; i < trials.size(); i++) {
        Trial trial = trials.get(i);
        @Nullable BinaryItem before = known.get(i).item();
        judged.add(trial.takesLong(before) ? trial.judged(before) : trial);
      }
      return judged;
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

  /// Collects the log entries of one request, starting a new entry whenever one is full.
  private final class Entries {
    private final List<Verdict.Entry> all = new ArrayList<>(1);
    private final long micros;
    private Draft draft = Draft.ofDecided(judge.group());

    Entries(long micros) {
      this.micros = micros;
    }

    /// Returns the builder for the entry that the next change belongs to.
    Draft next() {
      if (draft.bytes() >= Request.BATCH_BYTES) {
        all.add(draft.entry(micros));
        draft = draft.next();
      }
      return draft;
    }

    List<Verdict.Entry> finish() {
      all.add(draft.entry(micros));
      return all;
    }
  }

  /// See [Request.Prepare].
  Judge.Case prepare(Request.Prepare request) {
    return new Together(
        request.actions(),
        judged -> {
          Entries entries = new Entries(judged.micros);
          for (ItemWrite decided : judged.decided) {
            LockRecord lock = new LockRecord(request.transaction(), judged.micros, decided);
            entries
                .next()
                .add(new Command.Mutation.Put(StoredKeys.lock(decided.storedKey()), lock.encode()));
          }
          return new Verdict.Propose(entries.finish(), judged.outcome());
        });
  }

  /// See [Request.Transact].
  Judge.Case transact(Request.Transact request) {
    return new Together(request.actions(), judged -> transact(request, judged));
  }

  private Verdict transact(Request.Transact request, Judgement judged) {
    Mark mark = request.mark();
    long epoch = judge.locks().epoch();
    if (mark != null && mark.epoch() != epoch) {
      return new Verdict.Answer(new WriteOutcome.OtherEpoch(epoch), judge.newest().newest());
    }
    Draft draft = judged.draft;
    if (mark != null) {
      draft.add(
          new Command.Mutation.Put(
              StoredKeys.transactionMark(judge.group(), mark.transaction().id().bytes()),
              new LockRecord(mark.transaction(), judged.micros, null).encode()));
    }
    if (draft.bytes() > Request.BATCH_BYTES) {
      return new Verdict.Answer(new WriteOutcome.TooLarge(), null);
    }
    return draft.isEmpty()
        ? new Verdict.Answer(judged.outcome(), judged.dependsOn)
        : new Verdict.Propose(List.of(draft.entry(judged.micros)), judged.outcome());
  }

  /// See [Request.Finish].
  Judge.Case finish(Request.Finish request) {
    return (micros, mayTouchDisk) -> {
      Finishing finishing =
          new Finishing(new Entries(Math.max(micros, request.commitMicros())), mayTouchDisk);
      Collection<byte[]> locks = judge.locks().of(request.transaction());
      for (byte[] lock : locks) {
        finishing.end(lock, request.commits());
      }
      if (locks.isEmpty()) {
        // The transaction was already finished, possibly by an entry that is still in flight.
        return new Verdict.Answer(Verdict.CHANGED, judge.newest().newest());
      }
      return finishing.onDisk.isEmpty()
          ? new Verdict.Propose(finishing.entries.finish(), Verdict.CHANGED)
          : new Verdict.OnDisk(finishing.onDisk);
    };
  }

  /// Commits or aborts a prepared transaction. Locked items cannot have changed since they were
  /// evaluated, but derived state such as collection sizes may have.
  private final class Finishing {
    private final Entries entries;
    private final boolean mayTouchDisk;

    /// Keys that are not in memory. If there are any, the entries are incomplete.
    private final List<byte[]> onDisk = new ArrayList<>(0);

    Finishing(Entries entries, boolean mayTouchDisk) {
      this.entries = entries;
      this.mayTouchDisk = mayTouchDisk;
    }

    void end(byte[] lock, boolean commits) throws IOException {
      Draft draft = entries.next();
      if (commits) {
        apply(lock, draft);
      }
      draft.add(new Command.Mutation.Delete(lock));
    }

    private void apply(byte[] lock, Draft draft) throws IOException {
      byte[] key = StoredKeys.locked(lock);
      if (!(judge.newest().look(lock, mayTouchDisk) instanceof NewestState.Known.Value locked)
          || !(judge.newest().look(key, mayTouchDisk) instanceof NewestState.Known.Value known)) {
        onDisk.addAll(List.of(lock, key));
        return;
      }
      byte[] stored = locked.value();
      ItemWrite write = stored == null ? null : LockRecord.decode(stored).write();
      if (write == null) {
        throw new IllegalStateException("lock is in memory but missing from the store");
      }
      if (!judge.knowsCollection(write, mayTouchDisk)) {
        onDisk.addAll(Judge.toRead(List.of(write)));
        return;
      }
      Draft.Newest state =
          new Draft.Newest(key, known.item(), judge.collectionBytes(write), judge.schema());
      if (!(draft.change(write, state) instanceof WriteOutcome.Applied)) {
        throw new IllegalStateException("a write of a committed transaction was rejected");
      }
    }
  }

  /// See [Request.AskMark].
  Verdict askMark(Request.AskMark request, long micros) {
    Mark mark = request.mark();
    boolean happened = judge.locks().isMarked(mark.transaction().id());
    if (happened || !request.ends() || mark.epoch() < judge.locks().epoch()) {
      return new Verdict.Answer(new WriteOutcome.Happened(happened), judge.newest().newest());
    }
    byte[] next = ByteBuffer.allocate(Long.BYTES).putLong(mark.epoch() + 1).array();
    return entry(
        micros,
        List.of(new Command.Mutation.Put(StoredKeys.transactionEpoch(judge.group()), next)),
        new WriteOutcome.Happened(false));
  }

  /// See [Request.Unmark].
  Verdict unmark(Request.Unmark request, long micros) {
    List<Command.Mutation> mutations = new ArrayList<>();
    for (TransactionId id : request.transactions()) {
      if (judge.locks().isMarked(id)) {
        mutations.add(
            new Command.Mutation.Delete(StoredKeys.transactionMark(judge.group(), id.bytes())));
      }
    }
    return mutations.isEmpty()
        ? new Verdict.Answer(Verdict.CHANGED, judge.newest().newest())
        : entry(micros, mutations, Verdict.CHANGED);
  }

  private static Verdict entry(
      long micros, List<Command.Mutation> mutations, WriteOutcome outcome) {
    return new Verdict.Propose(List.of(new Verdict.Entry(micros, Growth.NONE, mutations)), outcome);
  }
}

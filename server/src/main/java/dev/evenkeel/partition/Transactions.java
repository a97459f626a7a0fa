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

/// What transactions do to a partition. The protocol is in `docs/transactions.md`.
final class Transactions {
  private final Judge judge;

  Transactions(Judge judge) {
    this.judge = judge;
  }

  /// What the actions of one request came to, judged on the newest state one by one.
  private final class Judgement {
    private final Draft draft = Draft.open(judge.group());
    private final List<WriteOutcome.Reason> reasons = new ArrayList<>();
    private final List<WriteOutcome.Effect> effects = new ArrayList<>();

    /// What becomes of each item.
    private final List<ItemWrite> decided = new ArrayList<>();

    private final long micros;
    private boolean fits = true;

    /// The newest entry in flight on which the judgement rests, or null.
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

    /// Whether the items exceed the limit of a transaction. If it is cancelled, only the items that
    /// it would return count.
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

  /// What follows where all actions of a request can be done.
  private interface Fitting {
    Verdict verdict(Judgement judged);
  }

  /// The actions of one request, none of which is done unless all can be.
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

    /// With the conditions judged that take long. Any thread.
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
      default -> throw new IllegalStateException("no evaluation refuses with " + outcome);
    };
  }

  /// What is left to do when the transaction happens.
  private static ItemWrite decided(ItemWrite write, @Nullable BinaryItem after) {
    ItemWrite.Change change =
        write.change() instanceof ItemWrite.Change.Check
            ? ItemWrite.Change.Check.INSTANCE
            : after == null ? ItemWrite.Change.Delete.INSTANCE : new ItemWrite.Change.Put(after);
    return new ItemWrite(write.table(), write.partition(), write.sort(), null, change);
  }

  /// Entries of one request, of which there is more than one where one does not carry it.
  private final class Entries {
    private final List<Verdict.Entry> all = new ArrayList<>(1);
    private final long micros;
    private Draft draft = Draft.ofDecided(judge.group());

    Entries(long micros) {
      this.micros = micros;
    }

    /// The draft of the entry to which the next change belongs.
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
        // Somebody else has finished it, which may still be in flight.
        return new Verdict.Answer(Verdict.CHANGED, judge.newest().newest());
      }
      return finishing.onDisk.isEmpty()
          ? new Verdict.Propose(finishing.entries.finish(), Verdict.CHANGED)
          : new Verdict.OnDisk(finishing.onDisk);
    };
  }

  /// Does what a transaction has decided. What is locked has not changed since it was judged; what
  /// hangs on it, the size of a collection, may have.
  private final class Finishing {
    private final Entries entries;
    private final boolean mayTouchDisk;

    /// What memory does not know: then the entries are not whole.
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
        throw new IllegalStateException("a lock is in memory and not in the store");
      }
      if (!judge.knowsCollection(write, mayTouchDisk)) {
        onDisk.addAll(Judge.toRead(List.of(write)));
        return;
      }
      Draft.Newest state =
          new Draft.Newest(key, known.item(), judge.collectionBytes(write), judge.schema());
      if (!(draft.change(write, state) instanceof WriteOutcome.Applied)) {
        throw new IllegalStateException("a decided change is refused");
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

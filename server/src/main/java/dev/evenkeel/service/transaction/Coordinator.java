package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.TransactionCodec;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Executes transactions, each on its request's virtual thread. See
/// `docs/internals/transactions.md` for the protocol and its safety argument.
public final class Coordinator {
  /// Maximum number of attempts to begin a transaction. It restarts if its token was in use or its
  /// group's epoch has advanced.
  private static final int BEGIN_ATTEMPTS_MAX = 5;

  /// Maximum number of attempts for a read that conflicts with concurrent writes.
  private static final int READ_ATTEMPTS_MAX = 7;

  private static final Backoff READ_BACKOFF = Backoff.ofMillis(1, 32);

  private final Environment environment;
  private final PartitionClient partitions;
  private final Ledger ledger;
  private final TransactionResolver resolver;
  private final AsyncCleanup cleanup;
  private final Probes probes;
  private final OverlappedBegin overlap;

  /// The latest known epoch of each group; see `CommitMarker`.
  private final Map<Long, Long> epochs = new ConcurrentHashMap<>();

  private final ReentrantLock randomLock = new ReentrantLock();

  /// Guarded by `randomLock`.
  private final RandomGenerator random;

  Coordinator(
      Environment environment,
      PartitionClient partitions,
      Ledger ledger,
      TransactionResolver resolver,
      AsyncCleanup cleanup,
      Probes probes,
      OverlappedBegin overlap) {
    this.overlap = overlap;
    this.environment = environment;
    this.partitions = partitions;
    this.ledger = ledger;
    this.resolver = resolver;
    this.cleanup = cleanup;
    this.probes = probes;
    this.random = environment.entropy().stream("transactions");
  }

  /// Applies all of the actions or none of them. Blocks.
  ///
  /// @param token the client's idempotency token, or null
  /// @param actions at most [Limits#TRANSACTION_ACTIONS_MAX], each on a different item
  public WriteResult write(@Nullable String token, List<TransactionAction> actions) {
    return write(token, TokenScope.NONE, actions, _ -> {});
  }

  /// @param reserve see [ReturnedItems]
  public WriteResult write(
      @Nullable String token,
      TokenScope scope,
      List<TransactionAction> actions,
      LongConsumer reserve) {
    boolean fits = true;
    @Nullable Long only = token == null ? onlyGroup(actions) : null;
    if (only != null) {
      WriteOutcome outcome = partitions.change(new Request.Transact(only, null, actions));
      if (!(outcome instanceof WriteOutcome.TooLarge) && !isSplit(outcome)) {
        return result(outcome);
      }
      fits = isSplit(outcome);
    }
    Bytes digest = scope.stored(TransactionCodec.digest(actions), actions);
    Work work = new Work(actions, byGroup(actions), digest);
    @Nullable WriteResult result =
        work.positions.size() > 1 && overlap.isAllowed()
            ? beginWhilePreparing(token, work, reserve)
            : null;
    return result != null ? result : begin(token, scope, work, fits, reserve);
  }

  /// Whether the request addressed a partition that has been split. If so, the participating groups
  /// must be looked up again.
  private static boolean isSplit(WriteOutcome outcome) {
    return outcome instanceof NotLeader notLeader && notLeader.isSplit();
  }

  /// A transaction's actions, grouped by partition.
  ///
  /// @param positions the indexes into `actions` for each group
  private record Work(
      List<TransactionAction> actions, SequencedMap<Long, List<Integer>> positions, Bytes digest) {
    List<Long> groups() {
      return List.copyOf(positions.sequencedKeySet());
    }

    List<TransactionAction> of(long group) {
      return positions.getOrDefault(group, List.of()).stream().map(actions::get).toList();
    }
  }

  /// Returns the group that holds all the items, or null if they span several groups.
  private @Nullable Long onlyGroup(List<TransactionAction> actions) {
    SequencedMap<Long, List<Integer>> positions = byGroup(actions);
    return positions.size() == 1 ? positions.firstEntry().getKey() : null;
  }

  private SequencedMap<Long, List<Integer>> byGroup(List<TransactionAction> actions) {
    SequencedMap<Long, List<Integer>> positions = new LinkedHashMap<>();
    for (int i = 0; i < actions.size(); i++) {
      long group = partitions.group(actions.get(i).write());
      positions.computeIfAbsent(group, _ -> new ArrayList<>()).add(i);
    }
    return positions;
  }

  private static WriteResult result(WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Transacted(_, var effects) -> new WriteResult.Committed(effects);
      case WriteOutcome.Canceled(var reasons) -> new WriteResult.Canceled(reasons);
      case WriteOutcome.Rejected(var error) -> new WriteResult.Rejected(error);
      case WriteOutcome.Unavailable(var reason) -> new WriteResult.Unavailable(reason);
      case NotLeader _ -> new WriteResult.Unavailable("the partition has no known leader");
      case WriteOutcome.Unknown(var reason) -> new WriteResult.Unknown(reason);
      default -> throw new IllegalStateException("unexpected transaction outcome: " + outcome);
    };
  }

  /// Runs a transaction through the ledger.
  ///
  /// @param fits whether a single-group transaction may fit into one log entry
  private WriteResult begin(
      @Nullable String token, TokenScope scope, Work first, boolean fits, LongConsumer reserve) {
    boolean mayBeSingleEntry = fits;
    for (int attempts = 0; attempts < BEGIN_ATTEMPTS_MAX; attempts++) {
      Work work = new Work(first.actions, byGroup(first.actions), first.digest);
      boolean isSingleEntry = mayBeSingleEntry && work.groups().size() == 1;
      LedgerEntry entry = newEntry(token, work, isSingleEntry);
      WriteOutcome begun = ledger.begin(entry);
      if (begun instanceof WriteOutcome.ConditionFailed(var item) && item != null) {
        LedgerEntry other = LedgerEntry.of(item);
        WriteResult earlier = resolveDuplicate(other, work, scope);
        if (earlier != null) {
          return earlier;
        }
        begun = ledger.replace(other, entry);
      }
      switch (begun) {
        case WriteOutcome.Applied _ -> {
          if (!isSingleEntry) {
            WriteResult result = commitOrAbort(entry, work, prepare(entry, work, reserve));
            if (result == null) {
              continue;
            }
            return result;
          }
          WriteOutcome outcome = transact(entry, work);
          switch (outcome) {
            // These outcomes restart the transaction under the same key.
            case WriteOutcome.OtherEpoch(long now) ->
                epochs.merge(entry.groups().getFirst(), now, Math::max);
            case WriteOutcome.TooLarge _ -> mayBeSingleEntry = false;
            case NotLeader(_, var children) when !children.isEmpty() -> {}
            default -> {
              return conclude(entry, outcome);
            }
          }
          ledger.cancel(entry);
        }
        // Another request with the same token came first. The next attempt finds its entry.
        case WriteOutcome.ConditionFailed _ -> {}
        // Even if the ledger entry was written, no coordinator will execute it.
        case WriteOutcome.Unknown(var reason) -> {
          return new WriteResult.Unavailable(reason);
        }
        default -> {
          return result(begun);
        }
      }
    }
    return new WriteResult.Unavailable(
        "the transaction could not start because of concurrent activity");
  }

  /// Handles a token that is already in the ledger. Returns the earlier transaction's result, or
  /// null if it was canceled and holds no more locks. A leftover lock would cancel the retry, with
  /// an error that clients do not retry.
  private @Nullable WriteResult resolveDuplicate(LedgerEntry other, Work work, TokenScope scope) {
    if (other.state() != State.CANCELED
        && !scope.matches(other.digest(), TransactionCodec.digest(work.actions), work.actions)) {
      return new WriteResult.Mismatch();
    }
    long age = environment.clock().wallMillis() - other.transaction().id().startedMillis();
    State state = resolver.resolve(other, age > TransactionRecovery.AGE_MAX.toMillis());
    return switch (state) {
      case DONE -> new WriteResult.Repeated();
      case CANCELED ->
          resolver.releaseLocks(other)
              ? null
              : new WriteResult.Unavailable("an earlier attempt with this token still holds locks");
      case BEGUN, COMMITTED ->
          isDoneNow(other) ? new WriteResult.Repeated() : new WriteResult.InProgress();
    };
  }

  /// Cleanup marks a transaction as done and then removes its commit marker. If both happen after
  /// the entry was read, the transaction appears to be undecided.
  private boolean isDoneNow(LedgerEntry entry) {
    return ledger.read(entry.transaction().ledgerKey()) instanceof Ledger.Found.Entry(var now)
        && now != null
        && now.isOf(entry.transaction())
        && now.state() == State.DONE;
  }

  private LedgerEntry newEntry(@Nullable String token, Work work, boolean isSingleEntry) {
    TransactionId id = newId();
    String key = token == null ? "id/" + id.text() : "token/" + token;
    long epoch = epochs.getOrDefault(work.groups().getFirst(), 0L);
    return LedgerEntry.begun(
        new Transaction(id, key),
        work.digest,
        new LedgerEntry.Scope(work.groups(), isSingleEntry, epoch));
  }

  private TransactionId newId() {
    randomLock.lock();
    try {
      return new TransactionId(environment.clock().wallMillis(), random.nextLong());
    } finally {
      randomLock.unlock();
    }
  }

  // Single-group transactions.

  private WriteOutcome transact(LedgerEntry entry, Work work) {
    return partitions.change(
        new Request.Transact(entry.groups().getFirst(), entry.marker(), work.actions));
  }

  private WriteResult conclude(LedgerEntry entry, WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Transacted) {
      cleanup.finished(entry);
    } else if (outcome instanceof WriteOutcome.Unknown(var reason)) {
      return switch (resolver.resolve(entry, true)) {
        case DONE -> new WriteResult.Repeated();
        case CANCELED -> new WriteResult.Unavailable(reason);
        case BEGUN, COMMITTED -> new WriteResult.Unknown(reason);
      };
    } else {
      ledger.cancel(entry);
    }
    return result(outcome);
  }

  // Multi-group transactions.

  /// Runs a transaction whose entry and locks are written at the same time; see [OverlappedBegin].
  /// Returns null, with nothing applied, if it must begin again with its entry first.
  private @Nullable WriteResult beginWhilePreparing(
      @Nullable String token, Work work, LongConsumer reserve) {
    LedgerEntry entry = newEntry(token, work, false);
    Supplier<WriteOutcome> pending = ledger.startBegin(entry);
    SequencedMap<Long, WriteOutcome> prepared = prepare(entry, work, reserve);
    WriteOutcome begun = pending.get();
    if (begun instanceof WriteOutcome.Transacted(long micros, _)) {
      if (OverlappedBegin.isInTime(micros, prepared.values())) {
        return commitOrAbort(entry, work, prepared);
      }
      probes.hit("transaction.begun-late");
      ledger.cancel(entry);
    }
    // Only this coordinator could commit the locks.
    boolean isReleased = resolver.releaseLocks(entry);
    if (begun instanceof WriteOutcome.Canceled) {
      // The token is in use, and the earlier transaction decides the response.
      return null;
    }
    overlap.pause();
    return switch (begun) {
      case WriteOutcome.Unknown(var reason) -> new WriteResult.Unavailable(reason);
      case WriteOutcome.Unavailable(var reason) -> new WriteResult.Unavailable(reason);
      default ->
          isReleased ? null : new WriteResult.Unavailable("an earlier attempt still holds locks");
    };
  }

  private SequencedMap<Long, WriteOutcome> prepare(
      LedgerEntry entry, Work work, LongConsumer reserve) {
    return partitions.changes(
        entry.groups(),
        group -> new Request.Prepare(group, entry.transaction(), work.of(group)),
        new ReturnedItems(reserve)::ofPrepare);
  }

  /// Returns null, with nothing applied, if a partition was split in the meantime.
  private @Nullable WriteResult commitOrAbort(
      LedgerEntry entry, Work work, SequencedMap<Long, WriteOutcome> prepared) {
    long micros = 0;
    long bytes = 0;
    for (WriteOutcome outcome : prepared.values()) {
      if (!(outcome instanceof WriteOutcome.Transacted(long at, var effects))) {
        WriteResult result = abort(entry, work, prepared);
        return prepared.values().stream().anyMatch(Coordinator::isSplit) ? null : result;
      }
      micros = Math.max(micros, at + 1);
      for (WriteOutcome.Effect effect : effects) {
        bytes += effect.transactionBytes();
      }
    }
    if (bytes > Limits.TRANSACTION_BYTES_MAX && work.actions.size() > 1) {
      resolver.cancel(entry);
      return new WriteResult.Rejected(ApiException.transactionTooLarge(bytes));
    }
    return decide(entry.committed(micros), work, prepared);
  }

  /// Tries to commit. The transaction takes effect if and only if the ledger records the commit.
  private WriteResult decide(
      LedgerEntry committed, Work work, SequencedMap<Long, WriteOutcome> prepared) {
    WriteOutcome decision = ledger.commit(committed, committed.commitMicros());
    State state =
        decision instanceof WriteOutcome.Applied
            ? resolver.finish(committed)
            // Another node canceled the transaction, or the outcome is unknown. Try to cancel it,
            // which also releases its locks.
            : resolver.cancel(committed);
    return switch (state) {
      case DONE -> {
        probes.hit("transaction.committed");
        yield new WriteResult.Committed(effects(work, prepared));
      }
      case CANCELED -> new WriteResult.Unavailable("the transaction took too long and was aborted");
      case BEGUN, COMMITTED ->
          new WriteResult.Unknown("the outcome of the transaction is not known yet");
    };
  }

  private static List<WriteOutcome.Effect> effects(
      Work work, SequencedMap<Long, WriteOutcome> prepared) {
    List<WriteOutcome.@Nullable Effect> effects =
        new ArrayList<>(Collections.nCopies(work.actions.size(), null));
    prepared.forEach((group, outcome) -> {
      if (outcome instanceof WriteOutcome.Transacted(_, var ofGroup)) {
        List<Integer> positions = work.positions.getOrDefault(group, List.of());
        for (int i = 0; i < positions.size(); i++) {
          effects.set(positions.get(i), ofGroup.get(i));
        }
      }
    });
    List<WriteOutcome.Effect> all = new ArrayList<>();
    for (WriteOutcome.Effect effect : effects) {
      if (effect != null) {
        all.add(effect);
      }
    }
    return all;
  }

  /// Aborts the transaction, releasing prepared locks before the caller gets the result.
  private WriteResult abort(
      LedgerEntry entry, Work work, SequencedMap<Long, WriteOutcome> prepared) {
    State state = resolver.cancel(entry);
    if (state == State.BEGUN) {
      // The ledger has no outcome. Releasing the locks is safe, because only this coordinator could
      // commit.
      resolver.releaseLocks(entry);
    }
    List<WriteOutcome.Reason> reasons =
        new ArrayList<>(
            Collections.nCopies(work.actions.size(), WriteOutcome.Reason.None.INSTANCE));
    WriteResult other = null;
    boolean isCanceled = false;
    for (var each : prepared.entrySet()) {
      if (each.getValue() instanceof WriteOutcome.Canceled(var ofGroup)) {
        isCanceled = true;
        List<Integer> positions = work.positions.getOrDefault(each.getKey(), List.of());
        for (int i = 0; i < positions.size(); i++) {
          reasons.set(positions.get(i), ofGroup.get(i));
        }
      } else if (each.getValue() instanceof WriteOutcome.Unknown(var reason)) {
        other = new WriteResult.Unavailable(reason);
      } else if (each.getValue() instanceof WriteOutcome.Rejected(var error)
          && (error.kind() == ApiException.Kind.VALIDATION
              || error.kind() == ApiException.Kind.SERVICE_UNAVAILABLE)) {
        // The cancellation reasons would be incomplete without this partition's, so return its
        // error.
        return new WriteResult.Rejected(error);
      } else if (!(each.getValue() instanceof WriteOutcome.Transacted)) {
        other = result(each.getValue());
      }
    }

    if (isCanceled || other == null) {
      probes.hit("transaction.canceled");
      return new WriteResult.Canceled(reasons);
    }
    return other;
  }

  // Reads.

  /// Reads all the items as of a single instant during this call. Blocks.
  ///
  /// @param keys at most [Limits#TRANSACTION_ACTIONS_MAX]
  public ReadResult read(List<ItemKey> keys) {
    return read(keys, _ -> {});
  }

  /// @param reserve see [ReturnedItems]
  public ReadResult read(List<ItemKey> keys, LongConsumer reserve) {
    ReadResult result = tryRead(keys, new ReturnedItems(reserve));

    for (int attempts = 1;
        attempts < READ_ATTEMPTS_MAX && result instanceof ReadResult.Conflict;
        attempts++) {
      probes.hit("transaction.read-again");
      try {
        environment.tasks().pause(READ_BACKOFF.delay(attempts - 1));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return new ReadResult.Failed("the node is shutting down");
      }

      result = tryRead(keys, new ReturnedItems(reserve));
    }
    return result;
  }

  /// Reads from every group, then has every group confirm that its items are unchanged. If they
  /// are, all values were current at once between the two phases.
  private ReadResult tryRead(List<ItemKey> keys, ReturnedItems returned) {
    SequencedMap<Long, List<Integer>> positions = new LinkedHashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      positions.computeIfAbsent(partitions.group(keys.get(i)), _ -> new ArrayList<>()).add(i);
    }
    List<Request.ReadItems> requests = new ArrayList<>();
    positions.forEach((group, ofGroup) ->
        requests.add(
            new Request.ReadItems(
                group, ofGroup.stream().map(position -> keys.get(position).storedKey()).toList())));
    List<MultiReadOutcome> read = partitions.readAll(requests, returned);
    List<List<Integer>> order = List.copyOf(positions.sequencedValues());
    List<@Nullable BinaryItem> items = new ArrayList<>(Collections.nCopies(keys.size(), null));
    List<Request.ValidateReads> validations = new ArrayList<>();
    for (int i = 0; i < read.size(); i++) {
      if (!(read.get(i) instanceof MultiReadOutcome.Items(long slot, var ofGroup))) {
        return failed(read.get(i), order.get(i));
      }
      for (int j = 0; j < ofGroup.size(); j++) {
        items.set(order.get(i).get(j), ofGroup.get(j));
      }
      Request.ReadItems request = requests.get(i);
      validations.add(new Request.ValidateReads(request.group(), request.keys(), slot));
    }
    if (validations.size() > 1) {
      List<MultiReadOutcome> validated = partitions.readAll(validations, returned);
      for (int i = 0; i < validated.size(); i++) {
        if (!(validated.get(i) instanceof MultiReadOutcome.Items)) {
          return failed(validated.get(i), order.get(i));
        }
      }
    }
    return new ReadResult.Items(items);
  }

  private static ReadResult failed(MultiReadOutcome outcome, List<Integer> positions) {
    return switch (outcome) {
      case MultiReadOutcome.Conflict(int position) ->
          new ReadResult.Conflict(positions.get(position));
      case ReadRejected(var error) ->
          error.isBusyPartition() ? new ReadResult.Busy(positions) : new ReadResult.Rejected(error);
      case ReadFailed(var reason) -> new ReadResult.Failed(reason);
      // The partition was split. The retry reads from its children.
      case NotLeader(_, var children) when !children.isEmpty() ->
          new ReadResult.Conflict(positions.getFirst());
      case NotLeader _ -> new ReadResult.Failed("the partition has no known leader");
      case MultiReadOutcome.Items _, MultiReadOutcome.Updates _ ->
          throw new IllegalArgumentException("not a failure outcome");
    };
  }
}

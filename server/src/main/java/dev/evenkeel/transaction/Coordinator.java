package dev.evenkeel.transaction;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Refused;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.TogetherOutcome;
import dev.evenkeel.message.Transaction;
import dev.evenkeel.message.TransactionAction;
import dev.evenkeel.message.TransactionCodec;
import dev.evenkeel.message.TransactionId;
import dev.evenkeel.message.Unreadable;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Limits;
import dev.evenkeel.telemetry.Probes;
import dev.evenkeel.transaction.LedgerEntry.State;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Executes transactions, each on its request's virtual thread. See
/// `docs/internals/transactions.md` for the protocol and its safety argument.
public final class Coordinator {
  /// Maximum number of attempts to begin a transaction. It restarts if its token was in use or its
  /// group's epoch has advanced.
  private static final int BEGINS_MAX = 5;

  /// Maximum number of attempts for a read that conflicts with concurrent writes.
  private static final int LOOKS_MAX = 7;

  private static final Duration LOOK_AGAIN_FIRST = Duration.ofMillis(1);

  private final Environment environment;
  private final PartitionCalls partitions;
  private final Ledger ledger;
  private final Settlement settlement;
  private final Bookkeeping books;
  private final Probes probes;

  /// The latest known epoch of each group; see `CommitMarker`.
  private final Map<Long, Long> epochs = new ConcurrentHashMap<>();

  private final ReentrantLock drawing = new ReentrantLock();

  /// Guarded by `randomLock`.
  private final RandomGenerator chance;

  Coordinator(
      Environment environment,
      PartitionCalls partitions,
      Ledger ledger,
      Settlement settlement,
      Bookkeeping books,
      Probes probes) {
    this.environment = environment;
    this.partitions = partitions;
    this.ledger = ledger;
    this.settlement = settlement;
    this.books = books;
    this.probes = probes;
    this.chance = environment.entropy().stream("transactions");
  }

  /// Applies all of the actions or none of them. Blocks.
  ///
  /// @param token the client's idempotency token, or null
  /// @param actions at most [Limits#TRANSACTION_ACTIONS_MAX], each on a different item
  public WriteResult write(@Nullable String token, List<TransactionAction> actions) {
    boolean fits = true;
    @Nullable Long only = token == null ? onlyGroup(actions) : null;
    if (only != null) {
      WriteOutcome outcome = partitions.change(new Request.Transact(only, null, actions));
      if (!(outcome instanceof WriteOutcome.TooLarge) && !isDivided(outcome)) {
        return result(outcome);
      }
      fits = isDivided(outcome);
    }
    return begin(token, actions, digest(actions), fits);
  }

  /// Whether the request addressed a partition that has been split. If so, the participating groups
  /// must be looked up again.
  private static boolean isDivided(WriteOutcome outcome) {
    return outcome instanceof NotLeader notLeader && notLeader.isDivided();
  }

  /// A transaction's actions, grouped by partition.
  ///
  /// @param places the indexes into `actions` for each group
  private record Work(
      List<TransactionAction> actions, SequencedMap<Long, List<Integer>> places, Bytes digest) {
    List<Long> groups() {
      return List.copyOf(places.sequencedKeySet());
    }

    List<TransactionAction> of(long group) {
      return places.getOrDefault(group, List.of()).stream().map(actions::get).toList();
    }
  }

  /// Returns the group that holds all the items, or null if they span several groups.
  private @Nullable Long onlyGroup(List<TransactionAction> actions) {
    SequencedMap<Long, List<Integer>> places = byGroup(actions);
    return places.size() == 1 ? places.firstEntry().getKey() : null;
  }

  private SequencedMap<Long, List<Integer>> byGroup(List<TransactionAction> actions) {
    SequencedMap<Long, List<Integer>> places = new LinkedHashMap<>();
    for (int i = 0; i < actions.size(); i++) {
      long group = partitions.group(actions.get(i).write());
      places.computeIfAbsent(group, _ -> new ArrayList<>()).add(i);
    }
    return places;
  }

  private static WriteResult result(WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Transacted(_, var effects) -> new WriteResult.Committed(effects);
      case WriteOutcome.Canceled(var reasons) -> new WriteResult.Canceled(reasons);
      case WriteOutcome.Rejected(var error) -> new WriteResult.Refused(error);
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
      @Nullable String token, List<TransactionAction> actions, Bytes digest, boolean fits) {
    boolean mayBeAlone = fits;
    for (int begins = 0; begins < BEGINS_MAX; begins++) {
      Work work = new Work(actions, byGroup(actions), digest);
      boolean whole = mayBeAlone && work.groups().size() == 1;
      TransactionId id = newId();
      String key = token == null ? "id/" + id.text() : "token/" + token;
      long epoch = epochs.getOrDefault(work.groups().getFirst(), 0L);
      LedgerEntry entry =
          LedgerEntry.begun(
              new Transaction(id, key),
              work.digest,
              new LedgerEntry.Scope(work.groups(), whole, epoch));
      WriteOutcome begun = ledger.begin(entry);
      switch (begun) {
        case WriteOutcome.Applied _ -> {
          if (!whole) {
            WriteResult result = phases(entry, work);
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
            case WriteOutcome.TooLarge _ -> mayBeAlone = false;
            case NotLeader(_, var children) when !children.isEmpty() -> {}
            default -> {
              return concluded(entry, outcome);
            }
          }
          ledger.cancel(entry);
        }
        case WriteOutcome.ConditionFailed(var item) -> {
          WriteResult met = item == null ? null : meet(LedgerEntry.of(item), work.digest);
          if (met != null) {
            return met;
          }
        }
        // Even if the ledger entry was written, no coordinator will execute it.
        case WriteOutcome.Unknown(var reason) -> {
          return new WriteResult.Unavailable(reason);
        }
        default -> {
          return result(begun);
        }
      }
    }
    return new WriteResult.Unavailable("the transaction could not start because of concurrent activity");
  }

  /// Handles a token that is already in the ledger. Returns the earlier transaction's result, or
  /// null if it was canceled.
  private @Nullable WriteResult meet(LedgerEntry other, Bytes digest) {
    if (!other.digest().equals(digest)) {
      return new WriteResult.Mismatch();
    }
    long age = environment.clock().wallMillis() - other.transaction().id().startedMillis();
    State state = settlement.settle(other, age > TransactionRecovery.AGE_MAX.toMillis());
    return switch (state) {
      case DONE -> new WriteResult.Repeated();
      case CANCELED -> null;
      case BEGUN, COMMITTED -> new WriteResult.InProgress();
    };
  }

  private TransactionId newId() {
    drawing.lock();
    try {
      return new TransactionId(environment.clock().wallMillis(), chance.nextLong());
    } finally {
      drawing.unlock();
    }
  }

  // Single-group transactions.

  private WriteOutcome transact(LedgerEntry entry, Work work) {
    return partitions.change(
        new Request.Transact(entry.groups().getFirst(), entry.mark(), work.actions));
  }

  private WriteResult concluded(LedgerEntry entry, WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Transacted) {
      books.finished(entry);
    } else if (outcome instanceof WriteOutcome.Unknown(var reason)) {
      return switch (settlement.settle(entry, true)) {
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

  /// Runs two-phase commit. Returns null, with nothing applied, if a partition was split in the
  /// meantime.
  private @Nullable WriteResult phases(LedgerEntry entry, Work work) {
    SequencedMap<Long, WriteOutcome> prepared =
        partitions.changes(
            entry.groups(),
            group -> new Request.Prepare(group, entry.transaction(), work.of(group)));
    long micros = 0;
    long bytes = 0;
    for (WriteOutcome outcome : prepared.values()) {
      if (!(outcome instanceof WriteOutcome.Transacted(long at, var effects))) {
        WriteResult result = canceled(entry, work, prepared);
        return prepared.values().stream().anyMatch(Coordinator::isDivided) ? null : result;
      }
      micros = Math.max(micros, at + 1);
      for (WriteOutcome.Effect effect : effects) {
        bytes += effect.transactionBytes();
      }
    }
    if (bytes > Limits.TRANSACTION_BYTES_MAX && work.actions.size() > 1) {
      settlement.cancel(entry);
      return new WriteResult.Refused(ApiException.transactionTooLarge());
    }
    return decide(entry.committed(micros), work, prepared);
  }

  /// Tries to commit. The transaction takes effect if and only if the ledger records the commit.
  private WriteResult decide(
      LedgerEntry committed, Work work, SequencedMap<Long, WriteOutcome> prepared) {
    WriteOutcome decision = ledger.commit(committed, committed.commitMicros());
    State state =
        decision instanceof WriteOutcome.Applied
            ? settlement.finish(committed)
            // Another node canceled the transaction, or the outcome is unknown. Try to cancel it,
            // which also releases its locks.
            : settlement.cancel(committed);
    return switch (state) {
      case DONE -> {
        probes.hit("transaction.committed");
        yield new WriteResult.Committed(effects(work, prepared));
      }
      case CANCELED ->
          new WriteResult.Unavailable("the transaction took too long and was aborted");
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
        List<Integer> places = work.places.getOrDefault(group, List.of());
        for (int i = 0; i < places.size(); i++) {
          effects.set(places.get(i), ofGroup.get(i));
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
  private WriteResult canceled(
      LedgerEntry entry, Work work, SequencedMap<Long, WriteOutcome> prepared) {
    State state = settlement.cancel(entry);
    if (state == State.BEGUN) {
      // The ledger is unavailable. Releasing the locks is safe, because only this coordinator could
      // commit.
      settlement.giveUp(entry);
    }
    List<WriteOutcome.Reason> reasons =
        new ArrayList<>(
            Collections.nCopies(work.actions.size(), WriteOutcome.Reason.None.INSTANCE));
    WriteResult other = null;
    boolean isCanceled = false;
    for (var each : prepared.entrySet()) {
      if (each.getValue() instanceof WriteOutcome.Canceled(var ofGroup)) {
        isCanceled = true;
        List<Integer> places = work.places.getOrDefault(each.getKey(), List.of());
        for (int i = 0; i < places.size(); i++) {
          reasons.set(places.get(i), ofGroup.get(i));
        }
      } else if (each.getValue() instanceof WriteOutcome.Unknown(var reason)) {
        other = new WriteResult.Unavailable(reason);
      } else if (each.getValue() instanceof WriteOutcome.Rejected(var error)
          && error.kind() == ApiException.Kind.VALIDATION) {
        // The cancellation reasons would be incomplete without this partition's, so return its
        // error.
        return new WriteResult.Refused(error);
      } else if (!(each.getValue() instanceof WriteOutcome.Transacted)) {
        other = result(each.getValue());
      }
    }
    if (new WriteOutcome.Canceled(reasons).itemBytes() > Limits.TRANSACTION_BYTES_MAX) {
      return new WriteResult.Refused(ApiException.transactionTooLarge());
    }
    if (isCanceled || other == null) {
      probes.hit("transaction.canceled");
      return new WriteResult.Canceled(reasons);
    }
    return other;
  }

  private static Bytes digest(List<TransactionAction> actions) {
    try {
      return new Bytes(
          MessageDigest.getInstance("SHA-256").digest(TransactionCodec.canonical(actions)));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }

  // Reads.

  /// Reads all the items as of a single instant during this call. Blocks.
  ///
  /// @param keys at most [Limits#TRANSACTION_ACTIONS_MAX]
  public ReadResult read(List<ItemKey> keys) {
    ReadResult result = look(keys);
    Duration pause = LOOK_AGAIN_FIRST;
    for (int looks = 1; looks < LOOKS_MAX && result instanceof ReadResult.Conflict; looks++) {
      probes.hit("transaction.read-again");
      try {
        environment.tasks().pause(pause);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return new ReadResult.Failed("the node is shutting down");
      }
      pause = pause.multipliedBy(2);
      result = look(keys);
    }
    return result;
  }

  /// Reads from every group, then has every group confirm that its items are unchanged. If they
  /// are, all values were current at once between the two phases.
  private ReadResult look(List<ItemKey> keys) {
    SequencedMap<Long, List<Integer>> places = new LinkedHashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      places.computeIfAbsent(partitions.group(keys.get(i)), _ -> new ArrayList<>()).add(i);
    }
    List<Request.ReadTogether> requests = new ArrayList<>();
    places.forEach((group, ofGroup) ->
        requests.add(
            new Request.ReadTogether(
                group, ofGroup.stream().map(place -> keys.get(place).stored()).toList())));
    List<TogetherOutcome> read = partitions.looks(requests);
    List<List<Integer>> order = List.copyOf(places.sequencedValues());
    List<@Nullable BinaryItem> items = new ArrayList<>(Collections.nCopies(keys.size(), null));
    List<Request.StillTogether> again = new ArrayList<>();
    for (int i = 0; i < read.size(); i++) {
      if (!(read.get(i) instanceof TogetherOutcome.Items(long slot, var ofGroup))) {
        return failed(read.get(i), order.get(i));
      }
      for (int j = 0; j < ofGroup.size(); j++) {
        items.set(order.get(i).get(j), ofGroup.get(j));
      }
      Request.ReadTogether request = requests.get(i);
      again.add(new Request.StillTogether(request.group(), request.keys(), slot));
    }
    if (again.size() > 1) {
      List<TogetherOutcome> still = partitions.looks(again);
      for (int i = 0; i < still.size(); i++) {
        if (!(still.get(i) instanceof TogetherOutcome.Items)) {
          return failed(still.get(i), order.get(i));
        }
      }
    }
    return new ReadResult.Items(items);
  }

  private static ReadResult failed(TogetherOutcome outcome, List<Integer> places) {
    return switch (outcome) {
      case TogetherOutcome.Conflict(int place) -> new ReadResult.Conflict(places.get(place));
      case Refused(var error) ->
          error.isBusyPartition() ? new ReadResult.Busy(places) : new ReadResult.Rejected(error);
      case Unreadable(var reason) -> new ReadResult.Failed(reason);
      // The partition was split. The retry reads from its children.
      case NotLeader(_, var children) when !children.isEmpty() ->
          new ReadResult.Conflict(places.getFirst());
      case NotLeader _ -> new ReadResult.Failed("the partition has no known leader");
      case TogetherOutcome.Items _, TogetherOutcome.News _ ->
          throw new IllegalArgumentException("not a failure outcome");
    };
  }
}

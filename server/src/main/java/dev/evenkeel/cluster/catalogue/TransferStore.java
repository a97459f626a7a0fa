package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.platform.deletion.TrustedTime;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores the exports, imports and bulk puts in the system table, under `transfer/<id>`. The item
/// `transfer-token/<token>` holds the ID of the transfer that a client token has started. All
/// methods except [#cachedRunning] and [#cachedJobs] block.
public final class TransferStore implements JobSource {
  private static final String PREFIX = "transfer/";
  private static final String TOKEN_PREFIX = "transfer-token/";
  private static final SystemRecord.Codec<String> TOKEN = SystemRecord.Codec.text("id", id -> id);

  /// How long a token waits for its transfer to be added.
  private static final Duration RESERVATION = Duration.ofSeconds(15);

  private final SystemTable items;
  private final Duration tokenLifetime;
  private final Supplier<TrustedTime> time;
  private final PrefixCache<Transfer> cache;
  private final PrefixCache<String> tokens;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile List<Transfer> running = List.of();

  /// @param tokenLifetime how long after a transfer's end its token still refers to it
  public TransferStore(SystemTable items, Duration tokenLifetime, Supplier<TrustedTime> time) {
    this.time = time;
    this.items = items;
    this.tokenLifetime = tokenLifetime;
    this.cache = new PrefixCache<>(items, List.of(PREFIX), TransferItem.CODEC::decode, _ -> {});
    this.tokens = new PrefixCache<>(items, List.of(TOKEN_PREFIX), TOKEN::decode, _ -> {});
  }

  /// Registers a listener that is called after a transfer may have changed in any process. It must
  /// not block.
  public void onChange(Catalogue catalogue, Runnable listener) {
    listeners.add(listener);
    catalogue.onItemChange(key -> key.startsWith(PREFIX), listener);
  }

  /// Returns all transfers, oldest first.
  public List<Transfer> all() {
    List<Transfer> all = cache.all().stream().map(Stored::value).toList();
    running = all.stream().filter(Transfer::isRunning).toList();
    return all;
  }

  /// Returns the running transfers as of the last call of [#all].
  public List<Transfer> cachedRunning() {
    return running;
  }

  public @Nullable Transfer find(String id) {
    return record(id).get();
  }

  /// Returns the transfer that a token has started, or null if there is none or the token has
  /// expired.
  ///
  /// @param token a short text that identifies the operation and the client's token
  public @Nullable Transfer startedBy(String token, long nowMillis) {
    @Nullable String id = token(token).get();
    return id == null || hasExpired(id, nowMillis) ? null : find(id);
  }

  /// Assigns a token to a transfer that is about to be added. Returns false if another request has
  /// it.
  public boolean reserve(String token, String fresh, long nowMillis) {
    return token(token)
        .update("", id -> id.isEmpty() || hasExpired(id, nowMillis) ? fresh : id)
        .equals(fresh);
  }

  private SystemRecord<String> token(String token) {
    return new SystemRecord<>(items, TOKEN_PREFIX + token, TOKEN);
  }

  private boolean hasExpired(String id, long nowMillis) {
    @Nullable Transfer transfer = find(id);
    if (transfer == null) {
      return id.compareTo(Backup.newId(nowMillis - RESERVATION.toMillis(), 0)) < 0;
    }
    TransferState.@Nullable End end = transfer.state().end();
    return end != null && time.get().wallMillis() - end.millis() > tokenLifetime.toMillis();
  }

  public void removeExpiredTokens(long nowMillis) {
    for (Stored<String> token : tokens.all()) {
      if (hasExpired(token.value(), nowMillis)) {
        new SystemRecord<>(items, token.key(), TOKEN).delete(token);
      }
    }
  }

  public void add(Transfer transfer) {
    record(transfer.id()).create(transfer);
    listeners.forEach(Runnable::run);
  }

  /// Changes a transfer's state, retrying on concurrent changes. Returns the result, or null if the
  /// transfer does not exist.
  public @Nullable TransferState change(String id, UnaryOperator<TransferState> change) {
    SystemRecord<Transfer> record = record(id);
    for (@Nullable Stored<Transfer> seen = record.read(); seen != null; seen = record.read()) {
      TransferState next = change.apply(seen.value().state());
      if (next.equals(seen.value().state())
          || record.replace(seen, seen.value().with(next)) != null) {
        return next;
      }
    }
    return null;
  }

  public void remove(String id) {
    @Nullable Stored<Transfer> seen = record(id).read();
    if (seen != null) {
      record(id).delete(seen);
    }
  }

  private SystemRecord<Transfer> record(String id) {
    return new SystemRecord<>(items, PREFIX + id, TransferItem.CODEC);
  }

  @Override
  public List<JobStatus> cachedJobs() {
    return running.stream().map(TransferStore::status).toList();
  }

  @Override
  public List<JobStatus> jobs() {
    return all().stream().filter(Transfer::isRunning).map(TransferStore::status).toList();
  }

  private static JobStatus status(Transfer transfer) {
    TransferState state = transfer.state();
    String step =
        switch (state.stage()) {
          case START, WRITE, MANIFEST -> "writing to bucket " + transfer.spec().bucket();
          case LIST, READ -> "reading bucket " + transfer.spec().bucket();
          case MERGE -> "sorting the items";
          case LOAD -> "loading the table";
          case PUT -> "writing the items of bucket " + transfer.spec().bucket();
          case FENCE -> "stopping the writes";
        };
    // The state keeps the problem during a retry, which may succeed after many minutes.
    OptionalLong retry =
        state.claims().stream()
            .filter(claim -> claim.node() == 0)
            .mapToLong(TransferState.Claim::untilMillis)
            .min();
    return JobStatus.running(
            transfer.table(),
            transfer.kind(),
            Job.Subject.table(transfer.tableName()),
            transfer.startMillis(),
            step)
        .with(
            new JobStatus.Amount(
                meter(transfer),
                (double) state.done().size() / Math.max(1, state.shares()),
                state.stage() == TransferState.Stage.MERGE
                    ? state.counts().bytes()
                    : state.bulk().totalBytes(),
                state.stage() == TransferState.Stage.WRITE ? transfer.table() : 0))
        .withProgress(state.done().size(), state.shares())
        .withProblem(
            state.problem() == null || retry.isEmpty() ? "" : state.problem().reason(),
            retry.orElse(0));
  }

  /// Returns the meter of a transfer's current stage.
  public static String meter(Transfer transfer) {
    TransferState.Stage stage = transfer.state().stage();
    return stage == TransferState.Stage.LOAD
        ? JobStatus.Amount.loadMeter(transfer.table())
        : transfer.id() + " " + stage;
  }
}

package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.admission.CommitDelay;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Replication;
import dev.evenkeel.engine.paxos.Lease;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import dev.evenkeel.platform.memory.MemoryShortage;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.Stage;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.Correction;
import dev.evenkeel.replication.partition.Proposal;
import dev.evenkeel.replication.partition.SpeculativeState;
import dev.evenkeel.replication.partition.Verdict;
import dev.evenkeel.replication.partition.WriteEvaluator;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// The write path of a group's leader: admits a request, evaluates it ([WriteEvaluator]), proposes
/// the result and responds. Accessed only on the replica's serial executor.
final class Writes {

  /// The smallest step between commit times while the clock is right, in µs.
  private static final long STEP_MIN = Command.FROZEN_STEP + 1;

  /// The maximum number of commands in flight. Further writes are rejected, as they are when Paxos
  /// reaches its limit on outstanding bytes.
  private static final int PROPOSALS_MAX = 16_384;

  /// How long a former leader waits for its proposals before reporting an unknown outcome.
  private static final Duration ORPHAN_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration MEMORY_WAIT_MAX = Duration.ofSeconds(1);

  /// A large write that has waited for others this long is refused, while its outcome is still
  /// certain.
  private static final Duration QUEUE_WAIT_MAX = Duration.ofSeconds(2);

  private final StorageReplica replica;
  private final Environment environment;
  private final SpeculativeState speculative;
  private final AcceptorLog records;
  private final ReplicaContext.ReplicaHost host;
  private final CommitDelay commitDelay;
  private final CommitTimes commitTimes;
  private final DiskReserve reserve;
  private final Reads reads;
  private final WriteEvaluator evaluator;
  private final SplitProposer splitProposer;
  private final LongPredicate isMember;
  private final Bugs bugs;
  private final int commandBytesMax;

  /// The error with which item writes are rejected, or null. May be set on any thread.
  private volatile @Nullable ApiException overloadError;

  private boolean isFlushScheduled;

  // State of the current leadership; see lead().

  /// The slot of the barrier that started the leadership.
  private long barrier = -1;

  /// The commit time of the latest command.
  private long lastCommitMicros;

  Writes(
      StorageReplica replica,
      ReplicaContext node,
      SpeculativeState speculative,
      AcceptorLog records,
      Reads reads,
      CommitTimes commitTimes) {
    this.commitTimes = commitTimes;
    this.reads = reads;
    this.replica = replica;
    this.environment = node.environment();
    this.speculative = speculative;
    this.records = records;
    this.host = node.host();
    this.bugs = node.bugs();
    this.commandBytesMax = node.log().payloadBytesMax() - LogRecords.OVERHEAD_BYTES_MAX;
    this.reserve = node.reserve();
    this.commitDelay = node.limits().commitDelay();
    this.isMember = other -> replica.configuration().contains(other);
    this.evaluator =
        new WriteEvaluator(
            replica.partition(), replica.store(), speculative, () -> replica.state().totals());
    this.splitProposer = new SplitProposer(replica, node, evaluator, speculative);
  }

  private enum Attempt {
    FIRST,
    /// The request's items have been loaded from disk.
    LOADED,
    /// In a [LongStep].
    LONG
  }

  /// The kind of change that a request makes.
  private enum Kind {
    ITEMS,
    /// The writes of a bulk put.
    BULK,
    /// A transaction that only checks and deletes items.
    DELETES,
    /// Adds existing items to a new global index.
    BACKFILL,
    /// Loads items into a table that is being restored.
    LOAD,
    /// Deletes an expired item, which consumes no table capacity.
    EXPIRY,
    /// Finishes a transaction or removes its commit marker.
    FINISH,
    OTHER;

    static Kind of(Request.Change change) {
      return switch (change) {
        case Request.BatchWrite batch -> batch.isBulkLoad() ? LOAD : ITEMS;
        case Request.BulkPut _ -> BULK;
        case Request.Prepare prepare when Growth.storesNothing(prepare.actions()) -> DELETES;
        case Request.Transact transact when Growth.storesNothing(transact.actions()) -> DELETES;
        case Request.Write _, Request.Prepare _, Request.Transact _ -> ITEMS;
        case Request.ApplyIndexBatch(_, var batch)
            when isBackfill(batch) && !batch.changes().isEmpty() ->
            BACKFILL;
        case Request.Finish _, Request.RemoveMarkers _ -> FINISH;
        default -> OTHER;
      };
    }
  }

  SplitProposer splitProposer() {
    return splitProposer;
  }

  /// Called when this replica loses leadership.
  void onLeadershipLost() {
    splitProposer.onLeadershipLost(replica.lineage().inherits());
    commitTimes.onLeadershipLost();
    Applier applier = replica.applier();
    applier.orphan();
    List<Proposal> orphans = applier.orphans();
    Runnable abandon =
        () -> applier.abandon(orphans, "leadership changed before the write was decided");
    environment.tasks().after(ORPHAN_TIMEOUT, () -> replica.serial().execute(abandon));
  }

  /// A caller waiting for a response.
  ///
  /// @param deadline the deadline, on this node's monotonic clock
  record Caller(Consumer<WriteOutcome> done, long deadline, CallTimer timer) {
    static final Caller NONE = new Caller(_ -> {}, Long.MAX_VALUE, CallTimer.NONE);

    void continueOn(Executor executor, Runnable work) {
      timer.lap(Stage.STORAGE);
      timer.submit(executor, work);
    }

    void accept(WriteOutcome outcome) {
      done.accept(outcome);
    }
  }

  /// See [StorageReplica#setOverloadError].
  void setOverloadError(@Nullable ApiException rejection) {
    overloadError = rejection;
  }

  void write(ItemWrite write, Caller done) {
    if (write.change() instanceof ItemWrite.Change.Expire) {
      process(evaluator.of(write), Kind.EXPIRY, done);
      return;
    }
    reads.sample(write);
    if (mayWrite()) {
      process(evaluator.of(write), Kind.ITEMS, done);
    } else {
      done.accept(throttled());
    }
  }

  void change(Request.Change change, Caller done) {
    switch (change) {
      case Request.Split split -> split(split, done);
      case Request.Write(_, var write) -> write(write, done);
      default -> {
        @Nullable WriteOutcome throttle = throttle(change);
        if (throttle == null) {
          Kind kind = Kind.of(change);
          process(evaluator.of(change), kind == Kind.ITEMS && isFilling() ? Kind.LOAD : kind, done);
        } else {
          done.accept(throttle);
        }
      }
    }
  }

  /// See [ScrubAccess#propose].
  void correct(Correction correction, Caller done) {
    process(evaluator.of(correction), Kind.OTHER, done);
  }

  /// Returns a throttling outcome, or null if the request is admitted. Requests that finish a
  /// transaction and internal requests are always admitted.
  private @Nullable WriteOutcome throttle(Request.Change change) {
    return switch (change) {
      case Request.BatchWrite batch when batch.isBulkLoad() || isFilling() ->
          replica.limiter().mayLoad() ? null : throttled();
      case Request.BatchWrite batch -> throttleWrites(batch.writes());
      case Request.BulkPut put -> throttleWrites(put.writes());
      case Request.ApplyIndexBatch(_, var batch) -> {
        countEntries(batch);
        yield null;
      }
      case Request.Prepare prepare -> throttle(prepare.actions());
      case Request.Transact transact -> throttle(transact.actions());
      default -> null;
    };
  }

  private @Nullable WriteOutcome throttleWrites(List<ItemWrite> writes) {
    writes.forEach(reads::sample);
    return mayWrite() ? null : throttled();
  }

  /// Whether the partition belongs to a new replica of a global table, which is loaded like a
  /// restored table.
  private boolean isFilling() {
    @Nullable Replication replication = replica.schema().replication();
    return replication != null && replication.mode() == Replication.Mode.FILLING;
  }

  private static boolean isBackfill(IndexBatch batch) {
    return !batch.from().filled().equals(batch.to().filled());
  }

  /// Counts index updates as load, so that an index partition splits under its table's write
  /// traffic. Backfill batches do not count.
  private void countEntries(IndexBatch batch) {
    if (replica.limiter().isLimited() && !isBackfill(batch)) {
      for (IndexBatch.Change change : batch.changes()) {
        byte @Nullable [] entry = change.item();
        reads.sample(change.key().array());
        replica.limiter().recordWrite(Capacity.writeHalves(0, entry == null ? 0 : entry.length));
      }
    }
  }

  /// Throttles a transaction only where throughput limits are enforced, because SDKs do not retry
  /// cancelled transactions automatically.
  private @Nullable WriteOutcome throttle(List<TransactionAction> actions) {
    actions.forEach(action -> reads.sample(action.write()));
    if (!replica.limiter().isLimited() || !replica.serves()) {
      return null;
    }
    @Nullable ApiException error = mayWrite() ? overloadError : ApiException.busyPartition();
    return error == null
        ? null
        : new WriteOutcome.Canceled(
            Collections.nCopies(actions.size(), new WriteOutcome.Reason.Rejected(error)));
  }

  /// Whether a write is admitted. A non-leader admits it, so that the caller is redirected to the
  /// leader.
  private boolean mayWrite() {
    return replica.limiter().mayWrite(isMember) || !replica.serves();
  }

  private static WriteOutcome throttled() {
    return new WriteOutcome.Rejected(ApiException.busyPartition());
  }

  private void split(Request.Split split, Caller done) {
    WriteOutcome rejection = rejection();
    if (rejection instanceof NotLeader ended && ended.isSplit()) {
      done.accept(SplitProposer.outcome(split, ended));
    } else if (rejection != null) {
      done.accept(rejection);
    } else {
      splitProposer.begin(split, done.done);
    }
  }

  /// An admitted request, which holds its memory until it has a response.
  private record Admitted(
      WriteEvaluator.Evaluation evaluation,
      Kind kind,
      Caller done,
      Reservation memory,
      long sinceNanos) {}

  private void process(WriteEvaluator.Evaluation evaluation, Kind kind, Caller caller) {
    MemoryPool pool = reads.memory();
    Reservation memory = kind == Kind.FINISH ? pool.openEssential() : pool.open();
    Caller done =
        new Caller(caller.done.andThen(_ -> memory.close()), caller.deadline, caller.timer);
    process(
        new Admitted(evaluation, kind, done, memory, environment.clock().monotonicNanos()),
        Attempt.FIRST);
  }

  private void process(Admitted request, Attempt attempt) {
    Kind kind = request.kind;
    Caller done = request.done;
    WriteOutcome rejection =
        kind == Kind.FINISH || kind == Kind.BACKFILL || kind == Kind.OTHER
            ? rejection()
            : itemWriteRejection();
    if (rejection == null && kind != Kind.FINISH && splitProposer.blocksWrites()) {
      rejection = new NotLeader(0);
    }
    if (rejection == null && attempt == Attempt.LONG && hasWaitedTooLong(request)) {
      rejection =
          new WriteOutcome.Unavailable("too many large writes are waiting for the partition");
    }
    if (rejection != null) {
      done.accept(rejection);
      return;
    }
    try {
      switch (evaluator.attempt(
          request.evaluation, nextMicros(), attempt == Attempt.LONG, request.memory)) {
        case Verdict.Respond(var outcome, var dependsOn) -> {
          count(kind, outcome);
          respond(outcome, dependsOn, done);
        }
        case Verdict.Propose(var entries, var outcome) -> {
          @Nullable WriteOutcome noSpace = spaceRejection(kind, outcome);
          if (noSpace != null) {
            done.accept(noSpace);
            return;
          }
          count(kind, outcome);
          propose(entries, outcome, done);
        }
        case Verdict.OnDisk(var keys) when attempt == Attempt.FIRST ->
            warm(keys, done, () -> process(request, Attempt.LOADED));
        case Verdict.OnDisk _, Verdict.TooLong _ -> continueInLongStep(request);
        case Verdict.Expensive(var evaluation) ->
            // On the read pool, the conditions do not block the partition's other writes.
            done.continueOn(
                environment.tasks().reads(),
                () -> {
                  evaluation.run();
                  continueInLongStep(request);
                });
      }
    } catch (MemoryShortage shortage) {
      awaitMemory(request, shortage);
    } catch (IOException e) {
      done.accept(failure(e));
    }
  }

  private boolean hasWaitedTooLong(Admitted request) {
    return (request.kind == Kind.ITEMS || request.kind == Kind.DELETES)
        && environment.clock().monotonicNanos() - request.sinceNanos > QUEUE_WAIT_MAX.toNanos();
  }

  /// Evaluates a request again when it gets the pool's overflow, or refuses it.
  private void awaitMemory(Admitted request, MemoryShortage shortage) {
    WriteOutcome refusal = new WriteOutcome.Unavailable(String.valueOf(shortage.getMessage()));
    if (shortage.isPermanent()
        || environment.clock().monotonicNanos() - request.done.deadline >= 0) {
      request.done.accept(refusal);
      return;
    }
    Tasks.Timer timeout =
        environment
            .tasks()
            .after(
                request.kind == Kind.FINISH ? Request.DEADLINE : MEMORY_WAIT_MAX,
                () -> {
                  if (request.memory.cancelWait()) {
                    request.done.accept(refusal);
                  }
                });
    request.memory.awaitOverflow(() -> {
      timeout.cancel();
      continueInLongStep(request);
    });
  }

  /// Returns the rejection of an evaluated change that must not use the disk reserve, or null.
  private @Nullable WriteOutcome spaceRejection(Kind kind, WriteOutcome outcome) {
    if (!reserve.stopsGrowth(replica.configuration())
        || !replica.limiter().isClientTable()
        || kind == Kind.FINISH
        || kind == Kind.OTHER) {
      return null;
    }
    if (kind == Kind.BACKFILL || (kind != Kind.DELETES && Growth.addsData(outcome))) {
      return Growth.REJECTION;
    }
    // A change record holds the old item, so such a delete needs space before it frees any.
    return reserve.isNearlySpent() && replica.schema().recordsChanges()
        ? Growth.DELETE_REJECTION
        : null;
  }

  private WriteOutcome failure(IOException cause) {
    return reads.redirects(cause)
        ? replica.notLeader()
        : new WriteOutcome.Unavailable(String.valueOf(cause.getMessage()));
  }

  private void continueInLongStep(Admitted request) {
    request.done.continueOn(
        work -> replica.serial().execute(new LongStep(work)), () -> process(request, Attempt.LONG));
  }

  /// Loads items from disk on the lookup pool, so that the serial executor finds them in memory. If
  /// one has been evicted again by then, a long step reads it from disk.
  private void warm(List<byte[]> keys, Caller done, Runnable then) {
    done.continueOn(
        environment.tasks().lookups(),
        () -> {
          try {
            for (byte[] key : keys) {
              replica.store().get(key);
            }
          } catch (IOException e) {
            done.accept(failure(e));
            return;
          }
          done.continueOn(replica.serial(), then);
        });
  }

  /// Resets the write state when a new leadership starts. All entries up to its barrier have been
  /// applied.
  private void lead(Lease lease) {
    if (barrier != lease.readySlot()) {
      barrier = lease.readySlot();
      lastCommitMicros = replica.state().order().clockMicros();
      evaluator.begin(replica.schema(), replica.applier().locks(), replica.applier().replication());
    }
  }

  /// Returns the reason why no change can be accepted now, or null if changes are accepted.
  private @Nullable WriteOutcome rejection() {
    if (replica.state().isSplit()) {
      return replica.notLeader();
    }
    String problem = replica.problem();
    if (problem != null) {
      // Redirect if another member may be the leader. The leader or sole member reports the
      // problem.
      boolean otherMayLead =
          replica.lease() == null && replica.configuration().members().size() > 1;
      return otherMayLead ? replica.notLeader() : new WriteOutcome.Unavailable(problem);
    }
    Lease lease = replica.lease();
    if (lease == null || !replica.participant().mayPropose()) {
      return replica.notLeader();
    }
    lead(lease);
    if (speculative.proposals() >= PROPOSALS_MAX || replica.participant().isBacklogged()) {
      return new WriteOutcome.Unavailable("too many writes are in flight");
    }
    if (!replica.log().hasSpace()) {
      // The replica may have been idle. It needs ticks in order to resign.
      replica.quiescence().wake();
      return new WriteOutcome.Unavailable("the disk is full");
    }
    if (!records.isDrained()) {
      return new WriteOutcome.Unavailable("the disk is busy");
    }
    if (replica.participant().isBlocked(environment.clock().monotonicNanos())) {
      return new WriteOutcome.Unavailable("the disks of too many members are full");
    }
    return null;
  }

  /// Like [#rejection()], but for item writes. These are also rejected while the archive or another
  /// consumer lags too far behind, and after the table has been deleted.
  private @Nullable WriteOutcome itemWriteRejection() {
    WriteOutcome rejection = rejection();
    if (rejection == null && host.waitsForArchive() && replica.limiter().isClientTable()) {
      return new WriteOutcome.Unavailable("the archive is too far behind the log");
    }
    if (rejection == null && host.hasRival() && replica.limiter().isClientTable()) {
      return new WriteOutcome.Unavailable("the cluster was recovered twice; see 'evenkeel status'");
    }
    ApiException error = evaluator.isRetired() ? ApiException.resourceNotFound() : overloadError;
    return rejection == null && error != null ? new WriteOutcome.Rejected(error) : rejection;
  }

  /// Responds to a request that needs no log entry. An outcome based only on applied state is valid
  /// if the lease is still held. An outcome based on an in-flight entry waits for that entry.
  private void respond(WriteOutcome outcome, @Nullable Proposal dependsOn, Caller done) {
    if (dependsOn != null) {
      done.timer.lap(Stage.STORAGE);
      dependsOn.addWaiter(new PendingResponse(outcome, done, null, () -> {}));
    } else {
      done.accept(replica.lease() == null ? replica.notLeader() : outcome);
    }
  }

  /// @param commit null if the outcome only depends on the proposal of another request
  private record PendingResponse(
      WriteOutcome outcome, Caller done, CommitTimes.@Nullable Commit commit, Runnable onApplied)
      implements Proposal.Waiter {
    @Override
    public void applied() {
      onApplied.run();
      respond(outcome);
    }

    @Override
    public void displaced() {
      respond(new NotLeader(0));
    }

    @Override
    public long deadline() {
      return done.deadline;
    }

    @Override
    public void lost(String reason) {
      respond(
          commit == null ? new WriteOutcome.Unavailable(reason) : new WriteOutcome.Unknown(reason));
    }

    private void respond(WriteOutcome result) {
      if (commit == null) {
        done.timer.lap(Stage.QUORUM);
      } else {
        commit.report(done.timer);
      }
      done.accept(result);
    }
  }

  private void count(Kind kind, WriteOutcome outcome) {
    long halves = new WriteUnits(replica.schema().globalIndexes()).halves(outcome);
    if (kind == Kind.LOAD) {
      replica.limiter().recordLoad(halves);
    } else if (kind == Kind.BULK) {
      replica.limiter().recordBulkWrite(halves);
    } else if ((kind == Kind.ITEMS || kind == Kind.DELETES) && !isEmptyBatch(outcome)) {
      // A write that changes nothing still costs one unit.
      replica.limiter().recordWrite(Math.max(Capacity.HALVES, halves));
    }
  }

  /// Readiness checks send these; they consume no capacity.
  private static boolean isEmptyBatch(WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Batch(var parts) && parts.isEmpty();
  }

  /// Proposes the entries in order. The last one is applied only if all earlier ones are.
  private void propose(List<Verdict.Entry> entries, WriteOutcome outcome, Caller done) {
    for (Verdict.Entry entry : entries) {
      if (entry.encodedBytes() > commandBytesMax) {
        // The log would stop the node, and each retry would stop the next leader.
        String problem = "a change of " + entry.encodedBytes() + " bytes exceeds a log record";
        bugs.reportIfUnexpected(
            "cannot write to partition " + replica.group(), new IllegalStateException(problem));
        done.accept(new WriteOutcome.Unavailable(problem));
        return;
      }
    }
    for (int i = 0; i < entries.size() - 1; i++) {
      propose(entries.get(i), Verdict.CHANGED, Caller.NONE);
    }
    propose(entries.getLast(), outcome, done);
  }

  /// Returns the commit time for a new command, which is greater than all earlier commit times.
  private long nextMicros() {
    long now = replica.clocks().wallMicros();
    return lastCommitMicros - now > RecoveryWindow.CLOCK_STEP_MAX
        ? lastCommitMicros + Command.FROZEN_STEP
        : Math.max(now, lastCommitMicros + STEP_MIN);
  }

  private void propose(Verdict.Entry entry, WriteOutcome outcome, Caller done) {
    long micros = entry.micros() > lastCommitMicros ? entry.micros() : lastCommitMicros + STEP_MIN;
    Command command =
        new Command(micros, barrier, entry.statsDelta(), entry.mutations()).withDeltas();
    byte[] bytes = command.encode();
    long now = environment.clock().monotonicNanos();
    long slot = replica.participant().propose(bytes, now);
    if (slot == 0) {
      done.accept(replica.notLeader());
      return;
    }
    lastCommitMicros = micros;
    if (replica.schema().expiryAttribute() != null) {
      host.onExpiringWrites(entry.mutations());
    }
    done.timer.lap(Stage.STORAGE, now);
    CommitTimes.Commit commit = new CommitTimes.Commit();
    Proposal proposal = new Proposal(slot, command, bytes);
    proposal.addWaiter(
        new PendingResponse(
            outcome,
            done,
            commit,
            () -> commitDelay.record(environment.clock().monotonicNanos() - now)));
    evaluator.onProposed(proposal);
    scheduleFlush();
    commitTimes.watch(commit, slot, records.sequence());
    replica.afterStep(now);
  }

  /// The writes that arrive together share one message to each follower.
  private void scheduleFlush() {
    if (!isFlushScheduled) {
      isFlushScheduled = true;
      environment
          .tasks()
          .atEndOfIteration(() ->
              replica.step(now -> {
                isFlushScheduled = false;
                replica.participant().flush(now);
              }));
    }
  }
}

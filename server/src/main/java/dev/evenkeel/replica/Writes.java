package dev.evenkeel.replica;

import dev.evenkeel.admission.CommitDelay;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.IndexBatch;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.TransactionAction;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.partition.Command;
import dev.evenkeel.partition.Judge;
import dev.evenkeel.partition.NewestState;
import dev.evenkeel.partition.Proposal;
import dev.evenkeel.partition.Verdict;
import dev.evenkeel.paxos.Lease;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// The write path of a group's leader: admits a request, evaluates it ([Judge]), proposes the
/// result and responds. Accessed only on the replica's serial executor.
final class Writes {
  /// The maximum number of commands in flight. Further writes are rejected, as they are when Paxos
  /// reaches its limit on outstanding bytes.
  private static final int PROPOSALS_MAX = 16_384;

  /// How long a former leader waits for its proposals before reporting an unknown outcome.
  private static final Duration ORPHAN_LIFE = Duration.ofSeconds(3);

  private final StorageReplica replica;
  private final Environment environment;
  private final NewestState newest;
  private final AcceptorLog records;
  private final NodeParts.Watch watch;
  private final CommitDelay commitDelay;
  private final Reads reads;
  private final Judge judge;
  private final Splitting splitting;
  private final LongPredicate isMember;

  /// The error with which item writes are rejected, or null. May be set on any thread.
  private volatile @Nullable ApiException overload;

  // State of the current leadership; see lead().

  /// The slot of the barrier that started the leadership.
  private long barrier = -1;

  /// The commit time of the latest command.
  private long clock;

  Writes(
      StorageReplica replica,
      NodeParts node,
      NewestState newest,
      AcceptorLog records,
      Reads reads) {
    this.reads = reads;
    this.replica = replica;
    this.environment = node.environment();
    this.newest = newest;
    this.records = records;
    this.watch = node.watch();
    this.commitDelay = node.limits().commitDelay();
    this.isMember = other -> replica.configuration().contains(other);
    this.judge =
        new Judge(replica.partition(), replica.store(), newest, () -> replica.state().totals());
    this.splitting = new Splitting(replica, node, judge, newest);
  }

  /// The kind of change that a request makes.
  private enum Kind {
    ITEMS,
    /// Loads items into a table that is being restored.
    LOAD,
    /// Deletes an expired item, which consumes no table capacity.
    EXPIRY,
    /// Finishes a transaction or removes its commit marker.
    LEFT,
    OTHER;

    static Kind of(Request.Change change) {
      return switch (change) {
        case Request.WriteEach each -> each.loads() ? LOAD : ITEMS;
        case Request.Write _, Request.Prepare _, Request.Transact _ -> ITEMS;
        case Request.Finish _, Request.Unmark _ -> LEFT;
        default -> OTHER;
      };
    }
  }

  Splitting splitting() {
    return splitting;
  }

  /// Called when this replica loses leadership.
  void leadsNoMore() {
    splitting.leadsNoMore(replica.lineage().inherits());
    Applier applier = replica.applier();
    applier.orphan();
    List<Proposal> orphans = applier.orphans();
    Runnable abandon = () -> applier.abandon(orphans, "leadership changed before the write was decided");
    environment.tasks().after(ORPHAN_LIFE, () -> replica.serial().execute(abandon));
  }

  /// A caller waiting for a response.
  ///
  /// @param until the deadline, on this node's monotonic clock
  record Waiting(Consumer<WriteOutcome> done, long until) {
    static final Waiting NOBODY = new Waiting(_ -> {}, Long.MAX_VALUE);

    void accept(WriteOutcome outcome) {
      done.accept(outcome);
    }
  }

  /// See [StorageReplica#overload].
  void overload(@Nullable ApiException refusal) {
    overload = refusal;
  }

  void write(ItemWrite write, Waiting done) {
    if (write.change() instanceof ItemWrite.Change.Expire) {
      conclude(judge.of(write), Kind.EXPIRY, done, false);
      return;
    }
    reads.remember(write);
    if (mayWrite()) {
      conclude(judge.of(write), Kind.ITEMS, done, false);
    } else {
      done.accept(busy());
    }
  }

  void change(Request.Change change, Waiting done) {
    switch (change) {
      case Request.Divide divide -> divide(divide, done);
      case Request.Write(_, var write) -> write(write, done);
      default -> {
        @Nullable WriteOutcome throttle = throttle(change);
        if (throttle == null) {
          conclude(judge.of(change), Kind.of(change), done, false);
        } else {
          done.accept(throttle);
        }
      }
    }
  }

  /// Returns a throttling outcome, or null if the request is admitted. Requests that finish a
  /// transaction and internal requests are always admitted.
  private @Nullable WriteOutcome throttle(Request.Change change) {
    return switch (change) {
      case Request.WriteEach each when each.loads() -> replica.use().mayLoad() ? null : busy();
      case Request.WriteEach each -> {
        each.writes().forEach(reads::remember);
        yield mayWrite() ? null : busy();
      }
      case Request.Follow(_, var batch) -> {
        countEntries(batch);
        yield null;
      }
      case Request.Prepare prepare -> throttle(prepare.actions());
      case Request.Transact transact -> throttle(transact.actions());
      default -> null;
    };
  }

  /// Counts index updates as load, so that an index partition splits under its table's write
  /// traffic. Backfill batches do not count.
  private void countEntries(IndexBatch batch) {
    if (replica.use().isLimited() && batch.from().filled().equals(batch.to().filled())) {
      for (IndexBatch.Change change : batch.changes()) {
        byte @Nullable [] entry = change.item();
        reads.remember(change.key().array());
        replica.use().wrote(Capacity.writeHalves(0, entry == null ? 0 : entry.length));
      }
    }
  }

  /// Throttles a transaction only where throughput limits are enforced, because SDKs do not retry
  /// cancelled transactions automatically.
  private @Nullable WriteOutcome throttle(List<TransactionAction> actions) {
    actions.forEach(action -> reads.remember(action.write()));
    if (!replica.use().isLimited() || !replica.serves()) {
      return null;
    }
    @Nullable ApiException why = mayWrite() ? overload : ApiException.busyPartition();
    return why == null
        ? null
        : new WriteOutcome.Canceled(
            Collections.nCopies(actions.size(), new WriteOutcome.Reason.Rejected(why)));
  }

  /// Whether a write is admitted. A non-leader admits it, so that the caller is redirected to the
  /// leader.
  private boolean mayWrite() {
    return replica.use().mayWrite(isMember) || !replica.serves();
  }

  private static WriteOutcome busy() {
    return new WriteOutcome.Rejected(ApiException.busyPartition());
  }

  private void divide(Request.Divide divide, Waiting done) {
    WriteOutcome refusal = refusal();
    if (refusal instanceof NotLeader ended && ended.isDivided()) {
      done.accept(Splitting.outcome(divide, ended));
    } else if (refusal != null) {
      done.accept(refusal);
    } else {
      splitting.begin(divide, done.done);
    }
  }

  private void conclude(Judge.Case request, Kind kind, Waiting done, boolean mayTouchDisk) {
    WriteOutcome refusal = kind == Kind.LEFT || kind == Kind.OTHER ? refusal() : refusalOfItems();
    if (refusal == null && kind != Kind.LEFT && splitting.holdsBack()) {
      refusal = new NotLeader(0);
    }
    if (refusal != null) {
      done.accept(refusal);
      return;
    }
    Runnable again = () -> conclude(request, kind, done, true);
    try {
      switch (request.judge(nextMicros(), mayTouchDisk)) {
        case Verdict.Answer(var outcome, var dependsOn) -> {
          count(kind, outcome);
          answer(outcome, dependsOn, done);
        }
        case Verdict.Propose(var entries, var outcome) -> {
          count(kind, outcome);
          propose(entries, outcome, done);
        }
        case Verdict.OnDisk(var keys) -> warm(keys, done, again);
        case Verdict.TakesLong(var judging) -> aside(judging, again);
      }
    } catch (IOException e) {
      done.accept(new WriteOutcome.Unavailable(String.valueOf(e.getMessage())));
    }
  }

  /// Evaluates expensive conditions on the read pool, where they block no other writes, then
  /// continues on the serial executor.
  private void aside(Runnable judging, Runnable then) {
    environment
        .tasks()
        .reads()
        .execute(() -> {
          judging.run();
          replica.serial().execute(then);
        });
  }

  /// Loads items from disk on the read pool, so that the serial executor finds them in memory. If
  /// one has been evicted again by then, the second evaluation reads it from disk.
  private void warm(List<byte[]> keys, Waiting done, Runnable then) {
    environment
        .tasks()
        .reads()
        .execute(() -> {
          try {
            for (byte[] key : keys) {
              replica.store().get(key);
            }
          } catch (IOException e) {
            done.accept(new WriteOutcome.Unavailable(String.valueOf(e.getMessage())));
            return;
          }
          replica.serial().execute(then);
        });
  }

  /// Resets the write state when a new leadership starts. All entries up to its barrier have been
  /// applied.
  private void lead(Lease lease) {
    if (barrier != lease.readySlot()) {
      barrier = lease.readySlot();
      clock = replica.state().order().clockMicros();
      judge.begin(replica.schema(), replica.applier().locks());
    }
  }

  /// Returns the reason why no change can be accepted now, or null if changes are accepted.
  private @Nullable WriteOutcome refusal() {
    if (replica.state().hasEnded()) {
      return replica.notLeader();
    }
    String problem = replica.problem();
    if (problem != null) {
      // Redirect if another member may be the leader. The leader or sole member reports the
      // problem.
      boolean isUpToOthers =
          replica.lease() == null && replica.configuration().members().size() > 1;
      return isUpToOthers ? replica.notLeader() : new WriteOutcome.Unavailable(problem);
    }
    Lease lease = replica.lease();
    if (lease == null || !replica.participant().mayPropose()) {
      return replica.notLeader();
    }
    lead(lease);
    if (newest.proposals() >= PROPOSALS_MAX || replica.participant().isCrowded()) {
      return new WriteOutcome.Unavailable("too many writes are in flight");
    }
    if (!replica.log().hasRoom()) {
      // The replica may have been idle. It needs ticks in order to resign.
      replica.attention().wake();
      return new WriteOutcome.Unavailable("the disk is full");
    }
    if (!records.isClear()) {
      return new WriteOutcome.Unavailable("the disk is busy");
    }
    if (replica.participant().isBlocked(environment.clock().monotonicNanos())) {
      return new WriteOutcome.Unavailable("the disks of too many members are full");
    }
    return null;
  }

  /// Like [#refusal()], but for item writes. These are also rejected while the archive or another
  /// consumer lags too far behind, and after the table has been deleted.
  private @Nullable WriteOutcome refusalOfItems() {
    WriteOutcome refusal = refusal();
    if (refusal == null && watch.waitsForArchive() && replica.use().isOfClients()) {
      return new WriteOutcome.Unavailable("the archive is too far behind the log");
    }
    ApiException why = judge.isRetired() ? ApiException.resourceNotFound() : overload;
    return refusal == null && why != null ? new WriteOutcome.Rejected(why) : refusal;
  }

  /// Responds to a request that needs no log entry. An outcome based only on applied state is valid
  /// if the lease is still held. An outcome based on an in-flight entry waits for that entry.
  private void answer(WriteOutcome outcome, @Nullable Proposal dependsOn, Waiting done) {
    if (dependsOn != null) {
      dependsOn.then(new Answering(outcome, done, true, () -> {}));
    } else {
      done.accept(replica.lease() == null ? replica.notLeader() : outcome);
    }
  }

  private record Answering(WriteOutcome outcome, Waiting done, boolean depends, Runnable onApplied)
      implements Proposal.Ending {
    @Override
    public void applied() {
      onApplied.run();
      done.accept(outcome);
    }

    @Override
    public void displaced() {
      done.accept(new NotLeader(0));
    }

    @Override
    public long until() {
      return done.until;
    }

    @Override
    public void lost(String reason) {
      done.accept(
          depends ? new WriteOutcome.Unavailable(reason) : new WriteOutcome.Unknown(reason));
    }
  }

  private void count(Kind kind, WriteOutcome outcome) {
    long halves = new WriteUnits(replica.schema().globalIndexes()).halves(outcome);
    if (kind == Kind.LOAD) {
      replica.use().loaded(halves);
    } else if (kind == Kind.ITEMS && !isEmptyBatch(outcome)) {
      // A write that changes nothing still costs one unit.
      replica.use().wrote(Math.max(Capacity.HALVES, halves));
    }
  }

  /// Readiness checks send these; they consume no capacity.
  private static boolean isEmptyBatch(WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Each(var parts) && parts.isEmpty();
  }

  /// Proposes the entries in order. The last one is applied only if all earlier ones are.
  private void propose(List<Verdict.Entry> entries, WriteOutcome outcome, Waiting done)
      throws IOException {
    for (int i = 0; i < entries.size() - 1; i++) {
      propose(entries.get(i), Verdict.CHANGED, Waiting.NOBODY);
    }
    propose(entries.getLast(), outcome, done);
  }

  /// Returns the commit time for a new command, which is greater than all earlier commit times.
  private long nextMicros() {
    return Math.max(replica.clocks().wallMicros(), clock + 1);
  }

  private void propose(Verdict.Entry entry, WriteOutcome outcome, Waiting done) throws IOException {
    long micros = Math.max(entry.micros(), clock + 1);
    Command command = new Command(micros, barrier, entry.growth(), entry.mutations());
    byte[] bytes = command.encode();
    long now = environment.clock().monotonicNanos();
    long slot = replica.participant().propose(bytes, now);
    if (slot == 0) {
      done.accept(replica.notLeader());
      return;
    }
    clock = micros;
    Proposal proposal = new Proposal(slot, command, bytes);
    proposal.then(
        new Answering(
            outcome,
            done,
            false,
            () -> commitDelay.record(environment.clock().monotonicNanos() - now)));
    judge.proposed(proposal);
    replica.participant().flush(now);
    replica.settle(now);
  }
}

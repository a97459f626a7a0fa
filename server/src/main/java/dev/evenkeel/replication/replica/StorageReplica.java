package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.admission.PartitionLimiter;
import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ChangesOutcome;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.LocalReplica;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageOutcome;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Effects;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Lease;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.Participant;
import dev.evenkeel.engine.paxos.Recovered;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.LogGroup;
import dev.evenkeel.engine.wal.LogListener;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.replication.partition.ChangeRecords;
import dev.evenkeel.replication.partition.SpeculativeState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One replica of a partition on this node. It participates in the group's Paxos instance,
/// maintains the applied state and, as leader, serves writes and consistent reads. The package
/// documentation describes the write path and the invariants.
public final class StorageReplica implements LocalReplica, LogListener {
  private final Partition partition;
  private final long group;
  private final ReplicaContext node;
  private final Environment environment;
  private final ItemStore store;
  private final LogGroup log;
  private final AcceptorLog records;
  private final Executor serial;
  private final SpeculativeState speculative;
  private final Applier applier;
  private final Participant participant;
  private final Writes writes;
  private final Reads reads;
  private final RequestQueues requests;
  private final CommitTimes commitTimes = new CommitTimes();

  /// Why the replica has failed, or null. May be read on any thread.
  private volatile @Nullable String failed;

  // The fields below are accessed only on the serial executor.

  /// Events received before the replica started; null afterwards.
  private @Nullable List<Event> earlyEvents = new ArrayList<>(0);

  /// The latest slot that Paxos has delivered as chosen.
  private long delivered;

  private boolean wasLeader;

  private final Quiescence quiescence;

  /// Whether the node is shutting down.
  private boolean isShuttingDown;

  /// The number of log appends made before Paxos made its first.
  private long foreignAppends;

  private final ApplyScheduler applyScheduler;
  private final SnapshotInstaller snapshotInstaller;
  private volatile Configuration configuration;

  private final StoreProgress progress;

  private final Lineage lineage;
  private final Lag lag;
  private final ScrubAccess scrub;

  /// @param recovered the state recovered from the log, or null for a new replica
  public StorageReplica(ReplicaContext node, ReplicaState state, @Nullable Recovered recovered)
      throws IOException {
    this.partition = state.partition();
    this.group = partition.group();
    this.node = node;
    this.environment = node.environment();
    this.store = node.store();
    this.serial = environment.tasks().serial("replica-" + group);
    this.speculative = new SpeculativeState(store);
    this.quiescence = new Quiescence(this, node);
    this.lineage = new Lineage(this, node);
    this.lag = new Lag(this, node);
    this.scrub = new ScrubAccess(this, node);
    this.applier =
        new Applier(
            store,
            node.vectors(),
            speculative,
            state,
            lineage::onSplit,
            node.cuts(),
            scrub::onDigest);
    this.applier.load();
    this.log = node.log().group(group, this);
    this.records = new AcceptorLog(log, environment, serial);
    Recovered known = recovered == null ? state.recovered(Recovered.Stage.ALIVE) : recovered;
    this.delivered = known.applied();
    this.participant =
        new Participant(
            new Participant.Identity(group, node.self()),
            known,
            node.protocol(),
            node.support(),
            new Participant.Host(
                new PaxosEffects(),
                environment.entropy().stream("replica-" + group),
                node.probes()::hit));
    this.configuration = participant.configuration();
    this.applyScheduler = new ApplyScheduler(this, node, applier, serial);
    this.snapshotInstaller = new SnapshotInstaller(this, node);
    this.progress = new StoreProgress(this, node, records);
    this.reads = new Reads(this, node);
    this.writes = new Writes(this, node, speculative, records, reads, commitTimes);
    this.requests = new RequestQueues(this, node, reads);
  }

  /// Creates a replica of a split child.
  public static StorageReplica ofSplitChild(ReplicaContext node, ReplicaState state)
      throws IOException {
    return new StorageReplica(node, state, state.recovered(Recovered.Stage.BORN));
  }

  /// Returns the node's view of its own and its peers' wall clocks.
  public ClockOffsets clocks() {
    return node.clocks();
  }

  /// Returns the clock by which the replica's data expires.
  public TrustedTime trustedTime() {
    return node.trustedTime();
  }

  /// Returns the applied slot at the latest read of change records through a router, or −1.
  public long changesReadAt() {
    return reads.changesReadAt();
  }

  /// Starts participating in the group, then processes the events received so far.
  public void start() {
    start(false);
  }

  /// Starts a replica that was created by a split.
  ///
  /// @param leads whether it leads immediately; see [Participant#inherit]
  public void start(boolean leads) {
    serial.execute(() -> {
      List<Event> queued = earlyEvents;
      earlyEvents = null;
      run(now -> {
        participant.start(now);
        if (!state().isServing()) {
          snapshotInstaller.wake();
        }
        if (leads) {
          participant.inherit(now);
        }
      });
      if (queued != null) {
        queued.forEach(this::run);
      }
    });
  }

  /// Appends a new replica's first log record. The store already has the replica's state.
  public void begin() {
    ReplicaState.Membership membership = state().membership();
    records.begin(
        partition, new AcceptorRecord.Based(membership.base(), membership.configuration()));
    foreignAppends = 1;
  }

  /// Appends the first record of a split child. The record makes the child's promise durable, and
  /// Paxos counts it as its own append.
  public void beginAsChild() {
    records.begin(lineage.childStart());
  }

  /// Returns the partition's split history. Thread-safe.
  public Lineage lineage() {
    return lineage;
  }

  /// Whether this replica has been asked to split its partition. Thread-safe.
  public boolean isSplitRequested() {
    return writes.splitProposer().isRequested();
  }

  public Lag lag() {
    return lag;
  }

  NotLeader notLeader() {
    long known = leader();
    long hint = known == node.self() ? 0 : known;
    return state().isSplit() ? new NotLeader(0, lineage.children()) : new NotLeader(hint);
  }

  @Override
  public long group() {
    return group;
  }

  public Partition partition() {
    return partition;
  }

  /// Returns the current applied slot and totals.
  public ReplicaState state() {
    return applier.state();
  }

  /// Returns the group's leader as far as this replica knows, or 0 if there is none.
  public long leader() {
    return participant.leaderNode();
  }

  /// Returns the latest chosen configuration that this replica knows. Thread-safe.
  public Configuration configuration() {
    return configuration;
  }

  /// Returns the route to publish while this replica is the leader. Thread-safe.
  public Route route() {
    Lease lease = participant.lease();
    long generation = lease == null ? 0 : lease.ballot().round();
    return new Route(partition, node.self(), generation, configuration.votersOnly());
  }

  /// Stops the replica gracefully.
  ///
  /// @return completes with the highest promised ballot once the replica has stopped responding
  public CompletableFuture<Ballot> end() {
    return CompletableFuture.supplyAsync(
        () -> {
          participant.resign(now());
          fail("the replica is closed");
          return participant.ballot();
        },
        serial);
  }

  /// Prepares for shutdown. The replica no longer stands for election. If it is the leader, it
  /// transfers leadership to the given member and keeps serving in the meantime.
  public void prepareShutdown(long successor) {
    step(now -> {
      isShuttingDown = true;
      participant.transfer(successor, now);
      participant.updateDiskState(mayLead(), log.hasSpace(), now);
    });
  }

  /// Whether this replica may lead. A leader that is shutting down may lead until its transfer.
  private boolean mayLead() {
    return quiescence.isWritable() && (!isShuttingDown || participant.leads());
  }

  /// Transfers leadership to the member. Has no effect unless this replica is the leader and the
  /// member catches up within one lease period.
  public void transfer(long to) {
    step(now -> participant.transfer(to, now));
  }

  @Override
  public boolean serves() {
    return lease() != null;
  }

  public Participant participant() {
    return participant;
  }

  LogGroup log() {
    return log;
  }

  long delivered() {
    return delivered;
  }

  /// Returns this replica's throughput limiter. Thread-safe.
  public PartitionLimiter limiter() {
    return reads.limiter();
  }

  // Requests.

  @Override
  public void write(ItemWrite write, long deadline, CallTimer timer, Consumer<WriteOutcome> done) {
    requests.write(write, new Writes.Caller(done, deadline, timer));
  }

  @Override
  public void handle(Request request, long deadline, CallTimer timer, Consumer<Outcome> done) {
    requests.handle(request, deadline, timer, done);
  }

  public void change(Request.Change change, long deadline, Consumer<WriteOutcome> done) {
    requests.change(change, new Writes.Caller(done, deadline, CallTimer.NONE));
  }

  /// Tracks changed items for requests for updates, and notifies the listener of each change.
  public void trackChangedItems(Runnable listener) {
    applier.track(serial, listener);
  }

  /// Whether the applied state has pending transactions. Thread-safe.
  public boolean hasPendingTransactions() {
    return applier.hasPendingTransactions();
  }

  @Override
  public void pendingTransactions(long micros, Consumer<List<PendingTransaction>> done) {
    Executor executor = applier.hasPendingTransactions() ? serial : Runnable::run;
    executor.execute(() -> done.accept(applier.pendingTransactions(micros)));
  }

  /// Rejects item writes with the given error while a consumer of this partition's changes lags too
  /// far behind. Pass null to accept writes again. Thread-safe.
  public void setOverloadError(@Nullable ApiException error) {
    writes.setOverloadError(error);
  }

  /// Returns the partition's applied schema. Thread-safe.
  public PartitionSchema schema() {
    return applier.schema();
  }

  @Override
  public ChangesOutcome read(Request.ReadChanges request, CallTimer timer) {
    reads.onArrival(timer);
    return reads.changes(request);
  }

  /// Returns the applied change records after a position; see [ChangeRecords]. Blocks on disk I/O.
  public List<ChangeRecord> changes(ChangePosition after, int recordsMax, long bytesMax)
      throws IOException {
    return ChangeRecords.after(store, group, after, recordsMax, bytesMax);
  }

  @Override
  public void read(byte[] key, boolean consistent, CallTimer timer, Consumer<ReadOutcome> done) {
    reads.item(key, consistent, timer, done);
  }

  @Override
  public @Nullable Page readMemory(PageRead read, boolean consistent, CallTimer timer) {
    return reads.pageFromMemory(read, consistent, timer);
  }

  @Override
  public PageOutcome read(
      PageRead read, boolean consistent, BooleanSupplier abandoned, CallTimer timer) {
    return reads.page(read, consistent, abandoned, timer);
  }

  /// Reads a consistent page for internal work, without consuming client capacity.
  public PageOutcome readForNode(PageRead read) {
    return reads.unthrottledPage(read, true, () -> false);
  }

  boolean holds(@Nullable Lease lease) {
    return lease == null || lease.holds(environment.clock().monotonicNanos());
  }

  /// Returns the lease if this replica currently holds it and is ready to serve, otherwise null.
  @Nullable Lease lease() {
    Lease lease = participant.lease();
    return lease != null
            && state().appliedSlot() >= lease.readySlot()
            && lease.holds(environment.clock().monotonicNanos())
        ? lease
        : null;
  }

  // Paxos events.

  /// An action that runs with the current monotonic time.
  public interface Event {
    void at(long now);
  }

  /// Runs an event on the serial executor, then applies any newly chosen entries.
  public void step(Event event) {
    serial.execute(() -> {
      if (earlyEvents == null) {
        run(event);
      } else {
        earlyEvents.add(event);
      }
    });
  }

  private void run(Event event) {
    if (failed == null) {
      long now = now();
      event.at(now);
      afterStep(now);
    }
  }

  private long now() {
    return environment.clock().monotonicNanos();
  }

  public void receive(long from, Message message) {
    step(now -> {
      participant.receive(from, applyScheduler.limit(message), now);
      commitTimes.onChosen(delivered, from, now);
      lag.onMessage(message);
      if (message instanceof Message.Prepare || message instanceof Message.LeaderProbe) {
        NonMembers.notify(this, node, from);
      }
    });
  }

  @Override
  public void durable(long sequence) {
    step(now -> {
      if (sequence > foreignAppends) {
        records.onDurable(sequence, delivered);
        commitTimes.onDurable(sequence, now);
        participant.durable(sequence - foreignAppends, now);
        commitTimes.onChosen(delivered, 0, now);
      }
    });
  }

  @Override
  public void failed(IOException reason) {
    serial.execute(() -> fail("the log failed: " + reason.getMessage()));
  }

  /// Stops the replica from voting and responding.
  public void fail(String reason) {
    if (failed == null) {
      // The sole member of a group keeps serving reads, because no other node can.
      if (configuration.members().size() > 1) {
        participant.resign(now());
      }
      failed = reason;
      applyScheduler.end();
      applier.end(reason);
      scrub.closeSnapshots();
    }
  }

  /// Applies the chosen entries, and requests ticks if more work remains.
  void afterStep(long now) {
    applyScheduler.apply();
    if (state().isSplit()) {
      writes.splitProposer().onSplit();
    }
    quiescence.afterStep(now);
  }

  Quiescence quiescence() {
    return quiescence;
  }

  /// Returns the replica's activity after its last step. Thread-safe.
  public Activity activity() {
    return quiescence.activity();
  }

  /// Advances the replica's timers.
  public void tick() {
    step(now -> {
      quiescence.tick();
      participant.updateDiskState(mayLead(), log.hasSpace(), now);
      participant.tick(now);
      applier.expire(now);
    });
  }

  /// Returns the snapshot bytes received since this replica was opened.
  public long restoredBytes() {
    return snapshotInstaller.fetchedBytes();
  }

  SnapshotInstaller snapshotInstaller() {
    return snapshotInstaller;
  }

  public boolean hasFailed() {
    return failed != null;
  }

  /// Returns why the replica cannot write, temporarily or permanently, or null if it can.
  @Nullable String problem() {
    return failed != null ? failed : applyScheduler.problem();
  }

  @Override
  public String toString() {
    return ReplicaSummary.of(this, node.self());
  }

  public ScrubAccess scrub() {
    return scrub;
  }

  public GlobalAccess global() {
    return new GlobalAccess(this, environment.tasks());
  }

  Writes writes() {
    return writes;
  }

  public StoreProgress progress() {
    return progress;
  }

  public Executor serial() {
    return serial;
  }

  public ItemStore store() {
    return store;
  }

  public Applier applier() {
    return applier;
  }

  /// Carries out the effects that Paxos requests.
  private final class PaxosEffects implements Effects {
    @Override
    public void send(long to, Message message) {
      node.messenger().send(to, new ReplicaMessage.Protocol(group, message));
    }

    @Override
    public void append(AcceptorRecord record) {
      progress.onAppended();
      if (record instanceof AcceptorRecord.Accepted vote
          && vote.entry().ballot().node() != node.self()) {
        records.appendAsFollower(vote);
      } else {
        records.append(record, delivered + 1);
      }
    }

    @Override
    public void choose(Entry entry) {
      delivered = entry.slot();
      configuration = participant.configuration();
      lineage.onChosen(entry);
      progress.archived().onChosen(entry, participant.leads());
      if (snapshotInstaller.hasPendingState()) {
        snapshotInstaller.onChosen(entry);
      } else if (state().isServing()) {
        applier.choose(entry);
      } else {
        snapshotInstaller.wake();
      }
    }

    @Override
    public void based(long slot, Configuration configuration) {
      delivered = slot;
      StorageReplica.this.configuration = configuration;
      applier.abandon("the replica fell behind");
      applier.takeChosen();
      snapshotInstaller.begin(
          slot,
          configuration,
          "the leader's log no longer has the entries that the replica is missing");
    }

    @Override
    public void fetch(Fetch purpose, long from, long to) {
      LogFetch.start(StorageReplica.this, node, purpose, from, to);
    }

    @Override
    public void changed() {
      configuration = participant.configuration();
      if (wasLeader && !participant.leads()) {
        writes.onLeadershipLost();
      }
      boolean leads = participant.leads();
      if (leads && participant.lease() != null) {
        node.announce(StorageReplica.this);
      }
      wasLeader = leads;
      node.host().onChanged(StorageReplica.this);
    }
  }
}

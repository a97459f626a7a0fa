package dev.evenkeel.replica;

import dev.evenkeel.admission.PartitionUse;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.ChangePosition;
import dev.evenkeel.message.ChangeRecord;
import dev.evenkeel.message.ChangesOutcome;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.LocalReplica;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Outcome;
import dev.evenkeel.message.Page;
import dev.evenkeel.message.PageOutcome;
import dev.evenkeel.message.PageRead;
import dev.evenkeel.message.ReadOutcome;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.Route;
import dev.evenkeel.message.Unsettled;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.PartitionSchema;
import dev.evenkeel.partition.ChangeRecords;
import dev.evenkeel.partition.NewestState;
import dev.evenkeel.paxos.AcceptorRecord;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Effects;
import dev.evenkeel.paxos.Entry;
import dev.evenkeel.paxos.Lease;
import dev.evenkeel.paxos.Message;
import dev.evenkeel.paxos.Participant;
import dev.evenkeel.paxos.Recovered;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.wal.LogGroup;
import dev.evenkeel.wal.LogListener;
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
  private final NodeParts node;
  private final Environment environment;
  private final ItemStore store;
  private final LogGroup log;
  private final AcceptorLog records;
  private final Executor serial;
  private final NewestState newest;
  private final Applier applier;
  private final Participant participant;
  private final Writes writes;
  private final Reads reads;
  private final GroupReads groupReads;

  /// Why the replica has failed, or null. May be read on any thread.
  private volatile @Nullable String failed;

  // The fields below are accessed only on the serial executor.

  /// Events received before the replica started; null afterwards.
  private @Nullable List<Event> early = new ArrayList<>(0);

  /// The latest slot that Paxos has delivered as chosen.
  private long delivered;

  private boolean ledBefore;

  private final Attention attention;

  /// Whether the node is shutting down.
  private boolean retires;

  /// The number of log appends made before Paxos made its first.
  private long foreignAppends;

  private final Applying applying;
  private final Restore restore;
  private volatile Configuration configuration;

  private final StoreProgress progress;

  private final Lineage lineage;

  /// @param recovered the state recovered from the log, or null for a new replica
  public StorageReplica(NodeParts node, ReplicaState state, @Nullable Recovered recovered)
      throws IOException {
    this.partition = state.partition();
    this.group = partition.group();
    this.node = node;
    this.environment = node.environment();
    this.store = node.store();
    this.serial = environment.tasks().serial("replica-" + group);
    this.newest = new NewestState(store);
    this.attention = new Attention(this, node);
    this.lineage = new Lineage(this, node);
    this.applier = new Applier(store, newest, state, lineage::divided);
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
            new Participant.Outside(
                new Work(), environment.entropy().stream("replica-" + group), node.probes()::hit));
    this.configuration = participant.configuration();
    this.applying = new Applying(this, node, applier, serial);
    this.restore = new Restore(this, node);
    this.progress = new StoreProgress(this, node, records);
    this.reads = new Reads(this, node);
    this.writes = new Writes(this, node, newest, records, reads);
    this.groupReads = new GroupReads(this, node, reads);
  }

  /// Creates a replica of a split child.
  public static StorageReplica born(NodeParts node, ReplicaState state) throws IOException {
    return new StorageReplica(node, state, state.recovered(Recovered.Stage.BORN));
  }

  /// Returns the node's view of its own and its peers' wall clocks.
  public WallClocks clocks() {
    return node.clocks();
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
      List<Event> came = early;
      early = null;
      run(now -> {
        participant.start(now);
        if (!state().isServing()) {
          restore.wake();
        }
        if (leads) {
          participant.inherit(now);
        }
      });
      if (came != null) {
        came.forEach(this::run);
      }
    });
  }

  /// Appends the first record of a new replica to the log, before any other. The store already has
  /// the replica's state.
  public void begin() {
    ReplicaState.Membership membership = state().membership();
    records.begin(
        partition, new AcceptorRecord.Based(membership.base(), membership.configuration()));
    foreignAppends = 1;
  }

  /// Appends the first record of a split child. The record makes the child's promise durable, and
  /// Paxos counts it as its own append.
  public void beginAsChild() {
    records.begin(lineage.birth());
  }

  /// Returns the partition's split history. Thread-safe.
  public Lineage lineage() {
    return lineage;
  }

  NotLeader notLeader() {
    long known = leader();
    long hint = known == node.self() ? 0 : known;
    return state().hasEnded() ? new NotLeader(0, lineage.children()) : new NotLeader(hint);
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
    return new Route(partition, node.self(), generation, configuration);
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
  public void retire(long successor) {
    step(now -> {
      retires = true;
      participant.transfer(successor, now);
      participant.able(mayLead(), log.hasRoom(), now);
    });
  }

  /// Whether this replica is eligible to lead. During shutdown, a leader stays eligible until it
  /// has transferred leadership.
  private boolean mayLead() {
    return attention.isAble() && (!retires || participant.leads());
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
  public PartitionUse use() {
    return reads.use();
  }

  // Requests.

  @Override
  public void write(ItemWrite write, long until, Consumer<WriteOutcome> done) {
    serial.execute(() -> writes.write(write, new Writes.Waiting(done, until)));
  }

  @Override
  public void ask(Request request, long until, Consumer<Outcome> done) {
    switch (request) {
      case Request.Change change -> change(change, until, done::accept);
      case Request.Together together ->
          serial.execute(() -> groupReads.answer(together, done::accept));
      case Request.Read(_, var key, var consistent) -> read(key, consistent, done::accept);
      case Request.ReadPage(_, var page, var consistent) ->
          blocking(() -> done.accept(read(page, consistent, () -> false)));
      case Request.Describe(_, var consistent) ->
          blocking(() -> done.accept(reads.description(consistent)));
      case Request.Halve(_, var byLoad) -> blocking(() -> done.accept(reads.middle(byLoad)));
      case Request.ReadChanges changes -> blocking(() -> done.accept(read(changes)));
    }
  }

  private void blocking(Runnable read) {
    environment.tasks().reads().execute(read);
  }

  public void change(Request.Change change, long until, Consumer<WriteOutcome> done) {
    serial.execute(() -> writes.change(change, new Writes.Waiting(done, until)));
  }

  /// Starts tracking recently changed items, so that this replica can serve requests for updates.
  public void followItems() {
    applier.follow(serial);
  }

  /// Whether the applied state has pending transactions. Thread-safe.
  public boolean hasUnsettled() {
    return applier.hasUnsettled();
  }

  @Override
  public void unsettled(long micros, Consumer<List<Unsettled>> done) {
    Executor executor = applier.hasUnsettled() ? serial : Runnable::run;
    executor.execute(() -> done.accept(applier.unsettled(micros)));
  }

  /// Rejects item writes with the given error while a consumer of this partition's changes lags too
  /// far behind. Pass null to accept writes again. Thread-safe.
  public void overload(@Nullable ApiException refusal) {
    writes.overload(refusal);
  }

  /// Returns the partition's applied schema. Thread-safe.
  public PartitionSchema schema() {
    return applier.schema();
  }

  @Override
  public ChangesOutcome read(Request.ReadChanges request) {
    return reads.changes(request);
  }

  /// Returns the applied change records after a position; see [ChangeRecords]. Blocks on disk I/O.
  public List<ChangeRecord> changes(ChangePosition after, int recordsMax, long bytesMax)
      throws IOException {
    return ChangeRecords.after(store, group, after, recordsMax, bytesMax);
  }

  @Override
  public void read(byte[] key, boolean consistent, Consumer<ReadOutcome> done) {
    reads.item(key, consistent, done);
  }

  @Override
  public @Nullable Page readMemory(PageRead read, boolean consistent) {
    return reads.pageFromMemory(read, consistent);
  }

  @Override
  public PageOutcome read(PageRead read, boolean consistent, BooleanSupplier abandoned) {
    return reads.page(read, consistent, abandoned);
  }

  /// Reads a consistent page for internal work, without consuming client capacity.
  public PageOutcome readForNode(PageRead read) {
    return reads.anyPage(read, true, () -> false);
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
      if (early == null) {
        run(event);
      } else {
        early.add(event);
      }
    });
  }

  private void run(Event event) {
    if (failed == null) {
      long now = now();
      event.at(now);
      settle(now);
    }
  }

  private long now() {
    return environment.clock().monotonicNanos();
  }

  public void receive(long from, Message message) {
    step(now -> {
      participant.receive(from, message, now);
      if (message instanceof Message.Prepare || message instanceof Message.Hears) {
        tellStranger(from);
      }
    });
  }

  /// Notifies a sender that it is no longer a member. The recipient deletes its replica, so only a
  /// leader with a lease and a settled configuration may send this. A node that is catching up in
  /// order to join is not notified.
  private void tellStranger(long from) {
    Configuration configuration = participant.configuration();
    boolean isStranger = !configuration.contains(from) && participant.lag(from) < 0;
    // In a split group, every replica knows the final members.
    boolean knowsMembers = state().hasEnded() || (serves() && participant.isSettled());
    if (isStranger && knowsMembers) {
      node.messenger().send(from, new NodeMessage.NotMember(group, configuration));
    }
  }

  @Override
  public void durable(long sequence) {
    step(now -> {
      if (sequence > foreignAppends) {
        participant.durable(sequence - foreignAppends, now);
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
      applying.end();
      applier.end(reason);
    }
  }

  /// Applies the chosen entries, and requests ticks if more work remains.
  void settle(long now) {
    applying.apply();
    if (state().hasEnded()) {
      writes.splitting().ended();
    }
    attention.settle(now);
  }

  Attention attention() {
    return attention;
  }

  /// Whether the replica needed ticks after its last step. Thread-safe.
  public boolean isBusy() {
    return attention.isBusy();
  }

  /// Advances the replica's timers.
  public void tick() {
    step(now -> {
      attention.tick();
      participant.able(mayLead(), log.hasRoom(), now);
      participant.tick(now);
      applier.expire(now);
    });
  }

  /// Returns the snapshot bytes received since this replica was opened.
  public long restoredBytes() {
    return restore.fetchedBytes();
  }

  Restore restore() {
    return restore;
  }

  public boolean hasFailed() {
    return failed != null;
  }

  /// Returns why the replica cannot write, temporarily or permanently, or null if it can.
  @Nullable String problem() {
    return failed != null ? failed : applying.problem();
  }

  /// Returns a summary for debugging.
  @Override
  public String toString() {
    ReplicaState state = state();
    Ballot promised = participant.ballot();
    return String.join(
        ", ",
        "group " + group + " on node " + NodeIdentity.text(node.self()) + ": " + state.phase(),
        "applied " + state.appliedSlot(),
        "delivered " + delivered,
        "leader " + NodeIdentity.text(leader()),
        "promised " + promised.round() + " of " + NodeIdentity.text(promised.node()),
        configuration + (restore.isAwaited() ? ", waiting for space in the store" : ""),
        problem() == null ? "healthy" : problem());
  }

  /// Returns the store's progress, for checkpoints.
  public StoreProgress progress() {
    return progress;
  }

  public Executor serial() {
    return serial;
  }

  /// Returns the node's store, which all partitions share.
  public ItemStore store() {
    return store;
  }

  public Applier applier() {
    return applier;
  }

  /// Carries out the effects that Paxos requests.
  private final class Work implements Effects {
    @Override
    public void send(long to, Message message) {
      node.messenger().send(to, new NodeMessage.Protocol(group, message));
    }

    @Override
    public void append(AcceptorRecord record) {
      progress.appended();
      records.append(record, delivered + 1);
    }

    @Override
    public void choose(Entry entry) {
      delivered = entry.slot();
      configuration = participant.configuration();
      lineage.chosen(entry);
      if (restore.isAwaited()) {
        restore.chosen(entry);
      } else if (state().isServing()) {
        applier.choose(entry);
      } else {
        restore.wake();
      }
    }

    @Override
    public void based(long slot, Configuration configuration) {
      delivered = slot;
      applier.abandon("the replica fell behind");
      applier.takeChosen();
      restore.begin(slot, configuration, participant.ballot());
    }

    @Override
    public void fetch(Fetch purpose, long from, long to) {
      LogFetch.start(StorageReplica.this, node, purpose, from, to);
    }

    @Override
    public void changed() {
      configuration = participant.configuration();
      if (ledBefore && !participant.leads()) {
        writes.leadsNoMore();
      }
      boolean leads = participant.leads();
      if (leads && participant.lease() != null) {
        node.announce(StorageReplica.this);
      }
      ledBefore = leads;
      node.watch().changed(StorageReplica.this);
    }
  }
}

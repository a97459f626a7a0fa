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

/// One replica of a partition on this node: its part in the group's protocol, its applied state,
/// and, while it leads, the group's writes and consistent reads. See the package for how a write
/// goes and what holds.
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

  /// Read by any thread.
  private volatile @Nullable String failed;

  // All below: serial executor only.

  /// Events that came before the start; null from then on.
  private @Nullable List<Event> early = new ArrayList<>(0);

  /// The newest slot that was told to be chosen.
  private long delivered;

  private boolean ledBefore;

  private final Attention attention;

  /// Whether the node is about to stop.
  private boolean retires;

  /// Appends that came before the first of the protocol.
  private long foreignAppends;

  private final Applying applying;
  private final Restore restore;
  private volatile Configuration configuration;

  private final StoreProgress progress;

  private final Lineage lineage;

  /// @param recovered what the log says; null for a replica that begins now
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

  /// A replica of a partition that a split has made.
  public static StorageReplica born(NodeParts node, ReplicaState state) throws IOException {
    return new StorageReplica(node, state, state.recovered(Recovered.Stage.BORN));
  }

  /// What the wall clocks of its node and of others show.
  public WallClocks clocks() {
    return node.clocks();
  }

  /// Takes up its part in the group; what has come for it by then comes after that.
  public void start() {
    start(false);
  }

  /// The same of a replica that a split has made.
  ///
  /// @param leads whether it leads at once: see [Participant#inherit]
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

  /// Puts the beginning of a new replica into the log, in front of all that it will append. The
  /// store has it already.
  public void begin() {
    ReplicaState.Membership membership = state().membership();
    records.begin(
        partition, new AcceptorRecord.Based(membership.base(), membership.configuration()));
    foreignAppends = 1;
  }

  /// The same for a child of a split: the record that makes its promise durable, which the protocol
  /// counts as its own.
  public void beginAsChild() {
    records.begin(lineage.birth());
  }

  /// What splits have made of the partition. Any thread.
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

  /// What this is a replica of.
  public Partition partition() {
    return partition;
  }

  /// Applied slot and counters, as of now.
  public ReplicaState state() {
    return applier.state();
  }

  /// Who leads the group, as far as this replica knows; 0 for nobody.
  public long leader() {
    return participant.leaderNode();
  }

  /// The newest chosen configuration that this replica knows. Any thread.
  public Configuration configuration() {
    return configuration;
  }

  /// What others are told when this replica leads. Any thread.
  public Route route() {
    Lease lease = participant.lease();
    long generation = lease == null ? 0 : lease.ballot().round();
    return new Route(partition, node.self(), generation, configuration);
  }

  /// Ends this replica's part in the group, in order.
  ///
  /// @return completes when it answers nothing any more, with the newest ballot that it promised
  public CompletableFuture<Ballot> end() {
    return CompletableFuture.supplyAsync(
        () -> {
          participant.resign(now());
          fail("the replica is closed");
          return participant.ballot();
        },
        serial);
  }

  /// The node is about to stop: from now on this replica is no candidate, and if it leads, it hands
  /// that over to the given member while it goes on to serve.
  public void retire(long successor) {
    step(now -> {
      retires = true;
      participant.transfer(successor, now);
      participant.able(mayLead(), log.hasRoom(), now);
    });
  }

  /// Whether it does no harm that this replica leads: one that retires leads until it has handed
  /// over.
  private boolean mayLead() {
    return attention.isAble() && (!retires || participant.leads());
  }

  /// Hands leadership over to that member, if this replica leads and the member has everything
  /// within a lease; else nothing changes.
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

  /// What clients use of the partition here. Any thread.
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

  /// From now on this replica knows which items changed of late, should it come to be asked.
  public void followItems() {
    applier.follow(serial);
  }

  /// Whether transactions have left anything here, as far as it is applied. Any thread.
  public boolean hasUnsettled() {
    return applier.hasUnsettled();
  }

  @Override
  public void unsettled(long micros, Consumer<List<Unsettled>> done) {
    Executor executor = applier.hasUnsettled() ? serial : Runnable::run;
    executor.execute(() -> done.accept(applier.unsettled(micros)));
  }

  /// Refuses writes of items while what follows this partition lags too far behind; null ends it.
  /// Any thread.
  public void overload(@Nullable ApiException refusal) {
    writes.overload(refusal);
  }

  /// What this partition does with changes, as far as this replica has applied. Any thread.
  public PartitionSchema schema() {
    return applier.schema();
  }

  @Override
  public ChangesOutcome read(Request.ReadChanges request) {
    return reads.changes(request);
  }

  /// The applied change records behind a position; see [ChangeRecords]. Blocks on the disk.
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

  /// A consistent page for the node's own work, which takes nothing from clients.
  public PageOutcome readForNode(PageRead read) {
    return reads.anyPage(read, true, () -> false);
  }

  boolean holds(@Nullable Lease lease) {
    return lease == null || lease.holds(environment.clock().monotonicNanos());
  }

  /// The right to answer alone, if this replica has it now.
  @Nullable Lease lease() {
    Lease lease = participant.lease();
    return lease != null
            && state().appliedSlot() >= lease.readySlot()
            && lease.holds(environment.clock().monotonicNanos())
        ? lease
        : null;
  }

  // Events of the protocol.

  /// What happens at a time.
  public interface Event {
    void at(long now);
  }

  /// Runs an event in the serial executor, then does what follows from it.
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

  /// Who does not know that it is no member any more forgets what it has when it is told: so only a
  /// leader whose lease holds tells it, when the members do without it. One that hears is to join.
  private void tellStranger(long from) {
    Configuration configuration = participant.configuration();
    boolean isStranger = !configuration.contains(from) && participant.lag(from) < 0;
    // Of a group that has ended any replica knows the last members.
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

  /// Ends this replica's part: it neither votes nor answers any more.
  public void fail(String reason) {
    if (failed == null) {
      // The only member of a group goes on to serve reads: nobody else can.
      if (configuration.members().size() > 1) {
        participant.resign(now());
      }
      failed = reason;
      applying.end();
      applier.end(reason);
    }
  }

  /// Applies what was chosen, and is looked at again while there is more to do.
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

  /// Whether time matters to it, as of its last step. Any thread.
  public boolean isBusy() {
    return attention.isBusy();
  }

  /// Time has passed.
  public void tick() {
    step(now -> {
      attention.tick();
      participant.able(mayLead(), log.hasRoom(), now);
      participant.tick(now);
      applier.expire(now);
    });
  }

  /// Bytes that have come, in this life, to rebuild what the replica holds.
  public long restoredBytes() {
    return restore.fetchedBytes();
  }

  Restore restore() {
    return restore;
  }

  public boolean hasFailed() {
    return failed != null;
  }

  /// Why nothing is written here for now, or for good; null when nothing stands in the way.
  @Nullable String problem() {
    return failed != null ? failed : applying.problem();
  }

  /// For people who look for what is wrong.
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
        configuration + (restore.isAwaited() ? ", waits for room in the store" : ""),
        problem() == null ? "well" : problem());
  }

  /// How far the store has come, for checkpoints.
  public StoreProgress progress() {
    return progress;
  }

  public Executor serial() {
    return serial;
  }

  /// What the node stores, of this partition and of others.
  public ItemStore store() {
    return store;
  }

  public Applier applier() {
    return applier;
  }

  /// What the protocol wants done.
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

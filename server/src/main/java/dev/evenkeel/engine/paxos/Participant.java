package dev.evenkeel.engine.paxos;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One member of a replication group. Implements the protocol without threads, clocks, files or
/// sockets: the host passes in each event with the current time, and the results go to [Effects].
///
/// Not thread-safe, except for [#lease] and [#leaderNode].
public final class Participant {
  final long self;
  final Options options;
  final Support support;
  final Effects effects;
  final AcceptedLog log;
  final Configurations configurations;
  final Learner learner;
  final Acceptor acceptor;
  final BallotTimeouts timeouts = new BallotTimeouts(this);
  private final long group;
  private final RandomGenerator random;
  private final Consumer<String> probe;
  private final Recovered recovered;

  private Role role;
  private volatile @Nullable Lease lease;
  private volatile long leaderNode;

  /// The highest round seen so far.
  private long round;

  /// Slots up to this one are durable in the local store; 0 if the store has no durable state.
  private long stored;

  private long storedEverywhere;
  private long storedByQuorum;

  /// Whether the store is invalid or waiting for a snapshot.
  private boolean restoring;

  private boolean started;
  private final LeaderEligibility eligibility = new LeaderEligibility(this);

  /// Identifies a participant by its group and its node's identity.
  public record Identity(long group, long node) {}

  public Participant(
      Identity identity, Recovered recovered, Options options, Support support, Host host) {
    this.self = identity.node();
    this.group = identity.group();
    this.options = options;
    this.support = support;
    this.effects = host.effects();
    this.random = host.random();
    this.probe = host.probe();
    this.recovered = recovered;
    this.restoring = recovered.restoring();
    this.stored = restoring ? 0 : recovered.applied();
    this.log = new AcceptedLog(recovered.truncated(), recovered.applied());
    recovered.accepted().forEach(log::put);
    this.configurations =
        new Configurations(recovered.configurationSlot(), recovered.configuration());
    boolean hasEnded = recovered.stage() == Recovered.Stage.ENDED;
    this.learner = new Learner(log, configurations, effects, recovered.applied(), hasEnded);
    boolean isNewChild = recovered.stage() == Recovered.Stage.BORN;
    this.acceptor = new Acceptor(this, log, learner, recovered.promised(), isNewChild);
    this.round = recovered.promised().round();
    this.role = new Follower(this, 0);
  }

  /// The dependencies that the host provides to a participant.
  ///
  /// @param probe receives the names of rarely taken code paths, which simulation campaigns check
  ///   for coverage
  public record Host(Effects effects, RandomGenerator random, Consumer<String> probe) {}

  /// Delivers the entries that were chosen but not applied before the restart. Must be called
  /// before any other event, because it treats everything in the log at this point as durable.
  public void start(long now) {
    started = true;
    learner.advance(recovered.chosen());
    acceptor.started();
    if (recovered.promised().equals(Ballot.NONE)
        && configurations.turn(self, 0, group) == 0
        && isEligible()) {
      campaign(now);
    }
    flush(now);
  }

  // Events.

  public void receive(long from, Message message, long now) {
    if (!started) {
      throw new AssertionError("message received before start: " + message);
    }
    switch (message) {
      case Message.Prepare prepare -> acceptor.prepare(from, prepare, now);
      case Message.Accept accept -> acceptor.accept(from, accept, now);
      case Message.Base base -> acceptor.base(from, base, now);
      case Message.Promise promise -> {
        timeouts.onResponse(promise.ballot());
        if (role instanceof Candidate candidate) {
          candidate.promised(from, promise, now);
        }
      }
      case Message.Accepted accepted -> {
        timeouts.onResponse(accepted.ballot());
        if (role instanceof Leader leader) {
          leader.accepted(from, accepted, now);
        }
      }
      case Message.Reject reject -> role.rejected(from, reject, now);
      case Message.Resign resign -> resigned(from, resign, now);
      case Message.LeaderProbe leaderProbe ->
          acceptor.onLeaderProbe(from, leaderProbe.ballot(), now);
      case Message.LeaderProbeReply reply -> {
        if (role instanceof Follower follower) {
          follower.onProbeReply(from, reply);
        }
      }
    }
    flush(now);
  }

  /// Reports that the first `records` records appended since startup are durable.
  public void durable(long records, long now) {
    acceptor.durable(records);
    role.durable(now);
    flush(now);
  }

  /// Delivers the result of [Effects#fetch].
  ///
  /// @param entries consecutive entries starting at the requested slot, limited to about one
  ///   message; null if that slot has been truncated
  public void fetched(Effects.Fetch purpose, @Nullable List<Entry> entries, long now) {
    switch (purpose.kind()) {
      case PROMISE -> acceptor.fetched(purpose, entries);
      case STREAM -> {
        if (role instanceof Leader leader && purpose.ballot().equals(acceptor.promised())) {
          leader.fetched(purpose.node(), entries, now);
        }
      }
    }
    flush(now);
  }

  /// Runs timeouts. Must be called periodically while [#isBusy], and once after this node's support
  /// for a leader lapses.
  public void tick(long now) {
    role.tick(now);
    flush(now);
  }

  public boolean isBusy(long now) {
    return role.isBusy(now);
  }

  /// Reports that another node's support for this node has resumed or entered a new epoch. See
  /// [Support#received].
  public void supportChanged(long node, long now) {
    if (role instanceof Leader leader) {
      leader.supportChanged(node, now);
      flush(now);
    }
  }

  /// Proposes a command. Callers check [#isBacklogged] before starting a request, because a started
  /// request is always proposed in full.
  ///
  /// @return the command's slot, or 0 if this node cannot propose now
  public long propose(byte[] command, long now) {
    return role instanceof Leader leader && leader.mayPropose()
        ? leader.propose(new Value.Command(command), now)
        : 0;
  }

  /// Sends the entries proposed since the last event.
  public void flush(long now) {
    role.flush(now);
  }

  /// Proposes the next configuration, in which this node must remain a storage replica. To remove
  /// this node, transfer leadership first. No proposal is taken until the entry is chosen.
  ///
  /// @return the entry's slot, or 0 if this node cannot propose it now
  public long reconfigure(Configuration next, long now) {
    if (!(role instanceof Leader leader)
        || !leader.mayReconfigure()
        || !next.isStorage(self)
        || !configurations.current().mayBecome(next)) {
      return 0;
    }
    long slot = leader.reconfigure(next, now);
    flush(now);
    return slot;
  }

  /// Proposes a split, which ends the group (R9). All earlier proposals must be chosen, and every
  /// member must be a storage replica that has them. Nothing else is proposed until the split is
  /// chosen, and it cannot be withdrawn.
  ///
  /// @param children the host's description of the child groups
  /// @return the entry's slot, or 0 if this node cannot propose it now
  public long split(byte[] children, long now) {
    long slot = role instanceof Leader leader ? leader.split(children, now) : 0;
    flush(now);
    return slot;
  }

  /// Whether this node leads in the ballot in which the split was first proposed. Such a leader can
  /// lead the children immediately, because nothing can have been proposed to them in a lower
  /// ballot. Any other node must win an election in the children.
  public boolean inherits(Value.Split split) {
    return role instanceof Leader && split.first().equals(acceptor.promised());
  }

  /// Starts leading a new child group in its initial ballot; see [#inherits]. Does nothing if the
  /// child has since promised another node's ballot.
  public void inherit(long now) {
    if (role instanceof Follower && acceptor.promised().node() == self) {
      lead(
          new Leader(this, acceptor.promised(), Map.of(), now),
          learner.chosen(),
          new TreeMap<>(),
          now);
      flush(now);
    }
  }

  /// Starts replicating the log to a node before it becomes a member.
  public void join(long node, long now) {
    if (role instanceof Leader leader) {
      leader.join(node, now);
    }
  }

  /// Asks all members and joining nodes for their progress, if this node leads. A member reports
  /// its stored slot only once, so the host must call this periodically.
  public void requestReports(long now) {
    if (role instanceof Leader leader) {
      leader.requestReports(now);
    }
  }

  /// Stops replicating to a joining node that has not become a member. The node may delete its log,
  /// so its earlier reports are discarded.
  public void removeJoiner(long node) {
    if (role instanceof Leader leader) {
      leader.removeJoiner(node);
    }
  }

  /// Returns how many slots a member or joining node lags, or −1 if it has not responded.
  public long lag(long node) {
    Progress progress = role instanceof Leader leader ? leader.progress(node) : null;
    return progress == null || !progress.responded ? -1 : log.last() - progress.match;
  }

  /// Whether this leader's log may still have every entry that an absent member is missing.
  public boolean canCatchUp(long absent, long now) {
    return role instanceof Leader leader && leader.canCatchUp(absent, now);
  }

  /// Starts transferring leadership to a member, and returns false if that is not possible. The
  /// transfer waits for the member to catch up, and is abandoned after one lease duration.
  public boolean transfer(long node, long now) {
    boolean begun = role instanceof Leader leader && leader.transferTo(node, now);
    flush(now);
    return begun;
  }

  /// Steps down as leader, for example because the local disk rejects writes.
  public void resign(long now) {
    if (role instanceof Leader) {
      resign(0, now);
    }
  }

  /// Reports that all slots up to `slot` are durable in the local store.
  public void stored(long slot) {
    stored = Math.max(stored, slot);
  }

  /// Reports that all slots up to `slot` are durable in the local store, and notifies the leader.
  public void stored(long slot, long now) {
    stored(slot);
    report(now);
  }

  /// Reports the state of the local disks. A leader that is no longer able to lead resigns if
  /// another member can take over. Otherwise it stays leader so that it can serve reads.
  ///
  /// @param mayLead false if this node is unable to lead, for example because its disk is full
  public void updateDiskState(boolean mayLead, boolean logHasSpace, long now) {
    eligibility.update(mayLead, logHasSpace, now);
    if (role instanceof Leader && eligibility.shouldResign(now)) {
      hit("paxos.unable-leader-resigned");
      resign(0, now);
      flush(now);
    }
  }

  /// Whether full disks prevent any leader from getting further entries chosen. Unreachable members
  /// do not count toward a quorum.
  public boolean isBlocked(long now) {
    return eligibility.isBlocked(now);
  }

  /// Returns the slot after which this member can serve log entries to others.
  public long truncated() {
    return log.truncated();
  }

  /// Reports that the log on disk is being truncated up to `slot`.
  public void truncate(long slot) {
    log.truncate(Math.min(slot, learner.chosen()));
  }

  /// Reports that the store has been restored to at least the latest base, and notifies the leader.
  public void restored(long now) {
    restoring = false;
    effects.changed();
    report(now);
  }

  /// Reports that the store's contents are wrong, and gives up leadership until [#restored] is
  /// called. The log and the votes stay valid.
  public void discardStore(long now) {
    invalidateStore();
    if (!(role instanceof Follower)) {
      resign(0, now);
    }
    effects.changed();
    report(now);
  }

  /// Sends the leader an unsolicited progress report.
  private void report(long now) {
    if (role instanceof Follower follower && follower.leader() != 0) {
      acceptor.report();
    }
    flush(now);
  }

  // Queries.

  /// Returns the slot after which a joining node's log may start. The current configuration is in
  /// effect there.
  public long joinBase() {
    return Math.max(log.truncated(), configurations.slot());
  }

  /// Returns the slot that this leader's store and those of the other storage replicas hold
  /// durably, without one that is leaving. Its replacement needs no earlier entries (A2).
  public long storedWithout(long leaving) {
    return configuration().members().stream()
        .filter(each ->
            each.kind() == Member.Kind.STORAGE && each.node() != leaving && each.node() != self)
        .mapToLong(each -> storedBy(each.node()))
        .reduce(stored, Math::min);
  }

  /// Whether a quorum of the current configuration has a store and all entries up to the one that
  /// introduced the configuration. Only then may a removed member delete its data.
  public boolean isSettled() {
    return role instanceof Leader leader && leader.isSettled();
  }

  /// Returns the slot that a member has reported as durable in its store, or 0 if there is none.
  public long storedBy(long node) {
    Progress progress = role instanceof Leader leader ? leader.progress(node) : null;
    return progress == null ? 0 : progress.stored;
  }

  /// Returns this node's lease, if any. Callers must check that it holds on every use.
  public @Nullable Lease lease() {
    return lease;
  }

  /// Returns the identity of the known leader, which may be this node, or 0 if there is none.
  public long leaderNode() {
    return leaderNode;
  }

  public boolean leads() {
    return role instanceof Leader;
  }

  public boolean mayPropose() {
    return role instanceof Leader leader && leader.mayPropose();
  }

  /// Whether this node leads, and every member is a storage replica that has the entries up to a
  /// slot.
  public boolean areAllCaughtUp(long slot) {
    return role instanceof Leader leader && leader.areAllCaughtUp(slot);
  }

  /// Whether this node is the leader and must wait for open entries to be chosen before it starts
  /// another request. See [Options#openBytes].
  public boolean isBacklogged() {
    return role instanceof Leader leader && !leader.hasCapacity();
  }

  /// Returns the highest ballot that this member has promised.
  public Ballot ballot() {
    return acceptor.promised();
  }

  public long chosen() {
    return learner.chosen();
  }

  /// Whether this member knows that a split has been chosen.
  public boolean hasEnded() {
    return learner.hasEnded();
  }

  public long last() {
    return log.last();
  }

  public Configuration configuration() {
    return configurations.current();
  }

  public long configurationSlot() {
    return configurations.slot();
  }

  public boolean isRestoring() {
    return restoring;
  }

  /// Returns the slot that every storage replica holds durably in its store. A log replica may
  /// truncate up to it.
  public long storedEverywhere() {
    return role instanceof Leader leader ? leader.storedByAll() : storedEverywhere;
  }

  /// Returns the slot that a quorum of members holds durably in their stores. The log must not be
  /// truncated beyond it, however large it grows.
  public long storedByQuorum() {
    return role instanceof Leader leader ? leader.storedByQuorum() : storedByQuorum;
  }

  /// Returns the number of slots that are accepted but not known to be chosen. For diagnostics.
  public long open() {
    return log.last() - learner.chosen();
  }

  // Used by the roles and the acceptor.

  Role role() {
    return role;
  }

  long stored() {
    return stored;
  }

  void updateStored(long everywhere, long byQuorum) {
    storedEverywhere = Math.max(storedEverywhere, everywhere);
    storedByQuorum = Math.max(storedByQuorum, byQuorum);
  }

  void hit(String event) {
    probe.accept(event);
  }

  void sawRound(Ballot ballot) {
    round = Math.max(round, ballot.round());
  }

  boolean isEligible() {
    return eligibility.mayLead() && !restoring && configurations.current().isStorage(self);
  }

  boolean holdsLease(long now) {
    Lease current = lease;
    return current != null && current.holds(now);
  }

  void lease(Lease next) {
    endLease();
    lease = next;
    effects.changed();
  }

  /// Returns the delay before a campaign. Members take turns in an order that depends on the group,
  /// which spreads leaders across nodes.
  long staggerNanos() {
    long stagger = options.stagger().toNanos();
    long turn = configurations.turn(self, acceptor.promised().node(), group);
    return 3 * turn * stagger + random.nextLong(stagger);
  }

  /// Becomes a follower of `leader`. If `leader` is 0, waits for another node to be elected.
  void follow(long leader, long now) {
    if (role instanceof Follower follower && follower.leader() == leader) {
      return;
    }
    Follower next = new Follower(this, leader);
    if (leader == 0) {
      next.delayCampaign(now, options.lease().toNanos() / 4 + staggerNanos());
    }
    become(next, leader);
  }

  void campaign(long now) {
    campaign(null, now);
  }

  void campaign(@Nullable Ballot released, long now) {
    if (acceptor.isBound(self, released, now)) {
      throw new AssertionError("node " + self + " campaigned while it still supports the leader");
    }
    Ballot ballot = new Ballot(Math.max(round, acceptor.promised().round()) + 1, self);
    round = ballot.round();
    Candidate candidate = new Candidate(this, ballot, released, now);
    become(candidate, 0);
    candidate.begin();
  }

  void lead(Leader leader, long chosen, SortedMap<Long, Entry> found, long now) {
    become(leader, self);
    leader.begin(chosen, found, now);
    if (!isEligible()) {
      resign(0, now);
    }
  }

  /// Releases this node's ballot permanently, which invalidates every lease based on it.
  void resign(long successor, long now) {
    long pause = options.lease().toNanos() / 4 + random.nextLong(options.lease().toNanos() / 2);
    resign(successor, pause, now);
  }

  private void resign(long successor, long pause, long now) {
    Ballot ballot = acceptor.promised();
    Set<Long> recipients = new TreeSet<>(role.contacts());
    configurations.current().members().forEach(member -> recipients.add(member.node()));
    recipients.remove(self);
    Follower next = new Follower(this, 0);
    next.delayCampaign(now, pause);
    become(next, successor);
    if (ballot.node() == self) {
      acceptor.release(ballot);
    }
    // A ballot that is not durable was never announced and may be reused after a crash. A delayed
    // Resign must not arrive then, so none is sent.
    if (ballot.node() == self && acceptor.isPromiseDurable()) {
      recipients.forEach(node -> effects.send(node, new Message.Resign(ballot, successor)));
    }
  }

  /// Abandons a campaign in favor of a member that has the entries this candidate is missing.
  void yieldTo(long to, long now) {
    resign(to, options.lease().toNanos() + staggerNanos(), now);
  }

  /// Handles a configuration change on a member that is not the leader.
  void reconfigured(long now) {
    if (role instanceof Candidate && !isEligible()) {
      resign(0, now);
    }
    effects.changed();
  }

  void based(long slot, Configuration configuration) {
    // Even a log replica may become a storage replica later. The store's contents are now invalid,
    // and a snapshot is durable only after it has been flushed.
    invalidateStore();
    effects.based(slot, configuration);
  }

  private void invalidateStore() {
    restoring = true;
    stored = 0;
  }

  /// Evicts chosen entries from memory unless a member that is keeping up still needs them.
  void evict() {
    long chosen = learner.chosen();
    log.evict(role instanceof Leader leader ? Math.min(chosen, leader.matchedByAll()) : chosen, 0);
    log.evict(chosen, options.memoryBytes());
  }

  void endLease() {
    Lease ended = lease;
    if (ended != null) {
      lease = null;
      ended.end();
    }
  }

  private void become(Role next, long leader) {
    role = next;
    endLease();
    leaderNode = leader;
    effects.changed();
  }

  private void resigned(long from, Message.Resign resign, long now) {
    if (from != resign.ballot().node()) {
      return;
    }
    acceptor.release(resign.ballot());
    if (!resign.ballot().equals(acceptor.promised())) {
      return;
    }
    if (resign.successor() == self && isEligible()) {
      campaign(resign.ballot(), now);
    } else if (role instanceof Follower) {
      follow(0, now);
      leaderNode = resign.successor() == self ? 0 : resign.successor();
    }
  }
}

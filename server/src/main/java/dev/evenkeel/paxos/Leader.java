package dev.evenkeel.paxos;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The role that runs phase 2. Re-proposes the entries reported in phase 1, proposes a barrier
/// after them, and then proposes new commands.
final class Leader implements Role {
  private final Participant me;
  private final Ballot ballot;

  /// Replication progress of every other member and of joining nodes, by node.
  private final Map<Long, Progress> others = new TreeMap<>();

  /// Values reported in phase 1 that have not been re-proposed yet, by slot.
  private NavigableMap<Long, Value> reported = new TreeMap<>();

  /// The highest slot that was reported in phase 1 or already chosen.
  private long reportedUpTo;

  /// Slot of the barrier; 0 until it is proposed.
  private long barrier;

  /// The slot of an unchosen configuration (R6) or split (R9) entry, or 0 if there is none. Nothing
  /// is proposed after it until it is chosen.
  private long gate;

  /// The configuration that the entry at `gate` introduces, or null.
  private @Nullable Configuration change;

  /// Whether the configuration change is waiting for earlier slots to be chosen before it is
  /// proposed.
  private boolean isWaiting;

  /// Since when the oldest open proposal has been at the head of the queue.
  private long stalledSince;

  private final Transfer transfer;

  Leader(Participant me, Ballot ballot, Map<Long, Candidate.Collected> promises, long now) {
    this.me = me;
    this.ballot = ballot;
    this.transfer = new Transfer(me);
    this.stalledSince = now;
    promises.forEach((node, collected) -> {
      // The position of a member with an incomplete promise is unknown, so it is probed later.
      if (node != me.self && collected.isComplete()) {
        Progress progress = add(node, now);
        progress.heard = true;
        progress.match = collected.chosen();
        progress.next = collected.chosen() + 1;
        progress.epoch = collected.epoch();
      }
    });
  }

  /// Starts leading. Proposes nothing if an already chosen configuration makes this node
  /// ineligible.
  ///
  /// @param chosen every slot up to this one is chosen
  /// @param found the entries reported in phase 1 after this node's last chosen slot, by slot
  void begin(long chosen, SortedMap<Long, Entry> found, long now) {
    found
        .headMap(chosen + 1)
        .values()
        .forEach(entry -> {
          if (entry.slot() > me.learner.chosen()) {
            me.acceptor.acceptOwn(entry.slot(), entry.value());
          }
        });
    me.learner.advance(chosen);
    reportedUpTo = found.isEmpty() ? chosen : Math.max(chosen, found.lastKey());
    for (long slot = chosen + 1; slot <= reportedUpTo; slot++) {
      Entry entry = found.get(slot);
      reported.put(slot, entry == null ? new Value.Noop() : entry.value());
    }
    members(now);
    if (me.isEligible()) {
      recover();
    }
  }

  private Progress add(long node, long now) {
    return others.computeIfAbsent(
        node, _ -> new Progress(node, me.options.window(), me.log.last() + 1, now));
  }

  /// Starts tracking any new members and requests their status immediately.
  private void members(long now) {
    for (Member member : me.configurations.current().members()) {
      if (member.node() != me.self && !others.containsKey(member.node())) {
        ask(add(member.node(), now), now);
      }
    }
  }

  /// Starts replicating the log to a node that is about to become a member.
  void join(long node, long now) {
    if (node != me.self) {
      ask(add(node, now), now);
    }
  }

  void part(long node) {
    if (!me.configurations.current().contains(node)) {
      others.remove(node);
    }
  }

  @Override
  public Set<Long> contacts() {
    return others.keySet();
  }

  @Nullable Progress progress(long node) {
    return others.get(node);
  }

  boolean mayPropose() {
    return isOpen() && !me.learner.hasEnded();
  }

  private boolean isOpen() {
    return barrier != 0 && gate == 0 && !transfer.isUnderWay();
  }

  /// Whether the open entries leave space for another proposal. Entries re-proposed after the
  /// election count too, because they also occupy memory. Barriers, configurations and entries
  /// reported in phase 1 are proposed regardless of this limit.
  boolean hasRoom() {
    return me.log.openBytes() < me.options.openBytes();
  }

  boolean mayReconfigure() {
    return isOpen() && me.learner.chosen() >= barrier;
  }

  /// See [Participant#split].
  long split(byte[] children, long now) {
    boolean isSettled = mayPropose() && mayReconfigure() && me.learner.chosen() == me.log.last();
    if (!isSettled || !areAllLevel()) {
      return 0;
    }
    gate = put(new Value.Split(ballot, children), now);
    return gate;
  }

  private boolean areAllLevel() {
    return me.configurations.current().members().stream()
        .allMatch(member ->
            member.kind() == Member.Kind.STORAGE && match(member.node()) == me.log.last());
  }

  /// Proposes a command for the next slot.
  long propose(Value.Command command, long now) {
    return put(command, now);
  }

  private long put(Value value, long now) {
    long slot = me.log.last() + 1;
    if (slot == me.learner.chosen() + 1) {
      stalledSince = now;
    }
    me.acceptor.acceptOwn(slot, value);
    return slot;
  }

  /// Proposes a configuration for the next slot once all earlier slots are chosen. This ensures
  /// that a later leader re-proposes it on top of the configuration it was derived from (R7).
  /// Nothing else is proposed until it is chosen (R6).
  ///
  /// @return the entry's slot. Returns 0 if a joining node has not adopted this ballot yet (R8), or
  ///     if a new storage replica has not reported that it has caught up with the other stores (log
  ///     replicas may have discarded the entries it is missing).
  long reconfigure(Configuration wanted, long now) {
    for (Member member : wanted.members()) {
      boolean isReady =
          member.kind() == Member.Kind.STORAGE
              ? holdsState(member.node())
              : hasTaken(member.node());
      if (!isReady) {
        join(member.node(), now);
        return 0;
      }
    }
    gate = me.log.last() + 1;
    change = wanted;
    isWaiting = true;
    proposeWaiting(now);
    return gate;
  }

  /// Whether the node is already a member or has durably promised this ballot.
  private boolean hasTaken(long node) {
    Progress progress = others.get(node);
    return me.configurations.current().contains(node) || (progress != null && progress.heard);
  }

  private boolean holdsState(long node) {
    Progress progress = others.get(node);
    return me.configurations.current().isStorage(node)
        || (progress != null
            && progress.heard
            && progress.stored > 0
            && progress.stored >= forgottenAtMost());
  }

  /// Returns an upper bound on the slots that log replicas have discarded, given that they keep
  /// every entry that some store is missing. Members that have not responded in this ballot or are
  /// waiting for a snapshot are ignored.
  private long forgottenAtMost() {
    long least = me.stored();
    for (Progress progress : others.values()) {
      if (progress.stored > 0 && me.configurations.current().isStorage(progress.node)) {
        least = Math.min(least, progress.stored);
      }
    }
    return least;
  }

  private void proposeWaiting(long now) {
    if (isWaiting && change != null && me.learner.chosen() == me.log.last()) {
      isWaiting = false;
      put(new Value.Reconfigure(change), now);
    }
  }

  /// Continues re-proposing the entries reported in phase 1. Pauses after a configuration entry
  /// until it is chosen (R6). Finally proposes the barrier after the highest reported slot (R2).
  private void recover() {
    while (gate == 0 && !reported.isEmpty()) {
      Map.Entry<Long, Value> next = reported.firstEntry();
      long slot = next.getKey();
      Value value = next.getValue();
      reported = reported.tailMap(slot, false);
      me.acceptor.acceptOwn(slot, value);
      if (value instanceof Value.Reconfigure(var wanted)) {
        gate = slot;
        change = wanted;
      } else if (value instanceof Value.Split) {
        gate = slot;
      }
    }
    if (gate == 0 && barrier == 0) {
      // Any entry of a lower ballot in the local log was reported, so none lies above the barrier.
      barrier = reportedUpTo + 1;
      me.acceptor.acceptOwn(barrier, new Value.Noop());
    }
  }

  void accepted(long node, Message.Accepted accepted, long now) {
    Progress progress = others.get(node);
    if (!accepted.ballot().equals(ballot) || progress == null) {
      return;
    }
    if (!progress.heard) {
      progress.heard = true;
      progress.next = accepted.next();
    }
    progress.accepted(accepted.upTo(), now);
    progress.stored = accepted.stored();
    progress.chosen = Math.max(progress.chosen, accepted.chosen());
    if (accepted.gap()) {
      progress.missing(accepted.next(), now);
    }
    if (accepted.epoch() > progress.epoch) {
      progress.epoch = accepted.epoch();
      lease();
    }
    choose(now);
  }

  /// Handles a member that has promised a higher ballot, typically after campaigning unsuccessfully
  /// while it was unreachable. If the lease still holds, no other leader was elected, and the
  /// members will adopt a new ballot from the node they support. This node then campaigns with a
  /// higher ballot, so the group has a leader again within one or two round trips.
  void rejected(Message.Reject reject, long now) {
    if (!reject.ballot().equals(ballot) || reject.bound()) {
      return;
    }
    me.sawRound(reject.promised());
    if (me.holdsLease(now) && me.isEligible()) {
      me.hit("paxos.leader-took-a-higher-ballot");
      me.campaign(now);
    } else {
      me.resign(0, now);
    }
  }

  @Override
  public void durable(long now) {
    choose(now);
  }

  boolean isSettled() {
    Configuration current = me.configurations.current();
    long slot = me.configurations.slot();
    return current.isQuorum(node -> {
      Progress progress = others.get(node);
      boolean hasStore = node == me.self || (progress != null && progress.stored > 0);
      return hasStore && current.isStorage(node) && match(node) >= slot;
    });
  }

  /// Advances the chosen slot. A slot is chosen once a quorum of the configuration in effect at
  /// that slot has durably accepted it in this ballot. Non-members are not counted.
  private void choose(long now) {
    List<Member> members = me.configurations.current().members();
    long[] matches = new long[members.size()];
    for (int i = 0; i < matches.length; i++) {
      matches[i] = match(members.get(i).node());
    }
    Arrays.sort(matches);
    long quorum = matches[matches.length - me.configurations.current().quorum()];
    long upTo = Math.min(quorum, me.acceptor.contiguous());
    if (upTo <= me.learner.chosen()) {
      return;
    }
    stalledSince = now;
    boolean reconfigured = me.learner.advance(upTo);
    if (me.learner.hasEnded()) {
      // End the lease before announcing the split, because other nodes may lead the children as
      // soon as they learn of it (R9).
      me.endLease();
    }
    if (gate != 0 && me.learner.chosen() >= gate) {
      gate = 0;
      change = null;
    }
    if (reconfigured) {
      reconfigured(now);
    }
    if (me.role() == this) {
      recover();
      proposeWaiting(now);
      if (reconfigured || me.lease() == null) {
        lease();
      }
    }
    me.evict();
  }

  private long match(long node) {
    if (node == me.self) {
      return me.acceptor.contiguousDurable();
    }
    Progress progress = others.get(node);
    return progress == null ? 0 : progress.match;
  }

  /// Applies a newly chosen configuration: notifies and drops removed members, contacts new ones,
  /// and steps down if this node is no longer a storage replica.
  private void reconfigured(long now) {
    Configuration current = me.configurations.current();
    members(now);
    others
        .values()
        .removeIf(progress -> {
          boolean gone = !current.contains(progress.node);
          if (gone) {
            notice(progress, false, now);
          }
          return gone;
        });
    me.effects.changed();
    if (!current.isStorage(me.self)) {
      others.values().forEach(progress -> notice(progress, false, now));
      me.resign(0, now);
    }
  }

  /// Replaces the lease with one based on the current configuration and support epochs.
  private void lease() {
    if (barrier == 0 || me.learner.chosen() < barrier || me.learner.hasEnded()) {
      return;
    }
    Configuration current = me.configurations.current();
    List<Progress> peers =
        others.values().stream().filter(each -> current.contains(each.node)).toList();
    me.lease(
        new Lease(
            ballot,
            barrier,
            current.quorum(),
            current.contains(me.self) ? 1 : 0,
            peers.stream().map(each -> me.support.peer(each.node)).toArray(Support.Peer[]::new),
            peers.stream().mapToLong(each -> each.epoch).toArray()));
  }

  @Override
  public void flush(long now) {
    others.values().forEach(progress -> pump(progress, now));
    transfer.step(others, now);
  }

  private void pump(Progress progress, long now) {
    boolean sent = false;
    // Later entries in the local log were accepted in lower ballots and have not been re-proposed
    // yet.
    long proposed = me.acceptor.contiguous();
    while (progress.hasRoom() && progress.next <= proposed) {
      if (progress.next < me.log.first()) {
        reachBack(progress, now);
        return;
      }
      List<Entry> part = me.log.from(progress.next, proposed, me.options.messageBytes());
      send(progress, part, now);
      sent = true;
    }
    if (!sent && progress.isIdle() && knowsLess(progress)) {
      notice(progress, false, now);
    }
  }

  /// Whether the member's view of the chosen or stored slots is out of date. Stored slots are sent
  /// even when there are no new proposals, because the member cannot truncate its log without them.
  private boolean knowsLess(Progress progress) {
    return progress.chosenSent < Math.min(me.learner.chosen(), progress.match)
        || (progress.heard && progress.storesSent < storedByAll() + storedByQuorum());
  }

  private void send(Progress progress, List<Entry> part, long now) {
    List<Value> values = part.stream().map(Entry::value).toList();
    long first = progress.next;
    progress.sent(part.getLast().slot(), now);
    progress.chosenSent = me.learner.chosen();
    accept(progress, first, values, true);
  }

  /// Serves a member whose next entry is no longer in memory: reads it from disk, or sends a base
  /// if it has been truncated.
  private void reachBack(Progress progress, long now) {
    if (progress.next > me.log.truncated()) {
      progress.fetching = true;
      progress.asked = now;
      me.effects.fetch(
          new Effects.Fetch(Effects.Fetch.Kind.STREAM, progress.node, ballot),
          progress.next,
          me.log.first());
      return;
    }
    long slot = Math.max(me.log.truncated(), me.configurations.slot());
    progress.sent(slot, now);
    me.effects.send(progress.node, new Message.Base(ballot, slot, me.configurations.current()));
  }

  /// Handles entries read from disk for a lagging member. `entries` is null if they have been
  /// truncated.
  void fetched(long node, @Nullable List<Entry> entries, long now) {
    Progress progress = others.get(node);
    if (progress == null || !progress.fetching) {
      return;
    }
    progress.fetching = false;
    if (entries == null || entries.isEmpty()) {
      me.log.truncate(Math.min(progress.next, me.log.first() - 1));
    } else if (entries.getFirst().slot() == progress.next) {
      send(progress, entries, now);
    }
  }

  private void notice(Progress progress, boolean answer, long now) {
    if (answer) {
      progress.asked = now;
    }
    progress.chosenSent = Math.max(progress.chosenSent, me.learner.chosen());
    accept(progress, progress.next, List.of(), answer);
  }

  private void accept(Progress progress, long first, List<Value> values, boolean answer) {
    long byAll = storedByAll();
    long byQuorum = storedByQuorum();
    progress.storesSent = byAll + byQuorum;
    me.effects.send(
        progress.node,
        new Message.Accept(ballot, first, values, me.learner.chosen(), byAll, byQuorum, answer));
  }

  private void ask(Progress progress, long now) {
    notice(progress, true, now);
  }

  /// Checks whether a member still holds this ballot after its support entered a new epoch.
  void supportChanged(long node, long now) {
    Progress progress = others.get(node);
    if (progress != null) {
      ask(progress, now);
    }
  }

  long storedByAll() {
    long least = storedBy(me.configurations.current());
    return change == null ? least : Math.min(least, storedBy(change));
  }

  private long storedBy(Configuration configuration) {
    long least = me.stored();
    for (Member member : configuration.members()) {
      if (member.kind() == Member.Kind.STORAGE) {
        least = Math.min(least, storedAt(member.node()));
      }
    }
    return least;
  }

  /// Returns the highest slot that a quorum of members holds durably in their stores. The log may
  /// be truncated up to this slot even if another member lags. That member's votes are then void,
  /// so a quorum must hold the data without it.
  long storedByQuorum() {
    Configuration current = me.configurations.current();
    long[] stored = new long[current.members().size()];
    for (int i = 0; i < stored.length; i++) {
      Member member = current.members().get(i);
      stored[i] = member.kind() == Member.Kind.STORAGE ? storedAt(member.node()) : 0;
    }
    Arrays.sort(stored);
    return stored[stored.length - current.quorum()];
  }

  private long storedAt(long node) {
    Progress progress = others.get(node);
    return node == me.self ? me.stored() : progress == null ? 0 : progress.stored;
  }

  /// Returns the slot up to which every member that has responded in this ballot has all entries.
  long matchedByAll() {
    long least = me.log.last();
    for (Progress progress : others.values()) {
      if (progress.heard) {
        least = Math.min(least, progress.match);
      }
    }
    return least;
  }

  boolean transferTo(long node, long now) {
    return transfer.begin(others.get(node), now);
  }

  @Override
  public boolean isBusy(long now) {
    if (me.learner.chosen() < me.log.last() || transfer.isUnderWay()) {
      return true;
    }
    for (Progress progress : others.values()) {
      if (isUnsettled(progress) && me.support.isHeld(progress.node, now)) {
        return true;
      }
    }
    return false;
  }

  private boolean isUnsettled(Progress progress) {
    return !progress.heard
        || progress.match < me.log.last()
        || progress.chosen < me.learner.chosen()
        || progress.epoch != me.support.peer(progress.node).held().epoch();
  }

  @Override
  public void tick(long now) {
    long retransmit = me.options.retransmit().toNanos();
    for (Progress progress : others.values()) {
      if (!progress.isIdle() && now - progress.progressed >= retransmit) {
        progress.resume(progress.match + 1, now);
      }
      if (isUnsettled(progress) && now - progress.asked >= retransmit) {
        progress.fetching = false;
        ask(progress, now);
      }
    }
    boolean open = me.learner.chosen() < me.log.last();
    boolean stalled = open && now - stalledSince >= me.options.stall().toNanos();
    if (stalled && !me.isBlocked(now)) {
      me.hit("paxos.stalled-leader-resigned");
      me.resign(0, now);
    }
  }
}

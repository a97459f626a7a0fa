package dev.evenkeel.engine.paxos;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The role that runs phase 2. Re-proposes the entries reported in phase 1, proposes a barrier
/// after them, and then proposes new commands.
final class Leader implements Role {
  /// 50 KB per second.
  private static final long SLOW_LINK_NANOS_PER_BYTE = 20_000;

  private static final long TRANSFER_NANOS_MAX = 60_000_000_000L;

  private final Participant participant;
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

  private final LeadershipTransfer transfer;

  Leader(
      Participant participant, Ballot ballot, Map<Long, Candidate.Collected> promises, long now) {
    this.participant = participant;
    this.ballot = ballot;
    this.transfer = new LeadershipTransfer(participant);
    this.stalledSince = now;
    promises.forEach((node, collected) -> {
      // The position of a member with an incomplete promise is unknown, so it is probed later.
      if (node != participant.self && collected.isComplete()) {
        Progress progress = add(node, now);
        progress.responded = true;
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
          if (entry.slot() > participant.learner.chosen()) {
            participant.acceptor.acceptOwn(entry.slot(), entry.value());
          }
        });
    participant.learner.advance(chosen);
    reportedUpTo = found.isEmpty() ? chosen : Math.max(chosen, found.lastKey());
    for (long slot = chosen + 1; slot <= reportedUpTo; slot++) {
      Entry entry = found.get(slot);
      reported.put(slot, entry == null ? new Value.Noop() : entry.value());
    }
    trackNewMembers(now);
    if (participant.isEligible()) {
      recover();
    }
  }

  private Progress add(long node, long now) {
    return others.computeIfAbsent(
        node, _ -> new Progress(node, participant.options, participant.log.last() + 1, now));
  }

  /// Starts tracking any new members and requests their status immediately. Absent members are
  /// tracked like joining nodes, so that they catch up as soon as they return.
  private void trackNewMembers(long now) {
    Configuration current = participant.configurations.current();
    Stream.concat(current.members().stream().map(Member::node), current.absent().stream())
        .filter(node -> node != participant.self && !others.containsKey(node))
        .forEach(node -> requestStatus(add(node, now), now));
  }

  /// Starts replicating the log to a node that is about to become a member.
  void join(long node, long now) {
    if (node != participant.self) {
      requestStatus(add(node, now), now);
    }
  }

  void removeJoiner(long node) {
    if (!participant.configurations.current().contains(node)) {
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
    return isOpen() && !participant.learner.hasEnded();
  }

  private boolean isOpen() {
    return barrier != 0 && gate == 0 && !transfer.isInProgress();
  }

  /// Whether the open entries leave space for another proposal. Entries re-proposed after the
  /// election count too, because they also occupy memory. Barriers, configurations and entries
  /// reported in phase 1 are proposed regardless of this limit.
  boolean hasCapacity() {
    return participant.log.openBytes() < participant.options.openBytes();
  }

  boolean mayReconfigure() {
    return isOpen() && participant.learner.chosen() >= barrier;
  }

  /// See [Participant#split].
  long split(byte[] children, long now) {
    boolean isSettled =
        mayPropose() && mayReconfigure() && participant.learner.chosen() == participant.log.last();
    if (!isSettled || !areAllCaughtUp(participant.log.last())) {
      return 0;
    }
    gate = put(new Value.Split(ballot, children), now);
    return gate;
  }

  boolean areAllCaughtUp(long slot) {
    return participant.configurations.current().members().stream()
        .allMatch(member -> member.kind() == Member.Kind.STORAGE && match(member.node()) >= slot);
  }

  /// Proposes a command for the next slot.
  long propose(Value.Command command, long now) {
    return put(command, now);
  }

  private long put(Value value, long now) {
    long slot = participant.log.last() + 1;
    if (slot == participant.learner.chosen() + 1) {
      stalledSince = now;
    }
    participant.acceptor.acceptOwn(slot, value);
    return slot;
  }

  /// Proposes a configuration for the next slot once all earlier slots are chosen. This ensures
  /// that a later leader re-proposes it on top of the configuration it was derived from (R7).
  /// Nothing else is proposed until it is chosen (R6).
  ///
  /// @return the entry's slot. Returns 0 if a joining node has not adopted this ballot yet (R8), or
  ///   if a new storage replica has not reported that it has caught up with the other stores (log
  ///   replicas may have discarded the entries it is missing).
  long reconfigure(Configuration target, long now) {
    for (Member member : target.members()) {
      boolean isReady =
          member.kind() == Member.Kind.STORAGE
              ? holdsState(member.node())
              : hasPromised(member.node());
      if (!isReady) {
        join(member.node(), now);
        return 0;
      }
    }
    gate = participant.log.last() + 1;
    change = target;
    isWaiting = true;
    proposeWaiting(now);
    return gate;
  }

  /// Whether the node is already a member or has durably promised this ballot.
  private boolean hasPromised(long node) {
    Progress progress = others.get(node);
    return participant.configurations.current().contains(node)
        || (progress != null && progress.responded);
  }

  private boolean holdsState(long node) {
    Progress progress = others.get(node);
    return participant.configurations.current().isStorage(node)
        || (progress != null
            && progress.responded
            && progress.stored > 0
            && progress.stored >= maxDiscardedSlot());
  }

  /// Returns an upper bound on the slots that log replicas have discarded, given that they keep
  /// every entry that some store is missing. Members that have not responded in this ballot or are
  /// waiting for a snapshot are ignored.
  private long maxDiscardedSlot() {
    long min = participant.stored();
    for (Progress progress : others.values()) {
      if (progress.stored > 0 && participant.configurations.current().isStorage(progress.node)) {
        min = Math.min(min, progress.stored);
      }
    }
    return min;
  }

  private void proposeWaiting(long now) {
    if (isWaiting && change != null && participant.learner.chosen() == participant.log.last()) {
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
      participant.acceptor.acceptOwn(slot, value);
      if (value instanceof Value.Reconfigure(var target)) {
        gate = slot;
        change = target;
      } else if (value instanceof Value.Split) {
        gate = slot;
      }
    }
    if (gate == 0 && barrier == 0) {
      // Any entry of a lower ballot in the local log was reported, so none lies above the barrier.
      barrier = reportedUpTo + 1;
      participant.acceptor.acceptOwn(barrier, new Value.Noop());
    }
  }

  void accepted(long node, Message.Accepted accepted, long now) {
    Progress progress = others.get(node);
    if (!accepted.ballot().equals(ballot) || progress == null) {
      return;
    }
    if (!progress.responded) {
      progress.responded = true;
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
      updateLease();
    }
    choose(now);
  }

  /// Handles a member that has promised a higher ballot, typically after campaigning unsuccessfully
  /// while it was unreachable. If the lease still holds, no other leader was elected, and the
  /// members will adopt a new ballot from the node they support. This node then campaigns with a
  /// higher ballot, so the group has a leader again within one or two round trips.
  @Override
  public void rejected(long from, Message.Reject reject, long now) {
    if (!reject.ballot().equals(ballot) || reject.bound()) {
      return;
    }
    participant.sawRound(reject.promised());
    if (participant.holdsLease(now) && participant.isEligible()) {
      participant.hit("paxos.leader-took-a-higher-ballot");
      participant.campaign(now);
    } else if (participant.configurations.current().contains(from)) {
      // An absent member that keeps campaigning must not end every ballot before its barrier.
      participant.resign(0, now);
    }
  }

  @Override
  public void durable(long now) {
    choose(now);
  }

  boolean isSettled() {
    Configuration current = participant.configurations.current();
    long slot = participant.configurations.slot();
    return current.isQuorum(node -> {
      Progress progress = others.get(node);
      boolean hasStore = node == participant.self || (progress != null && progress.stored > 0);
      return hasStore && current.isStorage(node) && match(node) >= slot;
    });
  }

  /// Advances the chosen slot. A slot is chosen once a quorum of the configuration in effect at
  /// that slot has durably accepted it in this ballot. Non-members are not counted.
  private void choose(long now) {
    List<Member> members = participant.configurations.current().members();
    long[] matches = new long[members.size()];
    for (int i = 0; i < matches.length; i++) {
      matches[i] = match(members.get(i).node());
    }
    Arrays.sort(matches);
    long quorum = matches[matches.length - participant.configurations.current().quorum()];
    long upTo = Math.min(quorum, participant.acceptor.contiguous());
    if (upTo <= participant.learner.chosen()) {
      return;
    }
    stalledSince = now;
    boolean reconfigured = participant.learner.advance(upTo);
    if (participant.learner.hasEnded()) {
      // End the lease before announcing the split, because other nodes may lead the children as
      // soon as they learn of it (R9).
      participant.endLease();
    }
    if (gate != 0 && participant.learner.chosen() >= gate) {
      gate = 0;
      change = null;
    }
    if (reconfigured) {
      reconfigured(now);
    }
    if (participant.role() == this) {
      recover();
      proposeWaiting(now);
      if (reconfigured || participant.lease() == null) {
        updateLease();
      }
    }
    participant.evict();
  }

  private long match(long node) {
    if (node == participant.self) {
      return participant.acceptor.contiguousDurable();
    }
    Progress progress = others.get(node);
    return progress == null ? 0 : progress.match;
  }

  /// Applies a newly chosen configuration: notifies and drops removed members, contacts new ones,
  /// and steps down if this node is no longer a storage replica.
  private void reconfigured(long now) {
    Configuration current = participant.configurations.current();
    others
        .values()
        .removeIf(progress -> {
          boolean removed = !current.contains(progress.node);
          if (removed) {
            sendStatus(progress, false, now);
          }
          return removed;
        });
    // An absent member is tracked from scratch, so its return relies on no earlier report.
    trackNewMembers(now);
    participant.effects.changed();
    if (!current.isStorage(participant.self)) {
      others.values().forEach(progress -> sendStatus(progress, false, now));
      participant.resign(0, now);
    }
  }

  /// Replaces the lease with one based on the current configuration and support epochs.
  private void updateLease() {
    if (barrier == 0 || participant.learner.chosen() < barrier || participant.learner.hasEnded()) {
      return;
    }
    Configuration current = participant.configurations.current();
    List<Progress> peers =
        others.values().stream().filter(each -> current.contains(each.node)).toList();
    participant.lease(
        new Lease(
            ballot,
            barrier,
            current.quorum(),
            current.contains(participant.self) ? 1 : 0,
            peers.stream()
                .map(each -> participant.support.peer(each.node))
                .toArray(Support.Peer[]::new),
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
    long proposed = participant.acceptor.contiguous();
    while (progress.canSend() && progress.next <= proposed) {
      if (progress.next < participant.log.first()) {
        catchUp(progress, now);
        return;
      }
      List<Entry> batch =
          participant.log.from(progress.next, proposed, participant.options.messageBytes());
      send(progress, batch, now);
      sent = true;
    }
    if (!sent && needsUpdate(progress)) {
      sendStatus(progress, false, now);
    }
  }

  /// Stored slots are sent even without new proposals, because members need them to truncate logs.
  private boolean needsUpdate(Progress progress) {
    return progress.missesChosen(participant.learner.chosen(), participant.log.last())
        || (progress.isIdle()
            && progress.responded
            && progress.storesSent < storedByAll() + storedByQuorum());
  }

  private void send(Progress progress, List<Entry> batch, long now) {
    List<Value> values = batch.stream().map(Entry::value).toList();
    long first = progress.next;
    int bytes = 0;
    for (Value value : values) {
      bytes += value.size();
    }
    progress.sent(batch.getLast().slot(), bytes, now);
    progress.chosenSent = participant.learner.chosen();
    accept(progress, first, values, true);
  }

  /// Serves a member whose next entry is no longer in memory: reads it from disk, or sends a base
  /// if it has been truncated.
  private void catchUp(Progress progress, long now) {
    if (progress.next > participant.log.truncated()) {
      progress.fetching = true;
      progress.requestedAt = now;
      participant.effects.fetch(
          new Effects.Fetch(Effects.Fetch.Kind.STREAM, progress.node, ballot),
          progress.next,
          participant.log.first());
      return;
    }
    if (participant.configurations.current().absent().contains(progress.node)) {
      // A base would discard the node's items while the group is short of storage replicas.
      return;
    }
    long slot = Math.max(participant.log.truncated(), participant.configurations.slot());
    progress.sent(slot, 0, now);
    participant.effects.send(
        progress.node, new Message.Base(ballot, slot, participant.configurations.current()));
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
      participant.log.truncate(Math.min(progress.next, participant.log.first() - 1));
    } else if (entries.getFirst().slot() == progress.next) {
      send(progress, entries, now);
    }
  }

  private void sendStatus(Progress progress, boolean needsResponse, long now) {
    if (needsResponse) {
      progress.requestedAt = now;
    }
    progress.chosenSent = Math.max(progress.chosenSent, participant.learner.chosen());
    accept(progress, progress.next, List.of(), needsResponse);
  }

  private void accept(Progress progress, long first, List<Value> values, boolean needsResponse) {
    long byAll = storedByAll();
    long byQuorum = storedByQuorum();
    progress.storesSent = byAll + byQuorum;
    participant.effects.send(
        progress.node,
        new Message.Accept(
            ballot, first, values, participant.learner.chosen(), byAll, byQuorum, needsResponse));
  }

  private void requestStatus(Progress progress, long now) {
    sendStatus(progress, true, now);
  }

  void requestReports(long now) {
    others.values().forEach(progress -> requestStatus(progress, now));
  }

  /// Checks whether a member still holds this ballot after its support entered a new epoch.
  void supportChanged(long node, long now) {
    Progress progress = others.get(node);
    if (progress != null) {
      requestStatus(progress, now);
    }
  }

  long storedByAll() {
    long min = storedBy(participant.configurations.current());
    return change == null ? min : Math.min(min, storedBy(change));
  }

  private long storedBy(Configuration configuration) {
    long min = participant.stored();
    for (Member member : configuration.members()) {
      if (member.kind() == Member.Kind.STORAGE) {
        min = Math.min(min, storedAt(member.node()));
      }
    }
    return min;
  }

  /// See [Participant#canCatchUp].
  boolean canCatchUp(long absent, long now) {
    Progress progress = others.get(absent);
    if (progress != null && progress.responded && participant.support.isHeld(absent, now)) {
      return progress.next > participant.log.truncated();
    }
    // Until the node responds, it is known only to be missing the entry that removed it.
    return participant.configurations.slot() > participant.log.truncated();
  }

  /// Returns the highest slot that a quorum of members holds durably in their stores. The log may
  /// be truncated up to this slot even if another member lags. That member's votes are then void,
  /// so a quorum must hold the data without it.
  long storedByQuorum() {
    Configuration current = participant.configurations.current();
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
    return node == participant.self ? participant.stored() : progress == null ? 0 : progress.stored;
  }

  /// Returns the slot up to which every member that keeps up has all entries. Keeping entries for a
  /// stuck member would take memory in every group that it shares with this node.
  long matchedByAll() {
    long min = participant.log.last();
    for (Progress progress : others.values()) {
      if (progress.responded
          && stalledSince - progress.owingSince < participant.options.lease().toNanos()) {
        min = Math.min(min, progress.match);
      }
    }
    return min;
  }

  boolean transferTo(long node, long now) {
    return transfer.begin(others.get(node), now);
  }

  @Override
  public boolean isBusy(long now) {
    if (participant.learner.chosen() < participant.log.last() || transfer.isInProgress()) {
      return true;
    }
    for (Progress progress : others.values()) {
      if (isUnsettled(progress) && participant.support.isHeld(progress.node, now)) {
        return true;
      }
    }
    return false;
  }

  private boolean isUnsettled(Progress progress) {
    return !progress.responded
        || progress.match < participant.log.last()
        || progress.chosen < participant.learner.chosen()
        || progress.epoch != participant.support.peer(progress.node).held().epoch();
  }

  @Override
  public void tick(long now) {
    long retransmit = participant.options.retransmit().toNanos();
    for (Progress progress : others.values()) {
      // Entries are resent only if the status shows a gap. Otherwise they are still on their way,
      // and copies would clog a slow link.
      if (!progress.isIdle() && now - progress.progressedAt >= retransmit) {
        progress.allowResend(now);
      }
      if (isUnsettled(progress) && now - progress.requestedAt >= retransmit) {
        progress.fetching = false;
        requestStatus(progress, now);
      }
    }
    boolean open = participant.learner.chosen() < participant.log.last();
    boolean stalled =
        participant.timeouts.isOver(
            participant.options.stall(), now - stalledSince - transferNanos(now));
    if (open && stalled && !participant.isBlocked(now)) {
      participant.timeouts.onTimeout(ballot);
      participant.hit("paxos.stalled-leader-resigned");
      participant.resign(0, now);
    }
  }

  /// Returns how long the open entries may take on a slow link, or 0 if no quorum is reachable.
  /// Another leader would have to transfer them twice more.
  private long transferNanos(long now) {
    boolean isReachable =
        participant
            .configurations
            .current()
            .isQuorum(node -> node == participant.self || participant.support.isHeld(node, now));
    return isReachable
        ? Math.min(TRANSFER_NANOS_MAX, participant.log.openBytes() * SLOW_LINK_NANOS_PER_BYTE)
        : 0;
  }
}

package dev.evenkeel.engine.paxos;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The Paxos acceptor. Promises ballots and accepts entries, and reports either only once it is
/// durable.
///
/// It accepts a leader's entries in slot order, starting at the first slot that it does not know to
/// be chosen. A single slot number therefore describes its progress.
final class Acceptor {
  private final Participant participant;
  private final AcceptedLog log;
  private final Learner learner;

  /// Invariant: never decreases, and is durable before it is reported to another node.
  private Ballot promised;

  /// Whether the owner of the promised ballot has released it.
  private boolean released;

  private static final long NO_EPOCH = -1;
  private static final int LARGE_CHUNK_BYTES = 16 << 10;

  /// The support epoch last reported to the owner of the promised ballot. If the promise predates
  /// this object, the epoch is unknown and the current one is assumed, because a replica may be
  /// removed and re-added within one incarnation of its node. A new incarnation uses new epochs.
  private long boundEpoch;

  /// Every slot up to this one is known to be chosen or was accepted in the promised ballot.
  private long contiguous;

  private long contiguousDurable;

  /// The number of records appended since startup, and the number of those that are durable.
  private long appended;

  private long durable;

  /// Accepted slots that are not yet durable, each with its record number.
  private final Deque<Pending> pending = new ArrayDeque<>(0);

  /// Prepare messages whose response is waiting for the promise to become durable.
  private final Deque<PendingPrepare> pendingPrepares = new ArrayDeque<>(0);

  /// The number of the record that must be durable for the current promise to count as durable.
  private long promiseRecord;

  /// Whether a progress report must be sent to the leader once the progress is durable.
  private boolean owesResponse;

  private boolean sawGap;

  /// The first slot of the latest large chunk of the current promise, or 0. A candidate repeats its
  /// Prepare while a chunk is on its way, and copies would clog a slow link. Empty chunks instead
  /// tell the candidate whether to wait: one announces the large chunk, and one with a later slot
  /// follows it for each repetition.
  private long largeChunkFrom;

  private record Pending(long record, long slot) {}

  private record PendingPrepare(long record, long from, Message.Prepare prepare) {}

  /// @param isNewChild whether this is the initial promise of a new split child. The first record
  ///   makes the promise durable, and it is then reported to the ballot's owner without a request.
  Acceptor(
      Participant participant,
      AcceptedLog log,
      Learner learner,
      Ballot promised,
      boolean isNewChild) {
    this.participant = participant;
    this.log = log;
    this.learner = learner;
    this.promised = promised;
    boolean ownedByOtherNode = promised.node() != 0 && promised.node() != participant.self;
    this.boundEpoch = ownedByOtherNode ? participant.support.epochFor(promised.node()) : NO_EPOCH;
    this.contiguous = learner.chosen();
    this.contiguousDurable = contiguous;
    if (isNewChild) {
      // The promise has not been reported yet, so no lease relies on it.
      this.boundEpoch = NO_EPOCH;
      this.appended = 1;
      this.promiseRecord = 1;
      this.owesResponse = promised.node() != participant.self;
    }
  }

  /// Restores progress after a restart, once the chosen entries have been delivered. Later entries
  /// still count if they were accepted in the currently promised ballot.
  void started() {
    contiguous = learner.chosen();
    while (contiguous < log.last() && log.get(contiguous + 1).ballot().equals(promised)) {
      contiguous++;
    }
    contiguousDurable = contiguous;
  }

  Ballot promised() {
    return promised;
  }

  boolean isReleased() {
    return released;
  }

  /// Returns the slot up to which every entry is known to be chosen or was accepted in the promised
  /// ballot.
  long contiguous() {
    return contiguous;
  }

  long contiguousDurable() {
    return contiguousDurable;
  }

  boolean isPromiseDurable() {
    return durable >= promiseRecord;
  }

  /// Whether this member still supports the owner of the promised ballot.
  boolean supportsOwner(long now) {
    long owner = promised.node();
    if (owner == 0 || released) {
      return false;
    }
    return owner == participant.self
        ? participant.holdsLease(now)
        : participant.support.isActive(owner, boundEpoch, now);
  }

  void prepare(long from, Message.Prepare prepare, long now) {
    if (prepare.ballot().isBelow(promised)) {
      participant.effects.send(from, new Message.Reject(prepare.ballot(), promised, false));
      return;
    }
    if (prepare.ballot().isAbove(promised)) {
      if (isBound(prepare.ballot().node(), prepare.released(), now) || wasRemoved(from, prepare)) {
        rejectAsBound(from, prepare.ballot());
        return;
      }
      promise(prepare.ballot());
      participant.follow(0, now);
    }
    if (isPromiseDurable()) {
      sendPromise(from, prepare);
    } else {
      pendingPrepares.add(new PendingPrepare(promiseRecord, from, prepare));
    }
  }

  /// A candidate that has missed its own removal cannot lead. On a slow link, its campaigns would
  /// interrupt every member's campaign before that has ended.
  private boolean wasRemoved(long candidate, Message.Prepare prepare) {
    return prepare.from() <= participant.configurations.slot()
        && !participant.configurations.current().contains(candidate);
  }

  /// Promises a ballot, which must be higher than every ballot promised before.
  void promise(Ballot ballot) {
    if (!ballot.isAbove(promised)) {
      throw new AssertionError(ballot + " is not above " + promised);
    }
    promised = ballot;
    released = false;
    boundEpoch = -1;
    contiguous = learner.chosen();
    contiguousDurable = contiguous;
    pending.clear();
    pendingPrepares.clear();
    largeChunkFrom = 0;
    owesResponse = false;
    sawGap = false;
    append(new AcceptorRecord.Promised(ballot));
    promiseRecord = appended;
  }

  void accept(long from, Message.Accept accept, long now) {
    if (!adopt(from, accept.ballot(), now)) {
      return;
    }
    participant.updateStored(accept.stored(), accept.secured());
    if (accept.first() > contiguous + 1) {
      sawGap = true;
    } else {
      sawGap = false;
      long slot = accept.first();
      for (Value value : accept.values()) {
        if (slot > contiguous) {
          put(new Entry(slot, promised, value));
        }
        slot++;
      }
      learn(Math.min(accept.chosen(), contiguous), now);
    }
    if (accept.needsResponse() || sawGap) {
      owesResponse = true;
      if (sawGap || contiguousDurable == contiguous) {
        respond();
      }
    }
  }

  /// Handles the leader's notice that its log no longer contains the entries that this member is
  /// missing.
  void base(long from, Message.Base base, long now) {
    if (!adopt(from, base.ballot(), now)) {
      return;
    }
    if (base.slot() > learner.chosen()) {
      log.base(base.slot());
      learner.based(base.slot());
      participant.configurations.based(base.slot(), base.configuration());
      contiguous = base.slot();
      contiguousDurable = contiguous;
      pending.clear();
      append(new AcceptorRecord.Based(base.slot(), base.configuration()));
      promiseRecord = appended;
      participant.based(base.slot(), base.configuration());
    }
    owesResponse = true;
    respond();
  }

  /// Adopts the ballot of a leader's message, or rejects it and returns false.
  private boolean adopt(long from, Ballot ballot, long now) {
    if (ballot.isBelow(promised)) {
      participant.effects.send(from, new Message.Reject(ballot, promised, false));
      return false;
    }
    if (ballot.isAbove(promised)) {
      if (isBound(ballot.node(), null, now)) {
        rejectAsBound(from, ballot);
        return false;
      }
      promise(ballot);
    }
    participant.follow(ballot.node(), now);
    return true;
  }

  /// Casts the leader's own vote. Must be called in slot order, starting at the first slot not
  /// known to be chosen.
  void acceptOwn(long slot, Value value) {
    if (slot != contiguous + 1) {
      throw new AssertionError("slot " + slot + " does not follow " + contiguous);
    }
    put(new Entry(slot, promised, value));
  }

  /// Records that the owner of `ballot` has released it.
  void release(Ballot ballot) {
    if (ballot.equals(promised)) {
      released = true;
    }
  }

  /// Records that the first `records` records appended since startup are durable.
  void durable(long records) {
    long before = contiguousDurable;
    boolean wasPromiseDurable = isPromiseDurable();
    durable = records;
    for (Pending next = pending.peek(); next != null && next.record <= records; ) {
      contiguousDurable = next.slot;
      pending.remove();
      next = pending.peek();
    }
    for (PendingPrepare next = pendingPrepares.peek();
        next != null && next.record <= records;
        next = pendingPrepares.peek()) {
      pendingPrepares.remove();
      sendPromise(next.from, next.prepare);
    }
    if (contiguousDurable > before || !wasPromiseDurable) {
      respond();
    }
  }

  /// Reports whether this member supports the ballot's owner, or resigns a ballot of its own that
  /// it no longer uses.
  void onLeaderProbe(long from, Ballot ballot, long now) {
    boolean mine = ballot.node() == participant.self;
    boolean holds = mine && ballot.equals(promised) && !(participant.role() instanceof Follower);
    if (mine && !holds) {
      participant.effects.send(from, new Message.Resign(ballot, 0));
      return;
    }
    boolean supportsOwner = ballot.equals(promised) && supportsOwner(now);
    participant.effects.send(from, new Message.LeaderProbeReply(ballot, supportsOwner));
  }

  /// Sends the leader an unsolicited progress report.
  void report() {
    owesResponse = true;
    respond();
  }

  /// Handles entries read from disk for a promise. `entries` is null if they have been truncated.
  void fetched(Effects.Fetch purpose, @Nullable List<Entry> entries) {
    if (!purpose.ballot().equals(promised) || !isPromiseDurable()) {
      return;
    }
    if (entries == null || entries.isEmpty()) {
      log.truncate(Math.max(log.truncated(), log.first() - 1));
      return;
    }
    long last = entries.getLast().slot();
    sendPromise(purpose.node(), entries.getFirst().slot(), entries, last >= log.last());
  }

  /// Whether support for the owner of the promised ballot forbids adopting a ballot of `candidate`,
  /// which may be this node. The owner may hold a lease that counts this member (R1).
  ///
  /// @param releasedBallot a ballot that its owner has reported as released, or null
  boolean isBound(long candidate, @Nullable Ballot releasedBallot, long now) {
    long owner = promised.node();
    if (owner == 0 || owner == candidate || released || promised.equals(releasedBallot)) {
      return false;
    }
    return !participant.support.mayPromise(now) || supportsOwner(now);
  }

  /// Rejects a ballot and probes the owner of the promised ballot, in case the owner has released
  /// it and its Resign message was lost.
  private void rejectAsBound(long from, Ballot ballot) {
    participant.effects.send(from, new Message.Reject(ballot, promised, true));
    if (promised.node() != participant.self) {
      participant.effects.send(promised.node(), new Message.LeaderProbe(promised));
    }
  }

  private void put(Entry entry) {
    log.put(entry);
    append(new AcceptorRecord.Accepted(entry, learner.chosen()));
    contiguous = entry.slot();
    pending.add(new Pending(appended, entry.slot()));
  }

  private void append(AcceptorRecord record) {
    appended++;
    participant.effects.append(record);
  }

  /// Marks slots up to `upTo` as chosen. They must have been accepted in the ballot in which they
  /// were chosen.
  private void learn(long upTo, long now) {
    if (learner.advance(upTo)) {
      participant.reconfigured(now);
    }
    participant.evict();
  }

  private void respond() {
    if (!owesResponse || !isPromiseDurable() || participant.leaderNode() == participant.self) {
      return;
    }
    owesResponse = contiguousDurable < contiguous;
    boundEpoch = participant.support.epochFor(promised.node());
    participant.effects.send(
        promised.node(),
        new Message.Accepted(
            promised,
            contiguousDurable,
            contiguous + 1,
            sawGap,
            learner.chosen(),
            participant.stored(),
            boundEpoch));
  }

  private void sendPromise(long from, Message.Prepare prepare) {
    if (!prepare.ballot().equals(promised)) {
      return;
    }
    long slot = Math.max(prepare.from(), log.truncated() + 1);
    if (slot < log.first() && log.first() > log.truncated() + 1) {
      Effects.Fetch purpose = new Effects.Fetch(Effects.Fetch.Kind.PROMISE, from, prepare.ballot());
      participant.effects.fetch(purpose, slot, log.first());
      return;
    }
    List<Entry> chunk =
        log.from(Math.max(slot, log.first()), log.last(), participant.options.messageBytes());
    long end = chunk.isEmpty() ? log.last() : chunk.getLast().slot();
    sendPromise(from, prepare.from(), chunk, end >= log.last());
  }

  private void sendPromise(long to, long from, List<Entry> chunk, boolean last) {
    if (chunk.stream().mapToLong(each -> each.value().size()).sum() >= LARGE_CHUNK_BYTES) {
      if (from <= largeChunkFrom) {
        sendPromise(to, largeChunkFrom + 1, List.of(), false);
        return;
      }
      largeChunkFrom = from;
      sendPromise(to, from, List.of(), false);
    }
    boundEpoch = participant.support.epochFor(to);
    participant.effects.send(
        to,
        new Message.Promise(
            promised, from, learner.chosen(), log.truncated(), chunk, last, boundEpoch));
  }
}

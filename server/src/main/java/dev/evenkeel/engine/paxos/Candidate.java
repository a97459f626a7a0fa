package dev.evenkeel.engine.paxos;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The role that runs phase 1. Collects promises from a quorum of every configuration that it
/// learns of, and with them every entry that may have been chosen.
final class Candidate implements Role {
  private final Participant participant;
  private final Ballot ballot;

  /// The ballot that the previous leader released when it named this candidate as its successor, or
  /// null.
  private final @Nullable Ballot released;

  private final long since;
  private long preparesSentAt;

  /// Promises by node. Includes this node's own promise once that is durable.
  private final Map<Long, Collected> promises = new TreeMap<>();

  /// Whether a log replica has truncated entries that this candidate is missing. Another candidate
  /// may have them all.
  private boolean lags;

  /// Members that rejected the ballot because they still support another node.
  private final Set<Long> bound = new HashSet<>();

  /// The chunks of one member's promise received so far.
  static final class Collected {
    private final List<Entry> accepted = new ArrayList<>();
    private long next;
    private long chosen;
    private long epoch;
    private boolean complete;

    /// Whether the member has announced a large chunk, whose loss it would reveal.
    private boolean isLarge;

    boolean isComplete() {
      return complete;
    }

    long chosen() {
      return chosen;
    }

    long epoch() {
      return epoch;
    }
  }

  Candidate(Participant participant, Ballot ballot, @Nullable Ballot released, long now) {
    this.participant = participant;
    this.ballot = ballot;
    this.released = released;
    this.since = now;
  }

  /// Promises the candidate's own ballot. No Prepare is sent until this is durable; otherwise the
  /// ballot could be reused after a crash.
  void begin() {
    participant.acceptor.promise(ballot);
  }

  @Override
  public boolean isBusy(long now) {
    return true;
  }

  @Override
  public void tick(long now) {
    if (participant.timeouts.isOver(participant.options.lease(), now - since)
        && !awaitsLargeChunk(now)) {
      participant.timeouts.onTimeout(ballot);
      long ahead = memberAhead();
      if (lags || ahead != 0) {
        participant.yieldTo(ahead, now);
      } else {
        participant.resign(0, now);
      }
    } else if (isPreparing()
        && now - preparesSentAt >= participant.options.retransmit().toNanos()) {
      sendPrepares(now);
    }
  }

  /// Whether a reachable member is still sending open entries. Any other campaign would have to
  /// transfer them too, behind these.
  private boolean awaitsLargeChunk(long now) {
    return now - since < participant.options.lease().toNanos() << BallotTimeouts.DOUBLINGS_MAX
        && !lags
        && memberAhead() == 0
        && promises.entrySet().stream()
            .anyMatch(each ->
                each.getValue().isLarge
                    && !each.getValue().complete
                    && participant.support.isHeld(each.getKey(), now));
  }

  /// Returns a storage replica whose chosen entries have not all arrived, or 0. That member can win
  /// without the transfer, whereas the next campaign of this one would start it again.
  private long memberAhead() {
    return promises.entrySet().stream()
        .filter(each -> !each.getValue().complete && each.getValue().chosen >= each.getValue().next)
        .map(Map.Entry::getKey)
        .filter(participant.configurations.current()::isStorage)
        .findFirst()
        .orElse(0L);
  }

  private boolean isPreparing() {
    return promises.containsKey(participant.self);
  }

  @Override
  public void durable(long now) {
    if (!isPreparing() && participant.acceptor.isPromiseDurable()) {
      Collected own = new Collected();
      own.accepted.addAll(participant.log.from(from(), participant.log.last(), Integer.MAX_VALUE));
      own.chosen = participant.learner.chosen();
      own.complete = true;
      promises.put(participant.self, own);
      sendPrepares(now);
      decide(now);
    }
  }

  void promised(long node, Message.Promise promise, long now) {
    if (!promise.ballot().equals(ballot) || !isPreparing()) {
      return;
    }
    if (promise.truncated() >= from()) {
      // Entries missing here are chosen and have been truncated from the sender's log (R4). Only a
      // snapshot has them, so yield to the sender. If the sender cannot lead, ignore its promise.
      participant.hit("paxos.candidate-lags-behind-a-log");
      lags = true;
      if (configurations().stream().anyMatch(each -> each.isStorage(node))) {
        participant.yieldTo(node, now);
      }
      return;
    }
    Collected collected = promises.computeIfAbsent(node, _ -> new Collected());
    if (collected.complete) {
      return;
    }
    if (collected.next == 0) {
      collected.next = from();
    }
    boolean isNotice = promise.accepted().isEmpty() && !promise.last();
    if (promise.from() > collected.next) {
      // The chunk skips slots that have not been received yet.
      if (isNotice) {
        // The large chunk before it is lost, and only a new ballot makes the member send it again.
        participant.campaign(released, now);
      }
      return;
    }
    collected.isLarge |= isNotice;
    long before = collected.next;
    for (Entry entry : promise.accepted()) {
      if (entry.slot() == collected.next) {
        collected.accepted.add(entry);
        collected.next++;
      }
    }
    collected.chosen = promise.chosen();
    collected.epoch = promise.epoch();
    boolean hasNoGap = promise.accepted().isEmpty() || isTail(promise, collected);
    collected.complete = promise.last() && hasNoGap;
    if (collected.complete) {
      decide(now);
    } else if (collected.next > before) {
      participant.effects.send(node, new Message.Prepare(ballot, collected.next, released));
    }
  }

  @Override
  public void rejected(long node, Message.Reject reject, long now) {
    if (!reject.ballot().equals(ballot)) {
      return;
    }
    if (!reject.bound()) {
      participant.sawRound(reject.promised());
      participant.resign(0, now);
      return;
    }
    bound.add(node);
    boolean canWin = participant.configurations.current().isQuorum(each -> !bound.contains(each));
    if (!canWin) {
      participant.resign(0, now);
    }
  }

  @Override
  public Set<Long> contacts() {
    Set<Long> contacts = new HashSet<>();
    configurations().forEach(each -> each.members().forEach(member -> contacts.add(member.node())));
    return contacts;
  }

  private static boolean isTail(Message.Promise promise, Collected collected) {
    return promise.accepted().getLast().slot() == collected.next - 1;
  }

  /// Returns the first slot that this candidate does not know to be chosen.
  private long from() {
    return participant.learner.chosen() + 1;
  }

  private void sendPrepares(long now) {
    preparesSentAt = now;
    for (Configuration configuration : configurations()) {
      for (Member member : configuration.members()) {
        Collected collected = promises.get(member.node());
        if (member.node() != participant.self && (collected == null || !collected.complete)) {
          long next = collected == null || collected.next == 0 ? from() : collected.next;
          participant.effects.send(member.node(), new Message.Prepare(ballot, next, released));
        }
      }
    }
  }

  /// Returns the latest known configuration and every configuration proposed by a reported entry.
  private Set<Configuration> configurations() {
    Set<Configuration> all = new LinkedHashSet<>();
    all.add(participant.configurations.current());
    for (Collected collected : promises.values()) {
      for (Entry entry : collected.accepted) {
        if (entry.value() instanceof Value.Reconfigure(var next)) {
          all.add(next);
        }
      }
    }
    return all;
  }

  /// Returns the configurations from which a quorum is required: the latest chosen one and any that
  /// may follow it. Earlier ones can be ignored because the leader that chose their successor
  /// already had their quorums. So can a proposal that another entry has replaced: it was never
  /// chosen, and its members may be gone.
  private Set<Configuration> binding(long chosen, SortedMap<Long, Entry> adopted) {
    Set<Configuration> all = new LinkedHashSet<>();
    all.add(participant.configurations.current());
    long generation = participant.configurations.current().generation();
    for (Entry entry : adopted.values()) {
      if (entry.value() instanceof Value.Reconfigure(var next) && next.generation() >= generation) {
        if (entry.slot() <= chosen) {
          generation = next.generation();
          all.clear();
        }
        all.add(next);
      }
    }
    return all;
  }

  private void decide(long now) {
    long chosen = participant.learner.chosen();
    for (Collected collected : promises.values()) {
      if (collected.complete) {
        chosen = Math.max(chosen, collected.chosen);
      }
    }
    SortedMap<Long, Entry> adopted = adopted(chosen);
    for (Configuration configuration : binding(chosen, adopted)) {
      if (!configuration.isQuorum(this::isComplete)) {
        if (now - preparesSentAt > 0) {
          sendPrepares(now);
        }
        return;
      }
    }
    participant.lead(new Leader(participant, ballot, promises, now), chosen, adopted, now);
  }

  private boolean isComplete(long node) {
    Collected collected = promises.get(node);
    return collected != null && collected.complete;
  }

  /// Returns the entry to adopt for each reported slot: the chosen one up to `chosen`, and after
  /// that the one with the highest ballot.
  private SortedMap<Long, Entry> adopted(long chosen) {
    SortedMap<Long, Entry> highest = new TreeMap<>();
    for (Collected collected : promises.values()) {
      for (Entry entry : collected.accepted) {
        boolean isChosen = entry.slot() <= collected.chosen;
        Entry known = highest.get(entry.slot());
        if (entry.slot() <= chosen ? isChosen : isHigher(entry, known)) {
          highest.put(entry.slot(), entry);
        }
      }
    }
    return highest;
  }

  private static boolean isHigher(Entry entry, @Nullable Entry known) {
    return known == null || entry.ballot().isAbove(known.ballot());
  }
}

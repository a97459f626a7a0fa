package dev.evenkeel.paxos;

import java.util.HashSet;
import java.util.Set;

/// The role that follows a leader and starts an election when the leader is lost.
///
/// ```
/// idle ──support lapsed──▶ waiting ──▶ probing ──no member reaches the leader──▶ campaign
///                             ▲           │
///                             └───────────┘ a member reaches the leader (gray failure)
/// ```
final class Follower implements Role {
  private final Participant me;

  /// Identity of the current leader, or 0 if none is known.
  private final long leader;

  /// When the next step is due. Valid only while waiting or probing.
  private long due;

  private boolean isWaiting;
  private boolean isAsking;

  /// When this follower first noticed that it has no leader.
  private long lostAt;

  /// Members that report that they can still reach the leader.
  private final Set<Long> hearing = new HashSet<>(0);

  Follower(Participant me, long leader) {
    this.me = me;
    this.leader = leader;
  }

  long leader() {
    return leader;
  }

  @Override
  public boolean isBusy(long now) {
    return (me.isEligible() && !hasLeader(now)) || isAwaitedInVain();
  }

  /// Whether this node owns the promised ballot but can no longer campaign, for example because its
  /// disk is full or a crash left it with an incomplete snapshot. The other members may still
  /// receive its heartbeats and keep waiting for it.
  private boolean isAwaitedInVain() {
    return me.acceptor.promised().node() == me.self
        && !me.isEligible()
        && me.configurations.current().contains(me.self)
        && me.acceptor.isPromiseDurable();
  }

  /// Sends Resign to all members, repeating until another node leads.
  private void tellResigned(long now) {
    if (!isWaiting || now - due >= 0) {
      wait(now, me.options.retransmit().toNanos());
      for (Member member : me.configurations.current().members()) {
        if (member.node() != me.self) {
          me.effects.send(member.node(), new Message.Resign(me.acceptor.promised(), 0));
        }
      }
    }
  }

  @Override
  public void tick(long now) {
    if (!isBusy(now)) {
      isWaiting = false;
      isAsking = false;
    } else if (isAwaitedInVain()) {
      tellResigned(now);
    } else if (!isWaiting && !isAsking) {
      lostAt = now;
      wait(now, me.staggerNanos());
    } else if (now - due >= 0) {
      if (me.acceptor.isBound(me.self, null, now)) {
        // The ballot's owner may count this member in a lease although it has sent nothing, or its
        // Resign message may have been lost.
        me.effects.send(me.acceptor.promised().node(), new Message.Hears(me.acceptor.promised()));
        wait(now, me.options.retransmit().toNanos());
      } else if (isWaiting) {
        ask(now);
      } else {
        decide(now);
      }
    }
  }

  /// Delays this member's campaign by `nanos`.
  void wait(long now, long nanos) {
    isWaiting = true;
    isAsking = false;
    if (lostAt == 0) {
      lostAt = now;
    }
    due = now + nanos;
  }

  void heard(long from, Message.Heard heard) {
    if (heard.hears() && heard.ballot().equals(me.acceptor.promised())) {
      hearing.add(from);
    }
  }

  private boolean hasLeader(long now) {
    return leader != 0 && me.acceptor.hearsOwner(now);
  }

  private void ask(long now) {
    Ballot ballot = me.acceptor.promised();
    hearing.clear();
    if (ballot.node() == 0 || me.acceptor.isReleased() || ballot.node() == me.self) {
      me.campaign(now);
      return;
    }
    isWaiting = false;
    isAsking = true;
    due = now + me.options.retransmit().toNanos() / 2;
    for (Member member : me.configurations.current().members()) {
      if (member.node() != me.self && member.node() != ballot.node()) {
        me.effects.send(member.node(), new Message.Hears(ballot));
      }
    }
  }

  /// Campaigns unless another member can still reach the leader. Such a report always postpones the
  /// campaign if the remaining members form no quorum. Otherwise it does so only until
  /// [Options#grayPatience] expires.
  private void decide(long now) {
    hearing.retainAll(nodes());
    long leading = me.acceptor.promised().node();
    boolean canWin =
        me.configurations
            .current()
            .isQuorum(node -> !hearing.contains(node) && (node != leading || hearing.isEmpty()));
    boolean patient = now - lostAt < me.options.grayPatience().toNanos();
    if (!hearing.isEmpty() && (patient || !canWin)) {
      me.hit("paxos.candidacy-cancelled-by-hearsay");
      // The other member's support may lapse just one heartbeat later than ours, so retry soon.
      wait(now, me.options.heartbeat().toNanos() + me.staggerNanos());
    } else {
      me.campaign(now);
    }
  }

  private Set<Long> nodes() {
    Set<Long> nodes = new HashSet<>();
    me.configurations.current().members().forEach(member -> nodes.add(member.node()));
    return nodes;
  }
}

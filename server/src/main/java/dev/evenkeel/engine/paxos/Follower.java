package dev.evenkeel.engine.paxos;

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
  private final Participant participant;

  /// Identity of the current leader, or 0 if none is known.
  private final long leader;

  /// When the next step is due. Valid only while waiting or probing.
  private long due;

  private boolean isWaiting;
  private boolean isProbing;

  /// When this follower first noticed that it has no leader.
  private long lostAt;

  /// Members that report that they can still reach the leader.
  private final Set<Long> reachingLeader = new HashSet<>(0);

  Follower(Participant participant, long leader) {
    this.participant = participant;
    this.leader = leader;
  }

  long leader() {
    return leader;
  }

  @Override
  public boolean isBusy(long now) {
    return (participant.isEligible() && !hasLeader(now)) || ownsUnusableBallot();
  }

  /// Whether this node owns the promised ballot but can no longer campaign, for example because its
  /// disk is full, a crash left it with an incomplete snapshot, or it has completed its own
  /// removal. The members may still receive its heartbeats and keep waiting for it.
  private boolean ownsUnusableBallot() {
    return participant.acceptor.promised().node() == participant.self
        && !participant.isEligible()
        && participant.acceptor.isPromiseDurable();
  }

  /// Sends Resign to all members, repeating until another node leads.
  private void announceResignation(long now) {
    if (!isWaiting || now - due >= 0) {
      delayCampaign(now, participant.options.retransmit().toNanos());
      for (Member member : participant.configurations.current().members()) {
        if (member.node() != participant.self) {
          participant.effects.send(
              member.node(), new Message.Resign(participant.acceptor.promised(), 0));
        }
      }
    }
  }

  @Override
  public void tick(long now) {
    if (!isBusy(now)) {
      isWaiting = false;
      isProbing = false;
    } else if (ownsUnusableBallot()) {
      announceResignation(now);
    } else if (!isWaiting && !isProbing) {
      lostAt = now;
      delayCampaign(now, participant.staggerNanos());
    } else if (now - due >= 0) {
      if (participant.acceptor.isBound(participant.self, null, now)) {
        // The ballot's owner may count this member in a lease although it has sent nothing, or its
        // Resign message may have been lost.
        participant.effects.send(
            participant.acceptor.promised().node(),
            new Message.LeaderProbe(participant.acceptor.promised()));
        delayCampaign(now, participant.options.retransmit().toNanos());
      } else if (isWaiting) {
        probeMembers(now);
      } else {
        decide(now);
      }
    }
  }

  @Override
  public void rejected(long from, Message.Reject reject, long now) {
    participant.sawRound(reject.promised());
  }

  /// Delays this member's campaign by `nanos`.
  void delayCampaign(long now, long nanos) {
    isWaiting = true;
    isProbing = false;
    if (lostAt == 0) {
      lostAt = now;
    }
    due = now + nanos;
  }

  void onProbeReply(long from, Message.LeaderProbeReply reply) {
    if (reply.supportsLeader() && reply.ballot().equals(participant.acceptor.promised())) {
      reachingLeader.add(from);
    }
  }

  private boolean hasLeader(long now) {
    return leader != 0 && participant.acceptor.supportsOwner(now);
  }

  private void probeMembers(long now) {
    Ballot ballot = participant.acceptor.promised();
    reachingLeader.clear();
    if (ballot.node() == 0
        || participant.acceptor.isReleased()
        || ballot.node() == participant.self) {
      participant.campaign(now);
      return;
    }
    isWaiting = false;
    isProbing = true;
    due = now + participant.options.retransmit().toNanos() / 2;
    for (Member member : participant.configurations.current().members()) {
      if (member.node() != participant.self && member.node() != ballot.node()) {
        participant.effects.send(member.node(), new Message.LeaderProbe(ballot));
      }
    }
  }

  /// Campaigns unless another member can still reach the leader. Such a report always postpones the
  /// campaign if the remaining members form no quorum. Otherwise it does so only until
  /// [Options#grayFailureTimeout] expires.
  private void decide(long now) {
    reachingLeader.retainAll(nodes());
    long leaderNode = participant.acceptor.promised().node();
    boolean canWin =
        participant
            .configurations
            .current()
            .isQuorum(node ->
                !reachingLeader.contains(node) && (node != leaderNode || reachingLeader.isEmpty()));
    boolean patient = now - lostAt < participant.options.grayFailureTimeout().toNanos();
    if (!reachingLeader.isEmpty() && (patient || !canWin)) {
      participant.hit("paxos.candidacy-cancelled-by-hearsay");
      // The other member's support may lapse just one heartbeat later than ours, so retry soon.
      delayCampaign(now, participant.options.heartbeat().toNanos() + participant.staggerNanos());
    } else {
      participant.campaign(now);
    }
  }

  private Set<Long> nodes() {
    Set<Long> nodes = new HashSet<>();
    participant.configurations.current().members().forEach(member -> nodes.add(member.node()));
    return nodes;
  }
}

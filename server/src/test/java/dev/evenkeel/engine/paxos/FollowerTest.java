package dev.evenkeel.engine.paxos;

import static dev.evenkeel.engine.paxos.Subject.B;
import static dev.evenkeel.engine.paxos.Subject.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FollowerTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Ballot OF_B = new Ballot(5, B);

  /// Returns a follower of B that has received no heartbeat from B for longer than a lease.
  private static Subject abandoned() {
    Subject subject = new Subject(Subject.recovered(OF_B, 0), false);
    subject.advance(Duration.ofSeconds(5));
    subject.tick();
    return subject;
  }

  /// Advances time while C responds to every leader probe.
  private static void advance(Subject subject, Duration time, boolean reachesLeader) {
    long end = subject.now + time.toNanos();
    while (subject.now < end) {
      subject.advance(Duration.ofMillis(20));
      subject.tick();
      for (Message.LeaderProbe probe : subject.take(C, Message.LeaderProbe.class)) {
        subject.receive(C, new Message.LeaderProbeReply(probe.ballot(), reachesLeader));
      }
    }
  }

  @Test
  void probesMembersBeforeCampaigning() {
    Subject subject = abandoned();
    advance(subject, Duration.ofSeconds(2), false);
    assertThat(subject.ballot()).isEqualTo(new Ballot(6, Subject.ME));
  }

  @Test
  void skipsTheLostLeadersTurn() {
    // In group 2 the campaign order is C, this member, B. Without B, this member goes first.
    Subject subject = new Subject(2, Subject.recovered(OF_B, 0), false);
    subject.advance(Duration.ofSeconds(5));
    subject.tick();
    Duration first = Options.DEFAULT.stagger().plus(Options.DEFAULT.retransmit().dividedBy(2));
    advance(subject, first.plusMillis(40), false);
    assertThat(subject.ballot()).isEqualTo(new Ballot(6, Subject.ME));
  }

  /// A campaign that starts during another one would preempt it.
  @Test
  void staggersProbesToAvoidDuelingCandidates() {
    assertThat(nanosUntilProbe(0)).isLessThan(staggerNanos());
    // Without B there are two turns, and in group 1 C goes first.
    assertThat(nanosUntilProbe(1)).isGreaterThanOrEqualTo(3 * staggerNanos());
  }

  private static long staggerNanos() {
    return Options.DEFAULT.stagger().toNanos();
  }

  private static long nanosUntilProbe(long group) {
    Subject subject = new Subject(group, Subject.recovered(OF_B, 0), false);
    subject.advance(Duration.ofSeconds(5));
    subject.tick();
    long lost = subject.now;
    while (subject.take(C, Message.LeaderProbe.class).isEmpty()) {
      assertThat(subject.now - lost)
          .as("time until the follower sends a leader probe")
          .isLessThan(LONG.toNanos());
      subject.advance(Duration.ofMillis(1));
      subject.tick();
    }
    return subject.now - lost;
  }

  @Test
  void doesNotCampaignWithoutQuorumWhileMemberReachesLeader() {
    Subject subject = abandoned();
    advance(subject, Options.DEFAULT.grayFailureTimeout().multipliedBy(3), true);
    assertThat(subject.ballot()).as("there is no quorum without C").isEqualTo(OF_B);
    assertThat(subject.events).contains("paxos.candidacy-cancelled-by-hearsay");
  }

  @Test
  void campaignsAfterGrayPatienceIfQuorumIsPossible() {
    Configuration five = Subject.configuration(0, Subject.ME, B, C, Subject.D, 5);
    Recovered state = new Recovered(OF_B, 0, 0, five, 0, List.of(), 0, false);
    Subject subject = new Subject(state, false);
    subject.advance(Duration.ofSeconds(5));
    subject.tick();
    advance(subject, Options.DEFAULT.grayFailureTimeout().dividedBy(2), true);
    assertThat(subject.ballot()).isEqualTo(OF_B);
    advance(subject, Options.DEFAULT.grayFailureTimeout(), true);
    assertThat(subject.ballot()).isEqualTo(new Ballot(6, Subject.ME));
  }

  @Test
  void ignoresProbeRepliesForOtherBallots() {
    Subject subject = abandoned();
    for (int i = 0; i < 100; i++) {
      subject.advance(Duration.ofMillis(20));
      subject.tick();
      subject.receive(C, new Message.LeaderProbeReply(new Ballot(4, C), true));
    }
    assertThat(subject.ballot()).isEqualTo(new Ballot(6, Subject.ME));
  }

  @Test
  void isIdleWhileSupportingTheLeader() {
    Subject subject = new Subject(Subject.recovered(OF_B, 0), false);
    subject.supports(B);
    subject.receive(B, new Message.Accept(OF_B, 1, List.of(), 0, 0, 0, true));
    assertThat(subject.participant.isBusy(subject.now)).isFalse();
    subject.advance(Options.DEFAULT.lease().plusMillis(1));
    assertThat(subject.participant.isBusy(subject.now)).isTrue();
  }

  @Test
  void respondsToProbeWithResignAfterReleasingBallot() {
    Subject subject = Subject.leader();
    Ballot ballot = subject.ballot();
    subject.isSupportedBy(B, 1);
    subject.receive(C, new Message.LeaderProbe(ballot));
    assertThat(subject.take(C, Message.LeaderProbeReply.class))
        .containsExactly(new Message.LeaderProbeReply(ballot, true));
    subject.participant.resign(subject.now);
    subject.take(C, Message.Resign.class);
    subject.receive(C, new Message.LeaderProbe(ballot));
    assertThat(subject.take(C, Message.Resign.class))
        .containsExactly(new Message.Resign(ballot, 0));
  }

  @Test
  void boundFollowerWithoutLeaderProbesBallotOwner() {
    Subject subject = new Subject(Subject.recovered(new Ballot(1, Subject.ME), 0), false);
    subject.supports(B);
    subject.receive(B, new Message.Prepare(OF_B, 1, null));
    subject.sync();
    advance(subject, Duration.ofMillis(1_500), false);
    assertThat(subject.take(B, Message.LeaderProbe.class)).isNotEmpty();
    subject.receive(B, new Message.Resign(OF_B, 0));
    advance(subject, Duration.ofMillis(400), false);
    assertThat(subject.ballot()).isEqualTo(new Ballot(6, Subject.ME));
  }

  /// A new leader may have to complete its own removal, and its only Resign message may be lost.
  @Test
  void removedLeaderKeepsResigning() {
    Ballot own = new Ballot(1, Subject.ME);
    Configuration others = Subject.THREE.without(Subject.ME);
    Subject subject = new Subject(new Recovered(own, 1, 1, others, 1, List.of(), 1, false), false);

    advance(subject, Duration.ofSeconds(1), false);

    assertThat(subject.take(B, Message.Resign.class))
        .as("the messages of the removed leader")
        .hasSizeGreaterThan(1)
        .containsOnly(new Message.Resign(own, 0));
  }

  @Test
  void leaderRestartedWithoutStateResignsUntilAnotherCampaigns() {
    Ballot own = new Ballot(1, Subject.ME);
    Subject subject =
        new Subject(new Recovered(own, 1, 1, Subject.THREE, 1, List.of(), 1, true), false);

    advance(subject, Duration.ofSeconds(1), false);

    assertThat(subject.take(B, Message.Resign.class))
        .hasSizeGreaterThan(1)
        .containsOnly(new Message.Resign(own, 0));
    subject.receive(B, new Message.Prepare(OF_B, 2, own));
    assertThat(subject.participant.isBusy(subject.now)).isFalse();
  }
}

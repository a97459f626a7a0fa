package dev.evenkeel.engine.paxos;

import static dev.evenkeel.engine.paxos.Subject.B;
import static dev.evenkeel.engine.paxos.Subject.C;
import static dev.evenkeel.engine.paxos.Subject.D;
import static dev.evenkeel.engine.paxos.Subject.ME;
import static dev.evenkeel.engine.paxos.Subject.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderTest {
  private static final Member D_LOG = new Member(D, Member.Kind.LOG);

  private static Message.Accepted gap(Subject subject, long upTo) {
    return new Message.Accepted(subject.ballot(), upTo, upTo + 1, true, 0, 0, 1);
  }

  private static void propose(Subject subject, int commands) {
    for (int i = 0; i < commands; i++) {
      assertThat(subject.participant.propose(new byte[1], subject.now)).isPositive();
    }
    subject.participant.flush(subject.now);
  }

  @Test
  void sendsTheTruncationPointAsBase() {
    Subject subject = Subject.leader();
    propose(subject, 2);
    subject.sync();
    subject.receive(B, subject.accepted(2, 2));
    subject.participant.stored(2);
    subject.participant.truncate(2);
    subject.receive(C, gap(subject, 0));
    subject.participant.flush(subject.now);
    assertThat(subject.take(C, Message.Base.class))
        .extracting(Message.Base::slot)
        .containsExactly(2L);
  }

  @Test
  void ignoresAcknowledgementsForOtherBallots() {
    Subject subject = Subject.leader();
    propose(subject, 1);
    subject.sync();
    subject.receive(B, new Message.Accepted(new Ballot(0, ME), 2, 3, false, 0, 0, 1));
    assertThat(subject.chosen).hasSize(1);
    subject.receive(B, subject.accepted(2, 0));
    assertThat(subject.chosen).hasSize(2);
  }

  /// A member campaigned unsuccessfully while it was unreachable and has promised its own higher
  /// ballot.
  @Test
  void campaignsWithHigherBallotWithoutResigning() {
    Subject subject = Subject.leader();
    subject.isSupportedBy(B, 1);
    assertThat(subject.holdsLease()).isTrue();
    Ballot before = subject.ballot();
    subject.take(B, Message.class);
    subject.receive(C, new Message.Reject(before, new Ballot(9, C), false));
    subject.sync();
    assertThat(subject.take(B, Message.Resign.class)).isEmpty();
    assertThat(subject.take(B, Message.Prepare.class))
        .extracting(Message.Prepare::ballot)
        .containsExactly(new Ballot(10, ME));
    assertThat(subject.holdsLease()).isFalse();
  }

  @Test
  void resignsOnHigherBallotWithoutLease() {
    Subject subject = Subject.leader();
    assertThat(subject.holdsLease()).isFalse();
    subject.take(B, Message.class);
    subject.receive(C, new Message.Reject(subject.ballot(), new Ballot(9, C), false));
    subject.sync();
    assertThat(subject.take(B, Message.Resign.class)).hasSize(1);
    assertThat(subject.take(B, Message.Prepare.class)).isEmpty();
  }

  @Test
  void ignoresTheHigherBallotOfANonMemberWithoutLease() {
    Subject subject = Subject.leader();
    subject.receive(D, new Message.Reject(subject.ballot(), new Ballot(9, D), false));
    assertThat(subject.participant.leads()).isTrue();
  }

  @Test
  void countsItselfWhenItsEntryIsDurable() {
    Subject subject = Subject.leader();
    propose(subject, 1);
    subject.receive(B, subject.accepted(2, 0));
    assertThat(subject.chosen).hasSize(1);
    subject.sync();
    assertThat(subject.chosen).hasSize(2);
  }

  @Test
  void choosesWithQuorumOfFollowersAlone() {
    Subject subject = Subject.leader();
    propose(subject, 1);
    subject.receive(B, subject.accepted(2, 0));
    subject.receive(C, subject.accepted(2, 0));
    assertThat(subject.chosen).hasSize(2);
  }

  @Test
  void resendsOnceForRepeatedGapReports() {
    Subject subject = Subject.leader();
    subject.receive(B, subject.accepted(1, 0));
    propose(subject, 1);
    propose(subject, 1);
    propose(subject, 1);
    subject.sent.clear();
    for (int i = 0; i < 3; i++) {
      subject.receive(B, gap(subject, 1));
    }
    List<Message.Accept> again = subject.take(B, Message.Accept.class);
    assertThat(again).hasSize(1);
    assertThat(again.getFirst().first()).isEqualTo(2);
    assertThat(again.getFirst().values()).hasSize(3);
  }

  @Test
  void resendsAcknowledgedSlotsAfterMemberRestart() {
    Subject subject = Subject.leader();
    propose(subject, 2);
    subject.sync();
    subject.receive(C, subject.accepted(3, 0));
    subject.sent.clear();
    subject.receive(C, gap(subject, 1));
    assertThat(subject.take(C, Message.Accept.class)).anyMatch(each -> each.first() == 2);
  }

  /// Otherwise the other members could never truncate the log of an idle group.
  @Test
  void announcesStoredSlotWithoutNewProposals() {
    Subject subject = Subject.leader();
    subject.receive(B, subject.accepted(1, 1));
    subject.receive(C, subject.accepted(1, 0));
    subject.participant.stored(1, subject.now);
    subject.sent.clear();
    subject.receive(C, subject.accepted(1, 1));
    assertThat(subject.take(B, Message.Accept.class))
        .singleElement()
        .satisfies(accept -> assertThat(accept.stored()).isEqualTo(1));
    subject.receive(C, subject.accepted(1, 1));
    assertThat(subject.take(B, Message.Accept.class)).isEmpty();
  }

  @Test
  void doesNotResendEntriesThatMayStillArrive() {
    Subject subject = Subject.leader();
    subject.receive(B, subject.accepted(1, 0));
    propose(subject, 1);
    subject.take(B, Message.Accept.class);
    subject.advance(Options.DEFAULT.retransmit());
    subject.tick();
    assertThat(subject.take(B, Message.Accept.class))
        .isNotEmpty()
        .allMatch(each -> each.first() == 3 && each.values().isEmpty() && each.needsResponse());
  }

  @Test
  void resendsEntriesAsOftenAsTheyAreLost() {
    Subject subject = Subject.leader();
    subject.receive(B, subject.accepted(1, 0));
    propose(subject, 1);
    for (int i = 0; i < 3; i++) {
      subject.advance(Options.DEFAULT.retransmit());
      subject.tick();
      subject.sent.clear();
      subject.receive(B, gap(subject, 1));
      assertThat(subject.take(B, Message.Accept.class))
          .anyMatch(each -> each.first() == 2 && each.values().size() == 1);
    }
  }

  @Test
  void limitsMessagesInFlightPerMember() {
    Subject subject = Subject.leader();
    subject.receive(B, subject.accepted(1, 0));
    subject.sent.clear();
    for (int i = 0; i < 10; i++) {
      propose(subject, 1);
    }
    assertThat(subject.take(B, Message.Accept.class)).hasSize(Options.DEFAULT.window());
    subject.receive(B, subject.accepted(2, 0));
    List<Message.Accept> remaining = subject.take(B, Message.Accept.class);
    assertThat(remaining).hasSize(1);
    assertThat(remaining.getFirst().values()).as("all queued values").hasSize(7);
  }

  /// Fills the open-bytes limit by proposing two commands of half that size.
  private static void fill(Subject subject) {
    int half = Math.toIntExact(Options.DEFAULT.openBytes() / 2);
    for (int i = 0; i < 2; i++) {
      assertThat(subject.participant.isBacklogged()).isFalse();
      assertThat(subject.participant.propose(new byte[half], subject.now)).isPositive();
    }
  }

  @Test
  void isBackloggedAtOpenBytesLimit() {
    Subject subject = Subject.leader();
    fill(subject);
    assertThat(subject.participant.isBacklogged()).isTrue();
    assertThat(subject.participant.mayPropose()).as("it still leads").isTrue();
    assertThat(subject.participant.propose(new byte[1], subject.now))
        .as("a request in progress can still propose")
        .isPositive();
  }

  @Test
  void backlogClearsWhenEntriesAreChosen() {
    Subject subject = Subject.leader();
    fill(subject);
    subject.sync();
    subject.receive(B, subject.accepted(2, 0));
    assertThat(subject.participant.isBacklogged()).as("only slot 3 is open").isFalse();
    assertThat(subject.participant.propose(new byte[1], subject.now)).isEqualTo(4);
    subject.sync();
    subject.receive(B, subject.accepted(4, 0));
    fill(subject);
  }

  @Test
  void backlogClearsWhenOversizedEntryIsChosen() {
    Subject subject = Subject.leader();
    byte[] huge = new byte[Math.toIntExact(2 * Options.DEFAULT.openBytes())];
    assertThat(subject.participant.propose(huge, subject.now)).isEqualTo(2);
    assertThat(subject.participant.isBacklogged()).isTrue();
    subject.sync();
    subject.receive(C, subject.accepted(2, 0));
    assertThat(subject.participant.isBacklogged()).isFalse();
    assertThat(subject.participant.propose(huge, subject.now)).isEqualTo(3);
  }

  @Test
  void laggingMemberCausesNoBacklog() {
    Subject subject = Subject.leader();
    subject.receive(C, subject.accepted(1, 0));
    for (int i = 0; i < 3; i++) {
      fill(subject);
      subject.sync();
      subject.receive(B, subject.accepted(subject.participant.last(), 0));
    }
    assertThat(subject.participant.lag(C)).isEqualTo(6);
    assertThat(subject.participant.isBacklogged()).isFalse();
  }

  /// The leader's own entries from a lower ballot are re-proposed and must be counted only once.
  @Test
  void reproposedEntriesCountAsOpenUntilChosen() {
    byte[] half = new byte[Math.toIntExact(Options.DEFAULT.openBytes() / 2)];
    Ballot old = new Ballot(0, C);
    Entry first = new Entry(1, old, new Value.Command(half));
    Entry second = new Entry(2, old, new Value.Command(half));
    Subject subject = new Subject(Subject.recovered(old, 0, first, second), false);
    subject.participant.campaign(subject.now);
    subject.sync();
    subject.receive(B, subject.promise(1, 0, first, second));
    assertThat(subject.participant.last()).as("the barrier is proposed").isEqualTo(3);
    assertThat(subject.participant.isBacklogged()).isTrue();
    subject.sync();
    subject.receive(B, subject.accepted(1, 0));
    assertThat(subject.participant.isBacklogged()).isFalse();
    assertThat(subject.participant.propose(half, subject.now)).isEqualTo(4);
    assertThat(subject.participant.isBacklogged()).isTrue();
    subject.sync();
    subject.receive(B, subject.accepted(4, 0));
    fill(subject);
  }

  @Test
  void entriesFromEarlierLeadershipStopCountingOnceChosen() {
    Subject subject = Subject.leader();
    fill(subject);
    subject.participant.resign(subject.now);
    assertThat(subject.participant.isBacklogged())
        .as("a former leader is not backlogged")
        .isFalse();
    Ballot theirs = new Ballot(subject.ballot().round() + 1, B);
    List<Value> instead = List.of(new Value.Noop(), new Value.Noop());
    subject.receive(B, new Message.Accept(theirs, 2, instead, 3, 0, 0, true));
    subject.sync();
    assertThat(subject.chosen).hasSize(3);
    subject.receive(B, new Message.Resign(theirs, ME));
    subject.sync();
    subject.receive(B, subject.promise(4, 3));
    subject.sync();
    subject.receive(B, subject.accepted(4, 0));
    fill(subject);
  }

  @Test
  void isIdleWhenAllMembersAreUpToDate() {
    Subject subject = Subject.leader();
    subject.isSupportedBy(B, 1);
    subject.isSupportedBy(C, 1);
    for (long node : List.of(B, C)) {
      subject.receive(node, new Message.Accepted(subject.ballot(), 1, 2, false, 1, 0, 1));
    }
    assertThat(subject.participant.isBusy(subject.now)).isFalse();
  }

  @Test
  void resendsChosenSlotUntilAcknowledged() {
    Subject subject = Subject.leader();
    subject.isSupportedBy(B, 1);
    subject.receive(B, subject.accepted(1, 0));
    subject.sent.clear();
    assertThat(subject.participant.isBusy(subject.now)).isTrue();
    subject.advance(Options.DEFAULT.retransmit());
    subject.tick();
    assertThat(subject.take(B, Message.Accept.class)).anyMatch(each -> each.chosen() == 1);
  }

  @Test
  void resignsWhenNothingIsChosenForTooLong() {
    Subject subject = Subject.leader();
    propose(subject, 1);
    subject.advance(Options.DEFAULT.stall());
    subject.tick();
    assertThat(subject.participant.leads()).isFalse();
    assertThat(subject.events).contains("paxos.stalled-leader-resigned");
  }

  /// Delivers heartbeats from B and C that report whether their disks are full.
  private static void reportDisks(Subject subject, boolean isFullAtB, boolean isFullAtC) {
    reportDisks(subject, B, new PeerDisks.State(isFullAtB, false));
    reportDisks(subject, C, new PeerDisks.State(isFullAtC, false));
  }

  private static void reportDisks(Subject subject, long node, PeerDisks.State disks) {
    subject.supports(node);
    subject.support.disks().onReport(node, disks);
  }

  private static void makeUnableForOneLease(Subject subject) {
    subject.participant.updateDiskState(false, false, subject.now);
    subject.advance(Options.DEFAULT.lease().plusMillis(1));
  }

  @Test
  void resignsOnFullDiskIfOthersCanLead() {
    Subject subject = Subject.leader();
    makeUnableForOneLease(subject);
    reportDisks(subject, false, false);
    assertThat(subject.participant.leads()).isTrue();
    subject.participant.updateDiskState(false, false, subject.now);
    assertThat(subject.participant.leads()).isFalse();
    assertThat(subject.events).contains("paxos.unable-leader-resigned");
  }

  @Test
  void repeatsResignUntilAnotherCampaigns() {
    Subject subject = Subject.leader();
    makeUnableForOneLease(subject);
    reportDisks(subject, false, false);
    subject.participant.updateDiskState(false, false, subject.now);
    List<Message.Resign> lost = subject.take(B, Message.Resign.class);

    subject.advance(Options.DEFAULT.lease());
    subject.tick();

    assertThat(subject.take(B, Message.Resign.class)).hasSize(1).isEqualTo(lost);
  }

  @Test
  void waitsForPeerDiskReportsBeforeResigning() {
    Subject subject = Subject.leader();
    reportDisks(subject, false, false);
    subject.participant.updateDiskState(false, false, subject.now);
    assertThat(subject.participant.leads()).isTrue();
    subject.participant.updateDiskState(true, true, subject.now);
    subject.advance(Options.DEFAULT.lease().plusMillis(1));
    reportDisks(subject, false, false);
    subject.participant.updateDiskState(false, false, subject.now);
    assertThat(subject.participant.leads()).as("the wait restarts").isTrue();
  }

  @Test
  void staysOnFullDiskIfNoOtherMemberCanLead() {
    for (boolean isFullAtC : new boolean[] {true, false}) {
      Subject subject = Subject.leader();
      makeUnableForOneLease(subject);
      reportDisks(subject, true, isFullAtC);
      subject.participant.updateDiskState(false, false, subject.now);
      assertThat(subject.participant.leads()).as("C cannot elect a leader alone").isTrue();
      assertThat(subject.participant.isBlocked(subject.now)).isTrue();
    }
    Subject isolated = Subject.leader();
    makeUnableForOneLease(isolated);
    isolated.participant.updateDiskState(false, false, isolated.now);
    assertThat(isolated.participant.leads()).as("no other member is reachable").isTrue();
  }

  @Test
  void stalledLeaderStaysWhileDisksAreFull() {
    Subject subject = Subject.leader();
    propose(subject, 1);
    subject.advance(Options.DEFAULT.stall());
    reportDisks(subject, true, true);
    assertThat(subject.participant.isBlocked(subject.now)).isTrue();
    subject.tick();
    assertThat(subject.participant.leads()).isTrue();
    reportDisks(subject, true, false);
    assertThat(subject.participant.isBlocked(subject.now)).as("C is enough").isFalse();
    subject.tick();
    assertThat(subject.participant.leads()).isFalse();
  }

  @Test
  void oneFullDiskAndOneSilentMemberBlockAsTwoFullDisksDo() {
    Subject subject = Subject.leader();
    propose(subject, 1);
    subject.advance(Options.DEFAULT.stall());
    reportDisks(subject, B, new PeerDisks.State(true, false));
    assertThat(subject.participant.isBlocked(subject.now)).isTrue();
    subject.tick();
    assertThat(subject.participant.leads()).isTrue();
  }

  @Test
  void doesNotYieldToStalledStoreButCountsItsLog() {
    Subject subject = Subject.leader();
    makeUnableForOneLease(subject);
    reportDisks(subject, B, new PeerDisks.State(false, true));
    reportDisks(subject, C, new PeerDisks.State(false, true));
    subject.participant.updateDiskState(false, false, subject.now);
    assertThat(subject.participant.leads()).isTrue();
    assertThat(subject.participant.isBlocked(subject.now)).isFalse();
    reportDisks(subject, C, PeerDisks.State.HEALTHY);
    subject.participant.updateDiskState(false, false, subject.now);
    assertThat(subject.participant.leads()).isFalse();
  }

  @Test
  void ignoresFullDiskOfUnreachableNode() {
    Subject subject = Subject.leader();
    reportDisks(subject, true, true);
    subject.advance(Options.DEFAULT.lease().plusMillis(1));
    assertThat(subject.participant.isBlocked(subject.now)).isFalse();
  }

  @Test
  void transfersLeadershipOnceSuccessorHasCaughtUp() {
    Subject subject = Subject.leader();
    Ballot ballot = subject.ballot();
    propose(subject, 1);
    assertThat(subject.participant.transfer(B, subject.now)).isTrue();
    assertThat(subject.participant.mayPropose())
        .as("proposals are rejected rather than failed")
        .isFalse();
    assertThat(subject.participant.leads()).isTrue();
    subject.sync();
    subject.receive(B, subject.accepted(2, 0));
    assertThat(subject.chosen).as("the proposed entries are chosen").hasSize(2);
    assertThat(subject.participant.leads()).isFalse();
    assertThat(subject.take(B, Message.Resign.class))
        .containsExactly(new Message.Resign(ballot, B));
  }

  @Test
  void abandonsSlowLeadershipTransfer() {
    Subject subject = Subject.leader();
    propose(subject, 1);
    subject.participant.transfer(B, subject.now);
    subject.advance(Options.DEFAULT.lease());
    subject.participant.flush(subject.now);
    assertThat(subject.participant.leads()).isTrue();
    assertThat(subject.participant.mayPropose()).isTrue();
  }

  /// Simulates a suspended machine: its clock jumps forward, and then delayed messages arrive.
  @Test
  void resumedLeaderHasNoLeaseUntilSupportIsRenewed() {
    Subject subject = Subject.leader();
    subject.isSupportedBy(B, 1);
    assertThat(subject.holdsLease()).isTrue();
    long sentAt = subject.support.heartbeat(subject.now).sent();
    subject.advance(Options.DEFAULT.lease());
    assertThat(subject.holdsLease()).as("suspended for one lease duration").isFalse();
    subject.advance(Duration.ofHours(1));
    subject.support.received(B, new Support.Supported(sentAt, 1), subject.now);
    assertThat(subject.holdsLease()).as("a stale response does not count").isFalse();
    subject.isSupportedBy(B, 2);
    assertThat(subject.holdsLease())
        .as("B may have accepted another ballot in the meantime")
        .isFalse();
    subject.receive(B, new Message.Accepted(subject.ballot(), 1, 2, false, 0, 0, 2));
    assertThat(subject.holdsLease()).as("B accepted the ballot in the new epoch").isTrue();
  }

  @Test
  void successorCampaignsWithoutWaitingForSupportToLapse() {
    Ballot old = new Ballot(4, B);
    Subject subject = new Subject(Subject.recovered(old, 0), false);
    subject.supports(B);
    subject.receive(B, new Message.Accept(old, 1, List.of(), 0, 0, 0, true));
    subject.receive(B, new Message.Resign(old, ME));
    subject.sync();
    assertThat(subject.take(C, Message.Prepare.class))
        .containsExactly(new Message.Prepare(new Ballot(5, ME), 1, old));
  }

  @Test
  void rejectsRemovingItselfOrChangingTwoMembers() {
    Subject subject = Subject.leader();
    Member log = new Member(D, Member.Kind.LOG);
    for (long node : new long[] {D, 9}) {
      subject.participant.join(node, subject.now);
      subject.receive(node, subject.accepted(0, 0));
    }
    for (Configuration next :
        List.of(
            THREE.without(ME),
            new Configuration(1, THREE.members()),
            new Configuration(2, THREE.without(C).members()),
            new Configuration(1, List.of(new Member(ME, Member.Kind.STORAGE))),
            new Configuration(
                1, THREE.replacing(C, log).with(new Member(9, Member.Kind.LOG)).members()),
            new Configuration(
                1,
                List.of(
                    new Member(ME, Member.Kind.STORAGE), log, new Member(9, Member.Kind.LOG))))) {
      assertThat(subject.participant.reconfigure(next, subject.now)).as("%s", next).isZero();
    }
    assertThat(subject.participant.reconfigure(THREE.replacing(C, log), subject.now)).isPositive();
  }

  /// The node was about to join, but the member that it would have replaced came back.
  @Test
  void discardsProgressOfRemovedJoiner() {
    Subject subject = Subject.leader();
    subject.participant.join(D, subject.now);
    subject.receive(D, subject.accepted(1, 1));
    assertThat(subject.participant.lag(D)).isZero();
    subject.participant.removeJoiner(D);
    subject.receive(D, subject.accepted(1, 1));
    assertThat(subject.participant.lag(D)).isNegative();
    subject.participant.removeJoiner(B);
    assertThat(subject.participant.lag(B)).as("B is still a member").isZero();
    subject.sent.clear();
    assertThat(subject.participant.reconfigure(THREE.with(D_LOG), subject.now)).isZero();
    assertThat(subject.take(D, Message.Accept.class)).as("the request is sent again").hasSize(1);
  }
}

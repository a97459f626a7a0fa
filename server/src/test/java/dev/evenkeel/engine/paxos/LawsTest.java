package dev.evenkeel.engine.paxos;

import static dev.evenkeel.engine.paxos.Subject.B;
import static dev.evenkeel.engine.paxos.Subject.C;
import static dev.evenkeel.engine.paxos.Subject.D;
import static dev.evenkeel.engine.paxos.Subject.ME;
import static dev.evenkeel.engine.paxos.Subject.THREE;
import static dev.evenkeel.engine.paxos.Subject.command;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the protocol's safety rules R1 to R8 individually.
class LawsTest {
  private static final Ballot OF_B = new Ballot(5, B);
  private static final Ballot OF_C = new Ballot(6, C);
  private static final Duration LEASE = Options.DEFAULT.lease();

  private static Message.Accept accept(Ballot ballot, long first, Value... values) {
    return new Message.Accept(ballot, first, List.of(values), 0, 0, 0, true);
  }

  private static Subject followerOfB() {
    Subject subject = new Subject(Subject.recovered(Ballot.NONE, 0), false);
    subject.sync();
    subject.supports(B);
    subject.receive(B, accept(OF_B, 1, command("a")));
    subject.sync();
    assertThat(subject.take(B, Message.Accepted.class)).isNotEmpty();
    return subject;
  }

  // R1

  @Test
  void supportForLeaderBlocksOtherPrepare() {
    Subject subject = followerOfB();
    subject.receive(C, new Message.Prepare(OF_C, 1, null));
    assertThat(subject.take(C, Message.Reject.class))
        .containsExactly(new Message.Reject(OF_C, OF_B, true));
    subject.advance(LEASE.plusMillis(1));
    subject.receive(C, new Message.Prepare(OF_C, 1, null));
    subject.sync();
    assertThat(subject.take(C, Message.Promise.class)).hasSize(1);
  }

  @Test
  void supportForLeaderBlocksOtherAccept() {
    Subject subject = followerOfB();
    subject.receive(C, accept(OF_C, 1, command("c")));
    assertThat(subject.take(C, Message.Reject.class)).hasSize(1);
    assertThat(subject.ballot()).isEqualTo(OF_B);
  }

  @Test
  void supportBlocksCampaignEvenIfLeaderSentNoAccept() {
    Subject subject = new Subject(Subject.recovered(new Ballot(1, ME), 0), false);
    subject.supports(B);
    subject.receive(B, new Message.Prepare(OF_B, 1, null));
    subject.sync();
    for (int i = 0; i < 15; i++) {
      subject.advance(Duration.ofMillis(100));
      subject.tick();
      assertThat(subject.ballot()).isEqualTo(OF_B);
    }
    subject.advance(LEASE);
    for (int i = 0; i < 20; i++) {
      subject.advance(Duration.ofMillis(100));
      subject.tick();
    }
    assertThat(subject.ballot().node()).isEqualTo(ME);
  }

  @Test
  void waitsOutSupportFromPreviousIncarnation() {
    Subject subject = new Subject(Subject.recovered(OF_B, 0), true);
    subject.receive(C, new Message.Prepare(OF_C, 1, null));
    assertThat(subject.take(C, Message.Reject.class)).hasSize(1);
    subject.advance(LEASE);
    subject.receive(C, new Message.Prepare(OF_C, 1, null));
    assertThat(subject.take(C, Message.Reject.class)).as("the clock may be fast now").hasSize(1);
    subject.advance(LEASE.dividedBy(8));
    subject.receive(C, new Message.Prepare(OF_C, 1, null));
    subject.sync();
    assertThat(subject.take(C, Message.Promise.class)).hasSize(1);
  }

  /// The replica is removed and re-added without a node restart. The leader may still count it
  /// under the epoch that the previous replica reported.
  @Test
  void replicaReaddedWithoutRestartStaysBound() {
    Subject readded = followerOfB().recreate(Subject.recovered(OF_B, 0));
    readded.receive(C, new Message.Prepare(OF_C, 1, null));
    assertThat(readded.take(C, Message.Reject.class))
        .containsExactly(new Message.Reject(OF_C, OF_B, true));
    readded.advance(LEASE.plusMillis(1));
    readded.receive(C, new Message.Prepare(OF_C, 1, null));
    readded.sync();
    assertThat(readded.take(C, Message.Promise.class)).hasSize(1);
  }

  @Test
  void leaderRejectsPrepareWhileItsLeaseHolds() {
    Subject subject = Subject.leader();
    subject.isSupportedBy(B, 1);
    assertThat(subject.holdsLease()).isTrue();
    subject.receive(C, new Message.Prepare(OF_C, 2, null));
    assertThat(subject.take(C, Message.Reject.class)).hasSize(1);
    assertThat(subject.participant.leads()).isTrue();
    subject.advance(LEASE);
    subject.receive(C, new Message.Prepare(OF_C, 2, null));
    subject.sync();
    assertThat(subject.take(C, Message.Promise.class)).hasSize(1);
    assertThat(subject.participant.leads()).isFalse();
  }

  // R2

  @Test
  void leaderHasNoLeaseUntilBarrierIsChosen() {
    Subject subject = Subject.candidate();
    Entry first = new Entry(1, new Ballot(0, C), command("x"));
    Entry second = new Entry(2, new Ballot(0, C), command("y"));
    subject.receive(B, subject.promise(1, 0, first, second));
    subject.isSupportedBy(B, 1);
    subject.sync();
    assertThat(subject.participant.lease()).isNull();
    subject.receive(B, subject.accepted(2, 0));
    assertThat(subject.chosen).hasSize(2);
    assertThat(subject.participant.lease()).isNull();
    subject.receive(B, subject.accepted(3, 0));
    assertThat(subject.holdsLease()).isTrue();
    Lease lease = subject.participant.lease();
    assertThat(lease).isNotNull();
    assertThat(lease == null ? 0 : lease.readySlot()).isEqualTo(3);
  }

  // R3

  @Test
  void leaseIsReevaluatedOnConfigurationChange() {
    Subject subject = Subject.leader();
    subject.isSupportedBy(C, 1);
    subject.receive(C, new Message.Accepted(subject.ballot(), 1, 2, false, 1, 0, 1));
    Lease before = subject.participant.lease();
    assertThat(before != null && before.holds(subject.now)).isTrue();
    subject.participant.join(D, subject.now);
    subject.receive(D, subject.accepted(1, 0));
    Configuration next = THREE.replacing(C, new Member(D, Member.Kind.LOG));
    assertThat(subject.participant.reconfigure(next, subject.now)).isEqualTo(2);
    subject.sync();
    subject.receive(B, subject.accepted(2, 0));
    assertThat(subject.participant.configuration()).isEqualTo(next);
    assertThat(subject.holdsLease()).as("C no longer counts, and B gives no support").isFalse();
    assertThat(before != null && before.holds(subject.now))
        .as("an earlier reference to the lease is also invalid")
        .isFalse();
  }

  @Test
  void leaseEndsWithLeadership() {
    Subject subject = Subject.leader();
    subject.isSupportedBy(B, 1);
    Lease lease = subject.participant.lease();
    subject.participant.resign(subject.now);
    assertThat(subject.participant.lease()).isNull();
    assertThat(lease != null && lease.holds(subject.now)).isFalse();
  }

  @Test
  void leaseCountsOnlyEpochInWhichBallotWasAdopted() {
    Subject subject = Subject.leader();
    subject.isSupportedBy(B, 2);
    assertThat(subject.holdsLease()).isFalse();
    subject.participant.supportChanged(B, subject.now);
    assertThat(subject.take(B, Message.Accept.class)).anyMatch(Message.Accept::needsResponse);
    subject.receive(B, new Message.Accepted(subject.ballot(), 1, 2, false, 1, 0, 2));
    assertThat(subject.holdsLease()).isTrue();
  }

  // R4

  @Test
  void truncatedIsNotEmpty() {
    Subject subject = Subject.candidate();
    Ballot ballot = subject.ballot();
    subject.receive(B, new Message.Promise(ballot, 1, 4, 4, List.of(), true, 1));
    assertThat(subject.participant.leads()).isFalse();
    assertThat(subject.take(B, Message.Resign.class))
        .containsExactly(new Message.Resign(ballot, B));
  }

  // R5: the host supplies node identities. LostDiskTest (simulation), NodeFileTest and
  // FirstStartTest verify that a node that lost its data gets a new identity and cannot vote as its
  // former self.

  // R6

  @Test
  void nonMembersDoNotCountTowardQuorum() {
    Subject subject = Subject.candidate();
    subject.receive(D, subject.promise(1, 0));
    assertThat(subject.participant.leads()).isFalse();
    subject.receive(B, subject.promise(1, 0));
    subject.sync();
    subject.participant.join(D, subject.now);
    subject.receive(D, subject.accepted(1, 0));
    assertThat(subject.chosen).isEmpty();
    subject.receive(B, subject.accepted(1, 0));
    assertThat(subject.chosen).hasSize(1);
  }

  @Test
  void nothingIsProposedPastAConfigurationThatIsNotChosen() {
    Subject subject = Subject.leader();
    Configuration next = THREE.without(C);
    assertThat(subject.participant.reconfigure(next, subject.now)).isEqualTo(2);
    assertThat(subject.participant.propose(new byte[1], subject.now)).isZero();
    assertThat(subject.participant.reconfigure(THREE.without(B), subject.now)).isZero();
    subject.sync();
    subject.receive(C, new Message.Accepted(subject.ballot(), 2, 3, false, 0, 0, 1));
    assertThat(subject.participant.configuration()).isEqualTo(next);
    assertThat(subject.participant.propose(new byte[1], subject.now)).isEqualTo(3);
    subject.sync();
    subject.receive(C, new Message.Accepted(subject.ballot(), 3, 4, false, 0, 0, 1));
    assertThat(subject.chosen).as("C is no longer a member").hasSize(2);
    subject.receive(B, subject.accepted(3, 0));
    assertThat(subject.chosen).hasSize(3);
  }

  @Test
  void nothingIsReproposedPastUnchosenConfiguration() {
    Subject subject = Subject.candidate();
    Ballot old = new Ballot(0, C);
    Entry change = new Entry(1, old, new Value.Reconfigure(THREE.without(C)));
    Entry later = new Entry(2, old, command("x"));
    subject.receive(B, subject.promise(1, 0, change, later));
    assertThat(subject.participant.leads()).isTrue();
    assertThat(subject.participant.last()).isEqualTo(1);
    subject.sync();
    subject.receive(B, subject.accepted(1, 0));
    assertThat(subject.participant.last()).as("the last slot includes the barrier").isEqualTo(3);
  }

  /// The leader's own log has a later entry from a lower ballot, which may have to be replaced by
  /// another value.
  @Test
  void entriesAreNotSentUntilReproposed() {
    Ballot old = new Ballot(0, C);
    Entry change = new Entry(1, old, new Value.Reconfigure(THREE.without(C)));
    Entry later = new Entry(2, old, command("x"));
    Subject subject = new Subject(Subject.recovered(old, 0, change, later), false);
    subject.participant.campaign(subject.now);
    subject.sync();
    Entry higher = new Entry(2, new Ballot(0, D), command("y"));
    subject.receive(B, subject.promise(1, 0, change, higher));
    assertThat(subject.participant.leads()).isTrue();
    subject.receive(B, subject.accepted(0, 0));
    subject.sync();
    assertThat(values(subject))
        .as("values up to the configuration change")
        .containsExactly(change.value());
    subject.receive(B, subject.accepted(1, 0));
    assertThat(values(subject)).contains(higher.value()).doesNotContain(later.value());
  }

  private static List<Value> values(Subject subject) {
    return subject.take(B, Message.Accept.class).stream()
        .flatMap(accept -> accept.values().stream())
        .toList();
  }

  @Test
  void candidateNeedsQuorumOfEveryPossibleConfiguration() {
    Subject subject = Subject.candidate();
    Configuration next = THREE.replacing(C, new Member(D, Member.Kind.LOG));
    Configuration wider = next.with(new Member(5, Member.Kind.LOG));
    Entry change = new Entry(1, new Ballot(0, C), new Value.Reconfigure(wider));
    subject.advance(Duration.ofMillis(1));
    subject.receive(B, subject.promise(1, 0, change));
    assertThat(subject.participant.leads()).isFalse();
    assertThat(subject.take(D, Message.Prepare.class)).isNotEmpty();
    subject.receive(D, subject.promise(1, 0));
    assertThat(subject.participant.leads()).isTrue();
  }

  // R7

  @Test
  void configurationWaitsForEarlierSlotsToBeChosen() {
    Subject subject = Subject.leader();
    assertThat(subject.participant.propose(new byte[1], subject.now)).isEqualTo(2);
    assertThat(subject.participant.reconfigure(THREE.without(C), subject.now)).isEqualTo(3);
    assertThat(subject.participant.propose(new byte[1], subject.now)).isZero();
    subject.sync();
    assertThat(subject.participant.last()).isEqualTo(2);
    subject.receive(B, subject.accepted(2, 0));
    assertThat(subject.participant.last()).isEqualTo(3);
  }

  // R8

  @Test
  void joinerMustHavePromisedTheBallot() {
    Subject subject = Subject.leader();
    Configuration next = THREE.replacing(C, new Member(D, Member.Kind.LOG));
    assertThat(subject.participant.reconfigure(next, subject.now)).isZero();
    assertThat(subject.take(D, Message.Accept.class)).anyMatch(Message.Accept::needsResponse);
    subject.receive(D, subject.accepted(0, 0));
    assertThat(subject.participant.reconfigure(next, subject.now)).isEqualTo(2);
  }

  /// A joiner's log starts at the slot where it joined, so without a durable store it would have
  /// none of the earlier state.
  @Test
  void rejectsStorageJoinerWithoutDurableState() {
    Subject subject = Subject.leader();
    subject.participant.join(D, subject.now);
    subject.receive(D, subject.accepted(1, 0));
    Configuration next = THREE.with(new Member(D, Member.Kind.STORAGE));
    assertThat(subject.participant.reconfigure(next, subject.now)).isZero();
    subject.receive(D, subject.accepted(1, 1));
    assertThat(subject.participant.reconfigure(next, subject.now)).isEqualTo(2);
  }

  @Test
  void rejectsStorageJoinerBehindLogReplicaTruncation() {
    Subject subject = Subject.leader();
    subject.participant.propose(new byte[1], subject.now);
    subject.sync();
    subject.receive(B, subject.accepted(2, 2));
    subject.receive(C, subject.accepted(2, 2));
    subject.participant.stored(2);
    assertThat(subject.participant.storedEverywhere()).isEqualTo(2);
    subject.participant.join(D, subject.now);
    subject.receive(D, subject.accepted(2, 1));
    Configuration next = THREE.with(new Member(D, Member.Kind.STORAGE));
    assertThat(subject.participant.reconfigure(next, subject.now)).isZero();
    subject.receive(D, subject.accepted(2, 2));
    assertThat(subject.participant.reconfigure(next, subject.now)).isEqualTo(3);
  }
}

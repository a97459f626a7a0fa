package dev.evenkeel.engine.paxos;

import static dev.evenkeel.engine.paxos.Subject.B;
import static dev.evenkeel.engine.paxos.Subject.C;
import static dev.evenkeel.engine.paxos.Subject.ME;
import static dev.evenkeel.engine.paxos.Subject.THREE;
import static dev.evenkeel.engine.paxos.Subject.command;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests rule R9: how a split ends a group and starts its two children.
class SplitTest {
  private static final byte[] CHILDREN = {1, 2, 3};
  private static final long END = 2;

  private static Subject leaderWithCaughtUpMembers() {
    Subject subject = Subject.leader();
    subject.isSupportedBy(B, 1);
    subject.isSupportedBy(C, 1);
    subject.receive(C, subject.accepted(1, 1));
    return subject;
  }

  private static Recovered newChild(Ballot first) {
    return new Recovered(first, END, 0, THREE, END, List.of(), END, false, Recovered.Stage.BORN);
  }

  @Test
  void splitsOnlyWhenAllMembersHaveCaughtUp() {
    Subject subject = Subject.leader();
    assertThat(subject.participant.split(CHILDREN, subject.now)).as("C is behind").isZero();
    subject.receive(C, subject.accepted(1, 1));
    assertThat(subject.participant.propose(command("a").bytes(), subject.now)).isEqualTo(END);
    assertThat(subject.participant.split(CHILDREN, subject.now))
        .as("an entry is still open")
        .isZero();
  }

  @Test
  void nothingIsProposedAfterUnchosenSplit() {
    Subject subject = leaderWithCaughtUpMembers();
    assertThat(subject.participant.split(CHILDREN, subject.now)).isEqualTo(END);
    assertThat(subject.participant.propose(command("a").bytes(), subject.now)).isZero();
    assertThat(subject.participant.split(CHILDREN, subject.now)).isZero();
    assertThat(subject.holdsLease()).as("the lease holds until the split is chosen").isTrue();
  }

  @Test
  void leaseEndsBeforeSplitIsAnnounced() {
    Subject subject = leaderWithCaughtUpMembers();
    subject.participant.split(CHILDREN, subject.now);
    subject.sync();
    subject.take(B, Message.Accept.class);
    subject.receive(B, subject.accepted(END, 1));
    assertThat(subject.participant.hasEnded()).isTrue();
    assertThat(subject.holdsLease()).isFalse();
    assertThat(subject.take(B, Message.Accept.class)).anyMatch(accept -> accept.chosen() == END);
    subject.isSupportedBy(B, 2);
    subject.participant.supportChanged(B, subject.now);
    subject.receive(B, new Message.Accepted(subject.ballot(), END, END + 1, false, END, 1, 2));
    assertThat(subject.holdsLease()).as("the lease has ended permanently").isFalse();
    assertThat(subject.participant.propose(command("a").bytes(), subject.now)).isZero();
  }

  @Test
  void onlyLeaderOfSplitsFirstBallotInherits() {
    Subject subject = leaderWithCaughtUpMembers();
    Ballot earlier = new Ballot(0, B);
    assertThat(subject.participant.inherits(new Value.Split(subject.ballot(), CHILDREN))).isTrue();
    assertThat(subject.participant.inherits(new Value.Split(earlier, CHILDREN))).isFalse();
    Subject follower = new Subject(Subject.recovered(new Ballot(1, ME), 0), false);
    assertThat(follower.participant.inherits(new Value.Split(new Ballot(1, ME), CHILDREN)))
        .isFalse();
  }

  @Test
  void childLeadsImmediatelyAndGetsLeaseFromItsOwnQuorum() {
    Subject child = new Subject(newChild(new Ballot(3, ME)), false);
    child.participant.inherit(child.now);
    child.isSupportedBy(B, 1);
    assertThat(child.participant.leads()).isTrue();
    assertThat(child.participant.ballot()).isEqualTo(new Ballot(3, ME));
    child.participant.durable(child.records.size() + 1L, child.now);
    assertThat(child.holdsLease())
        .as("the child does not inherit support from the parent")
        .isFalse();
    child.receive(B, child.accepted(END + 1, END));
    assertThat(child.holdsLease()).isTrue();
    assertThat(child.participant.propose(command("a").bytes(), child.now)).isEqualTo(END + 2);
  }

  @Test
  void childSendsNothingBeforeFirstRecordIsDurable() {
    Subject child = new Subject(newChild(new Ballot(3, B)), false);
    child.receive(B, new Message.Accept(new Ballot(3, B), END + 1, List.of(), END, 0, 0, true));
    child.receive(C, new Message.Prepare(new Ballot(3, B), END + 1, null));
    assertThat(child.sent).isEmpty();
    child.participant.durable(1, child.now);
    assertThat(child.take(B, Message.Accepted.class)).isNotEmpty();
  }

  @Test
  void childIsBoundToTheOwnerOfItsFirstBallot() {
    Subject child = new Subject(newChild(new Ballot(3, B)), false);
    child.supports(B);
    child.participant.durable(1, child.now);
    child.receive(C, new Message.Prepare(new Ballot(9, C), END + 1, null));
    assertThat(child.take(C, Message.Promise.class)).isEmpty();
    child.receive(C, new Message.Prepare(new Ballot(2, C), END + 1, null));
    assertThat(child.take(C, Message.Reject.class)).hasSize(2);
  }

  @Test
  void endedGroupStaysEndedAfterARestart() {
    Recovered ended =
        new Recovered(
            new Ballot(3, ME), END, 0, THREE, END, List.of(), END, false, Recovered.Stage.ENDED);
    assertThat(new Subject(ended, false).participant.hasEnded()).isTrue();
  }
}

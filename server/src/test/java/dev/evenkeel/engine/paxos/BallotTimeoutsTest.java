package dev.evenkeel.engine.paxos;

import static dev.evenkeel.engine.paxos.Subject.B;
import static dev.evenkeel.engine.paxos.Subject.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BallotTimeoutsTest {
  private static final Duration CAMPAIGN = Options.DEFAULT.lease();
  private static final Duration STALL = Options.DEFAULT.stall();
  private static final Duration TICK = Duration.ofMillis(100);

  private final Subject subject = Subject.candidate();

  @Test
  void silenceDoesNotLengthenCampaigns() {
    for (int i = 0; i < 3; i++) {
      assertThat(timeUntilFollower()).isEqualTo(CAMPAIGN);
      campaign();
    }
  }

  @Test
  void eachCampaignWithLatePromisesDoublesTheNextUpToALimit() {
    for (int factor : new int[] {1, 2, 4, 8, 16, 32, 32}) {
      Message.Promise late = subject.promise(1, 0);
      assertThat(timeUntilFollower()).isEqualTo(CAMPAIGN.multipliedBy(factor));
      subject.receive(B, late);
      subject.receive(C, late);
      campaign();
    }
  }

  @Test
  void lateVoteGivesTheNextLeadershipMoreTime() {
    stallWithLateVote();

    assertThat(timeUntilFollower()).isEqualTo(STALL.multipliedBy(2));
  }

  @Test
  void progressRestoresTheNormalTimeouts() {
    stallWithLateVote();
    subject.receive(B, subject.accepted(subject.participant.last(), 0));
    assertThat(subject.participant.propose(new byte[1], subject.now)).isPositive();

    assertThat(timeUntilFollower()).isEqualTo(STALL);
  }

  private void stallWithLateVote() {
    win();
    Message.Accepted late = subject.accepted(1, 0);
    assertThat(timeUntilFollower()).isEqualTo(STALL);
    subject.receive(B, late);
    campaign();
    win();
  }

  private void campaign() {
    subject.participant.campaign(subject.now);
    subject.sync();
  }

  private void win() {
    subject.receive(B, subject.promise(1, 0));
    subject.sync();
  }

  private Duration timeUntilFollower() {
    long start = subject.now;
    while (!(subject.participant.role() instanceof Follower)) {
      subject.advance(TICK);
      subject.tick();
    }
    return Duration.ofNanos(subject.now - start);
  }
}

package dev.evenkeel.engine.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SupportTest {
  private static final long A = 1;
  private static final long B = 2;
  private static final long LEASE = Options.DEFAULT.lease().toNanos();
  private static final long START = -1_000;

  private final Support support = new Support(Options.DEFAULT, 3, false, START);

  private static Support.Heartbeat heartbeat(long incarnation) {
    return new Support.Heartbeat(77, incarnation);
  }

  @Test
  void renewedSupportKeepsItsEpoch() {
    long epoch = support.onHeartbeat(A, heartbeat(1), START).epoch();
    assertThat(support.onHeartbeat(A, heartbeat(1), START + LEASE).epoch()).isEqualTo(epoch);
    assertThat(support.isActive(A, epoch, START + 2 * LEASE)).isTrue();
    assertThat(support.isActive(A, epoch, START + 2 * LEASE + 1)).isFalse();
  }

  @Test
  void lapsedSupportIsNeverRevived() {
    long epoch = support.onHeartbeat(A, heartbeat(1), START).epoch();
    Support.Supported next = support.onHeartbeat(A, heartbeat(1), START + LEASE + 1);
    assertThat(next.epoch()).isGreaterThan(epoch);
    assertThat(support.isActive(A, epoch, START + LEASE + 1)).isFalse();
    assertThat(support.isActive(A, next.epoch(), START + LEASE + 1)).isTrue();
  }

  @Test
  void lapseIsReportedOnceEvenAfterNewEpochStarts() {
    support.onHeartbeat(A, heartbeat(1), START);
    assertThat(support.lapsed(START)).isEmpty();
    support.onHeartbeat(A, heartbeat(1), START + LEASE + 1);
    assertThat(support.lapsed(START + LEASE + 1)).containsExactly(A);
    assertThat(support.lapsed(START + LEASE + 1)).isEmpty();
  }

  @Test
  void nextLapseIsEarliestExpiry() {
    assertThat(support.untilLapse(START)).as("no heartbeat was received").isEqualTo(Long.MAX_VALUE);
    support.onHeartbeat(A, heartbeat(1), START);
    support.onHeartbeat(B, heartbeat(1), START + 10);
    assertThat(support.lapsed(START + 10)).isEmpty();
    assertThat(support.untilLapse(START + 10)).isEqualTo(LEASE - 10 + 1);
    assertThat(support.untilLapse(START + LEASE)).isEqualTo(1);
    assertThat(support.lapsed(START + LEASE)).isEmpty();
    assertThat(support.untilLapse(START + LEASE + 1)).isZero();
    assertThat(support.lapsed(START + LEASE + 1)).containsExactly(A);
    assertThat(support.untilLapse(START + LEASE + 1)).isEqualTo(10);
    support.onHeartbeat(B, heartbeat(1), START + LEASE + 2);
    assertThat(support.untilLapse(START + LEASE + 2)).isEqualTo(LEASE + 1);
  }

  /// Support that ends early is reported as lapsed immediately.
  @Test
  void supportLapsesImmediatelyOnWithdrawalOrPeerRestart() {
    support.onHeartbeat(A, heartbeat(1), START);
    assertThat(support.lapsed(START)).isEmpty();
    support.onHeartbeat(A, heartbeat(2), START + 1);
    assertThat(support.untilLapse(START + 1)).isZero();
    assertThat(support.lapsed(START + 1)).containsExactly(A);
    support.withdraw(A);
    assertThat(support.untilLapse(START + 1)).isZero();
    assertThat(support.lapsed(START + 1)).containsExactly(A);
    assertThat(support.untilLapse(START + 1)).isEqualTo(Long.MAX_VALUE);
  }

  /// A paused process may miss both the start and the end of an epoch.
  @Test
  void lapseIsReportedForEpochStartedSinceLastPoll() {
    assertThat(support.lapsed(START)).isEmpty();
    support.onHeartbeat(A, heartbeat(1), START);
    assertThat(support.lapsed(START + LEASE + 1)).containsExactly(A);
    assertThat(support.lapsed(START + LEASE + 1)).isEmpty();
  }

  @Test
  void peerRestartStartsNewEpoch() {
    long epoch = support.onHeartbeat(A, heartbeat(1), START).epoch();
    assertThat(support.onHeartbeat(A, heartbeat(2), START).epoch()).isGreaterThan(epoch);
    assertThat(support.isActive(A, epoch, START)).isFalse();
  }

  @Test
  void heartbeatFromOlderIncarnationGetsNoSupport() {
    long epoch = support.onHeartbeat(A, heartbeat(2), START).epoch();
    assertThat(support.onHeartbeat(A, heartbeat(1), START).epoch()).isNegative();
    assertThat(support.isActive(A, epoch, START)).isTrue();
  }

  @Test
  void laterIncarnationUsesHigherEpochs() {
    long epoch = 0;
    for (int i = 0; i < 5; i++) {
      epoch = support.onHeartbeat(A, heartbeat(1), START + i * (LEASE + 1)).epoch();
    }
    Support next = new Support(Options.DEFAULT, 4, true, START);
    assertThat(next.epochFor(A)).isGreaterThan(epoch);
    assertThat(next.onHeartbeat(A, heartbeat(1), START).epoch()).isGreaterThan(epoch);
  }

  @Test
  void withdrawnSupportIsInactive() {
    long epoch = support.onHeartbeat(A, heartbeat(1), START).epoch();
    support.withdraw(A);
    assertThat(support.isActive(A, epoch, START)).isFalse();
    assertThat(support.onHeartbeat(A, heartbeat(1), START).epoch()).isGreaterThan(epoch);
  }

  @Test
  void heldSupportIsMeasuredFromHeartbeatSendTime() {
    long sent = support.heartbeat(START + 10).sent();
    support.heartbeat(START + LEASE);
    support.received(A, new Support.Supported(sent, 5), sent);
    assertThat(support.isHeld(A, sent + Options.DEFAULT.heldNanos() - 1)).isTrue();
    assertThat(support.isHeld(A, sent + Options.DEFAULT.heldNanos())).isFalse();
  }

  @Test
  void reorderedResponsesDoNotShortenSupport() {
    support.heartbeat(START + 100);
    assertThat(support.received(A, new Support.Supported(START + 100, 5), START + 100)).isTrue();
    assertThat(support.received(A, new Support.Supported(START + 50, 5), START + 100)).isFalse();
    assertThat(support.received(A, new Support.Supported(START + 100, 4), START + 100)).isFalse();
    assertThat(support.isHeld(A, START + 100 + Options.DEFAULT.heldNanos() - 1)).isTrue();
  }

  /// For a while, responses take longer than a lease. The peer receives every heartbeat, so its
  /// epoch is unchanged, but local leaders have stopped sending to it.
  @Test
  void resumedSupportIsReportedAsChange() {
    long sent = support.heartbeat(START + 10).sent();
    assertThat(support.received(A, new Support.Supported(sent, 5), sent)).isTrue();
    long again = support.heartbeat(sent + LEASE / 2).sent();
    assertThat(support.received(A, new Support.Supported(again, 5), again)).isFalse();
    long late = again + Options.DEFAULT.heldNanos();
    long next = support.heartbeat(late - 1).sent();
    assertThat(support.received(A, new Support.Supported(next, 5), late)).isTrue();
    assertThat(support.received(A, new Support.Supported(next, 5), late)).isFalse();
  }

  @Test
  void ignoresResponsesToPreviousIncarnation() {
    support.heartbeat(START + 100);
    assertThat(support.received(A, new Support.Supported(START - 1, 5), START + 100)).isFalse();
    assertThat(support.received(A, new Support.Supported(START + 101, 5), START + 100)).isFalse();
    assertThat(support.isHeld(A, START + 100)).isFalse();
  }

  /// The local clock has stalled for an unknown time.
  @Test
  void doubtInvalidatesSupportUntilRenewed() {
    long sent = support.heartbeat(START + 10).sent();
    support.received(A, new Support.Supported(sent, 5), sent);
    support.doubt();
    assertThat(support.isHeld(A, sent)).isFalse();
    assertThat(support.isInDoubt()).isTrue();

    long again = support.heartbeat(sent).sent();
    assertThat(support.isInDoubt()).isFalse();
    assertThat(support.received(A, new Support.Supported(sent, 5), sent)).isFalse();
    assertThat(support.isHeld(A, sent)).as("a stale response does not count").isFalse();
    assertThat(support.received(A, new Support.Supported(again, 5), again)).isTrue();
    assertThat(support.isHeld(A, again)).isTrue();
  }

  /// Two threads send heartbeats, and the one that read the clock first sends last.
  @Test
  void doubtIgnoresResponsesToEarlierHeartbeats() {
    long sent = support.heartbeat(START + 100).sent();
    support.heartbeat(START + 50);
    support.doubt();
    support.heartbeat(START + 101);
    assertThat(support.received(A, new Support.Supported(sent, 5), START + 101)).isFalse();
    assertThat(support.isHeld(A, START + 101)).isFalse();
  }

  /// A stalled clock may keep returning the same time.
  @Test
  void repeatedDoubtAtSameTimeInvalidatesSupport() {
    long sent = support.heartbeat(START).sent();
    support.received(A, new Support.Supported(sent, 5), START);
    for (int i = 0; i < 3; i++) {
      support.doubt();
      assertThat(support.isHeld(A, START)).isFalse();
      support.heartbeat(START);
    }
  }

  @Test
  void heartbeatAheadOfLocalClockRaisesDoubt() {
    support.onHeartbeat(A, new Support.Heartbeat(77, 1), START);
    support.onHeartbeat(A, new Support.Heartbeat(77 + LEASE / 20, 1), START);
    assertThat(support.isInDoubt()).as("within the allowed clock drift").isFalse();
    support.onHeartbeat(A, new Support.Heartbeat(77 + LEASE, 1), START);
    assertThat(support.isInDoubt()).isTrue();
  }

  @Test
  void restartedPeersClockRaisesNoDoubt() {
    support.onHeartbeat(A, new Support.Heartbeat(77, 1), START);
    support.onHeartbeat(A, new Support.Heartbeat(77 + LEASE, 2), START);
    assertThat(support.isInDoubt()).isFalse();
  }

  /// For any drift within the bound, support expires for the holder before it does for the grantor.
  @Test
  void supportExpiresForHolderBeforeGrantor() {
    double fast = 1 + Options.DRIFT_PERCENT / 100.0;
    double slow = 1 - Options.DRIFT_PERCENT / 100.0;
    double heldForReal = Options.DEFAULT.heldNanos() / slow;
    double givenForReal = LEASE / fast;
    assertThat(heldForReal).isLessThanOrEqualTo(givenForReal);
    assertThat(heldForReal).isGreaterThan(givenForReal * 0.99);
  }

  /// Covers the worst case: support granted on a slow clock and waited out on a fast one.
  @Test
  void restartWaitOutlastsGrantedSupport() {
    double fast = 1 + Options.DRIFT_PERCENT / 100.0;
    double slow = 1 - Options.DRIFT_PERCENT / 100.0;
    assertThat(Options.DEFAULT.restartWaitNanos() / fast).isGreaterThanOrEqualTo(LEASE / slow);
    Support restarted = new Support(Options.DEFAULT, 4, true, START);
    long waits = Options.DEFAULT.restartWaitNanos();
    assertThat(restarted.mayPromise(START + waits - 1)).isFalse();
    assertThat(restarted.mayPromise(START + waits)).isTrue();
    assertThat(support.mayPromise(START)).as("no support was given earlier").isTrue();
    assertThat(Duration.ofNanos(waits)).isLessThan(Options.DEFAULT.lease().multipliedBy(2));
  }
}

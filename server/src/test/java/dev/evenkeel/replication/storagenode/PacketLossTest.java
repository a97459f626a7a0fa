package dev.evenkeel.replication.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.Network.PacketCounts;
import org.junit.jupiter.api.Test;

class PacketLossTest {
  private static final long SECOND = 1_000_000_000;

  private final PacketLoss loss = new PacketLoss();
  private long[] retransmitted = new long[4];
  private long sent;
  private long now;

  /// @param lost the packets lost per second, for each peer
  private boolean isLossyAfter(int seconds, int sentPerSecond, int... lost) {
    for (int second = 0; second < seconds; second++) {
      now += SECOND;
      sent += sentPerSecond;
      for (int peer = 0; peer < lost.length; peer++) {
        retransmitted[peer] += lost[peer];
        loss.record(peer, new PacketCounts(sent, retransmitted[peer]), now);
      }
    }
    return loss.isLossy(now);
  }

  @Test
  void lossOnAllLinksCountsUntilItHasBeenOverForAWhile() {
    assertThat(isLossyAfter(2, 100, 10, 10)).isTrue();
    assertThat(isLossyAfter(19, 100, 0, 0)).isTrue();
    assertThat(isLossyAfter(11, 100, 0, 0)).isFalse();
  }

  @Test
  void lossOnHalfOfTheLinksIsBlamedOnThePeers() {
    assertThat(isLossyAfter(10, 100, 10, 10, 0, 0)).isFalse();
  }

  @Test
  void heavyLossOnOneLinkIsBlamedOnThePeerThoughAnotherLinkLosesALittle() {
    assertThat(isLossyAfter(10, 100, 40, 4)).isFalse();
  }

  @Test
  void oneLinkProvesNothing() {
    assertThat(isLossyAfter(10, 100, 10)).isFalse();
  }

  @Test
  void aSmallShareDoesNotCount() {
    assertThat(isLossyAfter(10, 1_000, 10, 10)).isFalse();
  }

  @Test
  void aFewPacketsOnIdleLinksDoNotCount() {
    assertThat(isLossyAfter(4, 7, 1, 1)).isFalse();
  }

  @Test
  void aNewConnectionIsNotComparedWithTheOldOne() {
    assertThat(isLossyAfter(5, 1_000, 0, 0)).isFalse();
    sent = 0;
    retransmitted = new long[] {5, 5};
    assertThat(isLossyAfter(1, 500, 0, 0)).isFalse();
  }
}

package dev.evenkeel.control.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.rpc.HandshakeRejection;
import dev.evenkeel.engine.rpc.HandshakeRejection.Reason;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when a node whose connections are rejected must stop.
class SelfFencingTest {
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(8);
  private static final Duration A_MOMENT = Duration.ofMillis(1);

  private final List<Long> connected = new ArrayList<>();
  private final List<String> stops = new ArrayList<>();
  private boolean isEstablished;
  private long nanos = 5_000_000_000L;
  private final SelfFencing fencing =
      new SelfFencing(
          new Clock() {
            @Override
            public long monotonicNanos() {
              return nanos;
            }

            @Override
            public long wallMicros() {
              return 0;
            }
          },
          () -> connected,
          () -> isEstablished,
          stops::add);

  private void reject(Reason reason, boolean byPeer) {
    fencing.onRejected(new HandshakeRejection(reason, byPeer, "because of " + reason));
  }

  private void advance(Duration time) {
    nanos += time.toNanos();
  }

  @Test
  void oldCopyStopsImmediately() {
    connected.add(2L);
    reject(Reason.STALE_START_COUNT, true);
    assertThat(stops).containsExactly("because of STALE_START_COUNT");
  }

  @Test
  void nodeRejectingOldCopyKeepsRunning() {
    connected.add(2L);
    reject(Reason.STALE_START_COUNT, false);
    assertThat(stops).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"CLONED,false", "STALE_START_COUNT,false", "OWN_IDENTITY,true", "NUMBER_TAKEN,true"})
  void theLastGoodNodeOutlastsThePeerThatItRejects(Reason reason, boolean established) {
    isEstablished = established;
    for (int i = 0; i < 10; i++) {
      reject(reason, false);
      advance(GRACE_PERIOD);
    }
    assertThat(stops).isEmpty();
  }

  @Test
  void connectedNodeKeepsRunning() {
    connected.add(2L);
    for (int i = 0; i < 10; i++) {
      reject(Reason.CLONED, true);
      advance(GRACE_PERIOD);
    }
    assertThat(stops).isEmpty();
  }

  @Test
  void isolatedNodeStopsWithReason() {
    reject(Reason.CLONED, true);
    advance(GRACE_PERIOD);
    reject(Reason.CLONED, true);
    assertThat(stops).as("a rejection may be temporary").isEmpty();
    advance(A_MOMENT);
    reject(Reason.NUMBER_TAKEN, true);
    assertThat(stops).containsExactly("because of NUMBER_TAKEN");
  }

  @ParameterizedTest
  @CsvSource({"false,true,1", "false,false,0", "true,true,0"})
  void anotherClusterStopsOnlyAStartingNodeThatConnectsToIt(
      boolean established, boolean byPeer, int expectedStops) {
    isEstablished = established;
    reject(Reason.OTHER_REGION, byPeer);
    advance(GRACE_PERIOD);
    reject(Reason.UNKNOWN_VERSION, byPeer);
    advance(A_MOMENT);
    reject(Reason.OTHER_REGION, byPeer);
    assertThat(stops).hasSize(expectedStops);
  }

  @Test
  void connectionResetsGracePeriod() {
    reject(Reason.CLONED, true);
    advance(GRACE_PERIOD);
    connected.add(2L);
    reject(Reason.CLONED, true);
    connected.clear();
    advance(GRACE_PERIOD);
    reject(Reason.CLONED, true);
    advance(GRACE_PERIOD);
    reject(Reason.CLONED, true);
    assertThat(stops).isEmpty();
    advance(A_MOMENT);
    reject(Reason.CLONED, true);
    assertThat(stops).hasSize(1);
  }

  /// For example, the node was briefly rejected at startup and then was suspended, or ran normally
  /// for a day.
  @Test
  void distantRejectionsDoNotAccumulate() {
    reject(Reason.CLONED, true);
    advance(Duration.ofHours(1));
    reject(Reason.CLONED, true);
    assertThat(stops).isEmpty();
  }
}

package dev.evenkeel.cluster.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitDelayTest {
  private static final long MILLI = 1_000_000;

  private final CommitDelay delay = new CommitDelay();

  @Test
  void reportsOnlyADelayThatAffectsEveryWrite() {
    delay.record(900 * MILLI);
    delay.record(2 * MILLI);
    delay.poll(0);
    delay.record(900 * MILLI);
    assertThat(delay.poll(100 * MILLI)).isEqualTo(2 * MILLI);
    delay.record(950 * MILLI);
    assertThat(delay.poll(200 * MILLI)).isEqualTo(900 * MILLI);
  }

  @Test
  void aMeasurementExpiresAfterASecondWithoutWrites() {
    delay.record(300 * MILLI);
    delay.poll(0);
    delay.record(300 * MILLI);
    delay.poll(0);
    assertThat(delay.poll(900 * MILLI)).isEqualTo(300 * MILLI);
    assertThat(delay.poll(1_000 * MILLI)).isZero();
  }
}

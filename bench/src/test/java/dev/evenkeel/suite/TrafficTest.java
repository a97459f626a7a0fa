package dev.evenkeel.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TrafficTest {
  @Test
  void aStallCountsForEveryStepThatItDelaysAndAFailureIsInfinitelySlow() {
    Traffic.Script script =
        (_, step) -> {
          if (step == 0) {
            Traffic.pause(Duration.ofMillis(50));
          } else if (step == 9) {
            throw new IOException("rejected");
          }
        };
    try (Traffic traffic = new Traffic(_ -> 0, 1, 1_000, script)) {
      Latencies latencies = traffic.between(0, 10);

      assertThat(latencies.percentWithin(40)).isZero();
      assertThat(latencies.failures()).isOne();
      assertThat(latencies.percentile(99)).isInfinite();
    }
  }

  @Test
  void aRatioCountsAP99BelowTwoMillisecondsAsTwo() {
    WindowPairs pairs = new WindowPairs();
    pairs.add(new Latencies(0.1, 0.5), new Latencies(1, 5));

    assertThat(pairs.figure("Scan", 0, 3, "").value()).isEqualTo("2.50 ×");
  }
}

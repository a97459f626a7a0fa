package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the archive scenarios with new seeds as part of `make simulate`. `ARCHIVE_SEED=7` repeats
/// one seed.
@Tag("slow")
@Tag("simulation")
@ExtendWith(Silence.class)
class ArchiveCampaignTest {
  private static final Long SEED = Long.getLong("simulation.archive.seed");

  /// One seed costs as much as this many single-node runs.
  private static final int COST = 30;

  @BeforeAll
  static void noOtherSeedIsRepeated() {
    assumeThat(System.getProperties().stringPropertyNames())
        .noneMatch(name -> name.matches("simulation\\.(?!archive).*seed"));
  }

  static LongStream seeds() {
    if (SEED != null) {
      return LongStream.of(SEED);
    }
    long first = ThreadLocalRandom.current().nextLong(1L << 40);
    return LongStream.rangeClosed(
        first, first + (Integer.getInteger("simulation.runs", 300) - 1) / COST);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void restoredDataMatchesWrittenData(long seed) {
    assertThatCode(
            () -> {
              RecoveryScenario.run(seed);
              RecoveryScenario.runLost(seed);
              PreloadScenario.run(seed);
              PreloadScenario.runAlone(seed);
            })
        .as("make simulate ARCHIVE_SEED=%d", seed)
        .doesNotThrowAnyException();
  }
}

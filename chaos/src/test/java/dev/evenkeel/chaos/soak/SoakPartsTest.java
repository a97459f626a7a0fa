package dev.evenkeel.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.guarantees.Period;
import dev.evenkeel.tools.gameday.Result;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the parts of the soak test that would otherwise fail only in a run of hours.
class SoakPartsTest {
  private static final long MINUTE = 60_000_000;

  @ParameterizedTest
  @CsvSource({"120, 0.1, PASSED", "120, 0.3, FAILED", "120, -0.3, PASSED", "30, 3, INCOMPLETE"})
  void growthAfterTheWarmUpFails(int minutes, double slope, Result.Verdict expected) {
    assertThat(
            Growth.check(
                    "heap",
                    samples(minutes, at -> Math.min(at * 5, 100) + slope * at),
                    new Period(0, minutes * MINUTE))
                .verdict())
        .isEqualTo(expected);
  }

  @Test
  void aSlowLeakOfObjectsIsToldFromAFluctuation() {
    Period run = new Period(0, 120 * MINUTE);
    assertThat(Growth.keepsGrowing(samples(120, at -> 60 + 8 * at), run)).isTrue();
    assertThat(Growth.keepsGrowing(samples(120, at -> 60 + 80 * (at % 17)), run)).isFalse();
  }

  @Test
  void theHeapOfAJobIsToldFromALeak() {
    Period run = new Period(0, 120 * MINUTE);
    assertThat(Growth.check("Heap", samples(120, at -> at > 110 ? 50 : 30), run).verdict())
        .isEqualTo(Result.Verdict.PASSED);
    assertThat(Growth.check("Heap", samples(120, at -> 30 + 0.1 * at), run).verdict())
        .isEqualTo(Result.Verdict.FAILED);
  }

  @ParameterizedTest
  @CsvSource({
    "engine.storage.EmptyRanges$Known, 433, 0",
    "engine.storage.EmptyRanges$Known, 4200, 104",
    "engine.storage.KeyRange, 433, 433"
  })
  void aCacheMayGrowUpToItsCapacity(String name, int instances, long excess) {
    assertThat(Growth.excessInstances(" 7:  " + instances + "  10392  dev.evenkeel." + name))
        .containsEntry(name, excess);
  }

  private static List<Growth.Sample> samples(int minutes, IntToDoubleFunction value) {
    return IntStream.rangeClosed(0, minutes)
        .mapToObj(at -> new Growth.Sample(at * MINUTE, value.applyAsDouble(at)))
        .toList();
  }
}

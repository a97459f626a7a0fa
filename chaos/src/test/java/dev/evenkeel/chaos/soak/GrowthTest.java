package dev.evenkeel.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.tools.gameday.Result;
import dev.evenkeel.tools.gameday.Result.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Evaluates saved samples, because a mistake would otherwise show only after a run of an hour.
class GrowthTest {
  private static final long MINUTE = 60_000_000;
  private static final String OBJECTS = "Objects on the heap";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"120, 0.1, PASSED", "120, 0.3, FAILED", "120, -0.3, PASSED", "30, 3, INCOMPLETE"})
  void growthAfterTheWarmUpFails(int minutes, double slope, Verdict expected) throws IOException {
    save("Threads", minutes, at -> Math.min(at * 5, 100) + slope * at);
    assertThat(verdicts()).containsEntry("Threads", expected);
  }

  @Test
  void theHeapOfAJobIsToldFromALeak() throws IOException {
    save("Heap with a job", 120, at -> at > 110 ? 50 : 30);
    save("Heap with a leak", 120, at -> 30 + 0.1 * at);
    assertThat(verdicts())
        .containsEntry("Heap with a job", Verdict.PASSED)
        .containsEntry("Heap with a leak", Verdict.FAILED);
  }

  @Test
  void aPeakOfDiskUsageIsToldFromALeak() throws IOException {
    save("Disk with a peak", 120, at -> at > 100 && at < 115 ? 240 : 60);
    save("Disk with a leak", 120, at -> 60 + 0.2 * at + 40 * (at % 3));
    assertThat(verdicts())
        .containsEntry("Disk with a peak", Verdict.PASSED)
        .containsEntry("Disk with a leak", Verdict.FAILED);
  }

  @Test
  void aSlowLeakOfObjectsIsToldFromAFluctuation() throws IOException {
    save(Samples.INSTANCES + "Fluctuating of node 1", 120, at -> 60 + 80 * (at % 17));
    assertThat(verdicts()).containsEntry(OBJECTS, Verdict.PASSED);
    save(Samples.INSTANCES + "Leaking of node 1", 120, at -> 60 + 8 * at);
    assertThat(verdicts()).containsEntry(OBJECTS, Verdict.FAILED);
  }

  @ParameterizedTest
  @CsvSource({
    "engine.storage.EmptyRanges$Known, 34, PASSED",
    "engine.storage.EmptyRanges$Known, 47, FAILED",
    "engine.storage.KeyRange, 34, FAILED"
  })
  void aCacheMayGrowUpToItsCapacity(String name, int perMinute, Verdict expected)
      throws IOException {
    save(Samples.INSTANCES + name + " of node 1", 120, at -> perMinute * at);
    assertThat(verdicts()).containsEntry(OBJECTS, expected);
  }

  @ParameterizedTest
  @CsvSource({"log/1, 30, PASSED", "log/1, 40, FAILED", "keys/ids/7/1, 120, PASSED"})
  void onlyLastingObjectsMayGrowOld(String object, int minutes, Verdict expected)
      throws IOException {
    save(Samples.AGE + object, 120, at -> 60 * Math.min(at, minutes));
    assertThat(verdicts()).containsEntry("Age of archive objects", expected);
  }

  @ParameterizedTest
  @CsvSource({"0, PASSED", "1, FAILED"})
  void thePeakMustFitTheMemory(int excess, Verdict expected) throws IOException {
    save(Samples.PEAK, 120, at -> at == 7 ? Region.MEMORY_MEGABYTES + excess : at);
    assertThat(verdicts()).containsEntry("Peak resident memory", expected);
  }

  @Test
  void aCatalogueWithoutSamplesFails() throws IOException {
    save(Samples.catalogue("east"), 120, _ -> 50);
    assertThat(verdicts())
        .containsEntry(Samples.catalogue("east"), Verdict.PASSED)
        .containsEntry(Samples.catalogue("west"), Verdict.FAILED)
        .hasSize(5);
  }

  @Test
  void samplesWithoutAPeriodAreRejected() throws IOException {
    Samples.append(directory.resolve(Samples.FILE), 0, Map.of("Threads", 1));
    assertThatThrownBy(this::verdicts).hasMessageContaining("has no measured period");
  }

  @Test
  void aHistogramGivesTheInstancesOfEachClass() {
    assertThat(Sampler.instances(" 7:  433  10392  dev.evenkeel.a.B$C\n 8:  5  80  java.lang.Long"))
        .isEqualTo(Map.of("a.B$C", 433L));
  }

  private void save(String name, int minutes, IntToDoubleFunction value) throws IOException {
    for (int at = 0; at <= minutes; at++) {
      Samples.append(
          directory.resolve(Samples.FILE),
          at * MINUTE,
          Map.of(name, value.applyAsDouble(at), Samples.PERIOD, 0.0));
    }
  }

  private Map<String, Verdict> verdicts() throws IOException {
    return Growth.checks(Samples.read(directory.resolve(Samples.FILE))).stream()
        .collect(Collectors.toMap(Result.Check::name, Result.Check::verdict));
  }
}

package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Cuts the power of one, two or all three nodes of a cluster under load, so that their unsynced
/// data is lost. `-Dchaos.long=true` runs more rounds.
@Tag("chaos")
class RegionPowerCutTest {
  private static final int ROUNDS = Boolean.getBoolean("chaos.long") ? 10 : 1;
  private static final List<Integer> ALL = List.of(0, 1, 2);

  @TempDir private Path directory;

  @Test
  void acknowledgedOperationsSurvivePowerCuts() throws Exception {
    cut(
        RegionSetup.plain(),
        CheckedLoad::registers,
        List.of(ALL, List.of(0), List.of(1), ALL, List.of(2), List.of(1, 2), ALL));
  }

  @Test
  void moneySurvivesPowerCuts() throws Exception {
    RegionSetup setup = RegionSetup.plain().withTables(CheckedLoad.BANK_TABLES.size());
    cut(setup, CheckedLoad::bank, List.of(ALL, List.of(0, 1), ALL));
  }

  @Test
  void streamSurvivesPowerCuts() throws Exception {
    cut(RegionSetup.plain(), CheckedLoad::stream, List.of(ALL, List.of(1, 2), ALL));
  }

  /// @param cuts the nodes affected by each power cut
  private void cut(
      RegionSetup setup, LongFunction<? extends RegionLoad> load, List<List<Integer>> cuts)
      throws Exception {
    RegionRun.of(
        RegionPowerCutTest.class,
        new RegionProcesses(directory, setup.onVolatileDisks()),
        load,
        faults -> {
          for (int i = 0; i < ROUNDS; i++) {
            for (List<Integer> nodes : cuts) {
              faults.cutPower(nodes);
            }
          }
          faults.awaitFullyReplicated();
          assertThat(faults.undone().writes()).as("writes to files at risk").isPositive();
        });
  }
}

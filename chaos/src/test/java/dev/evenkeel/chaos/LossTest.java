package dev.evenkeel.chaos;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests failures worse than a single crash: a lost data directory, a corrupted log, and two nodes
/// down at once.
@Tag("chaos")
class LossTest {
  @TempDir private Path directory;

  @Test
  void acknowledgedOperationsSurviveALostDirectoryADamagedLogAndALostQuorum() throws Exception {
    RegionRun.of(
        LossTest.class,
        new RegionProcesses(directory),
        CheckedLoad::registers,
        faults -> {
          faults.loseDirectory();
          faults.damageLog();
          faults.loseTwo();
        });
  }
}

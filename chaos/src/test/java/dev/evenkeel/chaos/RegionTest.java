package dev.evenkeel.chaos;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills each node of a three-node cluster in turn, and kills and pauses its leader, all under
/// load. With `-Dchaos.long=true`, the test runs until it has checked 100,000 acknowledged
/// operations and performed 40 kills.
@Tag("chaos")
class RegionTest {
  private static final boolean LONG = Boolean.getBoolean("chaos.long");
  private static final long ACKNOWLEDGED_LONG = 100_000;
  private static final int KILLS_LONG = 40;

  @TempDir private Path directory;

  @Test
  void acknowledgedOperationsSurviveKillsOfEachProcess() throws Exception {
    RegionRun.of(
        RegionTest.class,
        new RegionProcesses(directory),
        CheckedLoad::registers,
        faults -> {
          do {
            faults.killEach();
            faults.killLeader();
            faults.pauseLeader();
          } while (LONG && isShort(faults));
        });
  }

  private static boolean isShort(RegionFaults faults) {
    return faults.counts().checked() < ACKNOWLEDGED_LONG || faults.kills() < KILLS_LONG;
  }
}

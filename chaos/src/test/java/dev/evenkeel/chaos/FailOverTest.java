package dev.evenkeel.chaos;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a cluster under load resumes writes within two lease durations each time its leader
/// is killed or paused, and that no request fails during graceful restarts. The Java SDK behind
/// HAProxy must see no error at all. `-Dchaos.long=true` runs more rounds.
@Tag("chaos")
@Tag("timed")
class FailOverTest {
  private static final boolean LONG = Boolean.getBoolean("chaos.long");
  private static final int KILLS = LONG ? 10 : 3;
  private static final int PAUSES = LONG ? 5 : 2;

  @TempDir private Path directory;

  @Test
  void plannedStopsFailNoRequestAndOutagesEndWithinTwoLeases() throws Exception {
    RegionRun.of(
        FailOverTest.class,
        new RegionProcesses(directory),
        CheckedLoad::registers,
        faults -> {
          try (SdkLoad sdk = SdkLoad.startBehindLoadBalancer(faults.region(), directory)) {
            faults.stopEachGracefully();
            for (int i = 0; i < KILLS; i++) {
              faults.killLeader();
            }
            for (int i = 0; i < PAUSES; i++) {
              faults.pauseLeader();
            }
            sdk.stopWithoutErrors();
          }
        });
  }
}

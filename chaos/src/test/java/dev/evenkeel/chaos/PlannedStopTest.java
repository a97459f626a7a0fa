package dev.evenkeel.chaos;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("chaos")
@Tag("timed")
class PlannedStopTest {
  @TempDir private Path directory;

  @Test
  void noRequestFailsDuringGracefulRestarts() throws Exception {
    RegionRun.of(
        PlannedStopTest.class,
        new RegionProcesses(directory),
        CheckedLoad::registers,
        RegionFaults::stopEachGracefully);
  }
}

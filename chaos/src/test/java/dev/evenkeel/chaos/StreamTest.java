package dev.evenkeel.chaos;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads a stream while the table's leaders and the nodes serving the reads are killed.
@Tag("chaos")
class StreamTest {
  private static final int LEADERS = 3;

  @TempDir private Path directory;

  @Test
  void consumerGetsEachMutationOnceAndInOrder() throws Exception {
    RegionRun.of(
        StreamTest.class,
        new RegionProcesses(directory),
        CheckedLoad::stream,
        faults -> {
          faults.killEach();
          while (faults.leadersKilled() < LEADERS) {
            faults.killLeader();
          }
        });
  }
}

package dev.evenkeel.chaos;

import dev.evenkeel.tools.workload.StreamWorkload;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Repeatedly splits a table's partitions under load while processes are killed and the leader is
/// paused. With `-Dchaos.long=true`, the tests run until 200,000 operations have been acknowledged
/// and checked. The test with an index and a stream also waits for 100 splits.
@Tag("chaos")
class DividedTableTest {
  private static final boolean LONG = Boolean.getBoolean("chaos.long");
  private static final long ACKNOWLEDGED_LONG = 200_000;

  private static final String TABLE = "{\"TableName\": \"" + Table.NAME + "\"}";
  private static final String INDEX =
      "{\"TableName\": \"%s\", \"IndexName\": \"%s\"}".formatted(Table.NAME, StreamWorkload.INDEX);

  @TempDir private Path directory;

  @Test
  void acknowledgedOperationsSurviveSplitsAndKills() throws Exception {
    RegionRun.of(
        DividedTableTest.class,
        new RegionProcesses(directory),
        seed -> new SplittingLoad(seed, CheckedLoad.registers(seed), List.of(TABLE)),
        faults -> {
          do {
            faults.killEach();
            faults.killLeader();
            faults.pauseLeader();
          } while (LONG && faults.counts().checked() < ACKNOWLEDGED_LONG);
        });
  }

  private static boolean isLongEnough(RegionCounts counts) {
    return counts.checked() >= ACKNOWLEDGED_LONG && counts.splits.get() >= SplittingLoad.SPLITS_MAX;
  }

  @Test
  void indexAndStreamFollowSplitsAndKills() throws Exception {
    RegionRun.of(
        DividedTableTest.class,
        new RegionProcesses(directory),
        seed -> new SplittingLoad(seed, CheckedLoad.stream(seed), List.of(TABLE, INDEX)),
        faults -> {
          do {
            faults.killEach();
            faults.killLeader();
            faults.killLeader();
          } while (LONG && !isLongEnough(faults.counts()));
        });
  }
}

package dev.evenkeel.engine.wal;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.evenkeel.simulation.PowerLoss;
import dev.evenkeel.simulation.SimulatedDisk;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Tests the durability of file names when the process is killed and power fails during the next
/// run.
class LogNamesTest {
  private static final int OPERATIONS = 30;

  /// Uses a single segment size, so that any spare can replace any segment.
  private static final LogOptions SEGMENTS_OF_ONE_SIZE =
      new LogOptions(
          "log", 32 << 10, 32 << 10, 16 << 10, 48 << 10, 16 << 10, 2, Duration.ofSeconds(1));

  /// Until its directory is synced, a renamed file has its new name only in the page cache. If the
  /// log reused the file, it would reappear under the old name after a power loss.
  @Test
  void unsyncedRenamesAreMadeDurableBeforeUse() throws IOException {
    for (int first = 1; first <= OPERATIONS; first++) {
      for (int second = 1; second <= OPERATIONS; second++) {
        LogRun run = unsealed(first);
        SimulatedDisk disk = run.world().disk();
        openUntil(run, first);
        disk.kill();
        openUntil(run, second);
        disk.crash(CrashLoss.EVERYTHING);
        assertThatCode(run::reopen)
            .as("killed at operation %d, power lost at %d", first, second)
            .doesNotThrowAnyException();
      }
    }
  }

  /// Returns a log whose last batch is not sealed and is followed by an empty segment.
  private static LogRun unsealed(long seed) throws IOException {
    LogRun run = LogRun.begin(seed, SEGMENTS_OF_ONE_SIZE);
    run.model().append(run.handle(1), 40, new SplittableRandom(seed));
    run.world().settle();
    run.world().disk().kill();
    return run;
  }

  private static void openUntil(LogRun run, long operation) throws IOException {
    run.world().disk().faults().powerLossAtOperation(operation);
    try {
      run.reopen();
      run.world().settle();
    } catch (PowerLoss _) {
      // Expected: the process stops at the injected fault.
    }
    run.world().discardTasks();
  }
}

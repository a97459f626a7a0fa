package dev.evenkeel.wal;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.evenkeel.simulation.CrashLoss;
import dev.evenkeel.simulation.PowerLoss;
import dev.evenkeel.simulation.SimulatedDisk;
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
  void namesThatADeadProcessLeftUnsyncedAreMadeDurableBeforeUse() throws IOException {
    for (int first = 1; first <= OPERATIONS; first++) {
      for (int second = 1; second <= OPERATIONS; second++) {
        LogLife life = unsealed(first);
        SimulatedDisk disk = life.world().disk();
        openUntil(life, first);
        disk.kill();
        openUntil(life, second);
        disk.crash(CrashLoss.EVERYTHING);
        assertThatCode(life::reopen)
            .as("killed at operation %d, without power at %d", first, second)
            .doesNotThrowAnyException();
      }
    }
  }

  /// Returns a log whose last batch is not sealed and is followed by an empty segment.
  private static LogLife unsealed(long seed) throws IOException {
    LogLife life = LogLife.begin(seed, SEGMENTS_OF_ONE_SIZE);
    life.model().append(life.door(1), 40, new SplittableRandom(seed));
    life.world().settle();
    life.world().disk().kill();
    return life;
  }

  private static void openUntil(LogLife life, long operation) throws IOException {
    life.world().disk().faults().powerLossAtOperation(operation);
    try {
      life.reopen();
      life.world().settle();
    } catch (PowerLoss _) {
      // Expected: the process stops at the injected fault.
    }
    life.world().forget();
  }
}

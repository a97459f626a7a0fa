package dev.evenkeel.simulation;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.Log;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Crashes a node at each disk operation of its first start. The next start must initialize the
/// node again, but never once the first start could have made a Paxos promise.
@Tag("seeded")
@ExtendWith(Silence.class)
class FirstStartTest {
  private static final StorageOptions STORAGE = new StorageOptions(Duration.ofSeconds(1), 3);

  /// The crash modes, which keep none, all or some of the unsynced data.
  private static final List<CrashLoss> LOSSES =
      List.of(CrashLoss.EVERYTHING, CrashLoss.NOTHING, CrashLoss.ARBITRARY);

  /// A machine that has never been started.
  private static final class Machine {
    private final Simulator simulator;
    private final SimulatedNode<Long> node;

    /// Whether the node only counts its log records instead of opening the database.
    private boolean counts;

    Machine(long seed, CrashLoss loss) {
      simulator = new Simulator(seed);
      node = new SimulatedNode<>(simulator, "node", this::open);
      node.loss(loss);
    }

    private long open(Environment environment, ItemStore store) throws IOException {
      if (counts) {
        long[] records = new long[1];
        Log.open(
            environment, ZonedRegion.LOG, (group, kind, ballot, slot, payload) -> records[0]++);
        return records[0];
      }
      DatabaseBuilder.open(
          environment,
          store,
          new DatabaseBuilder(
              "local", () -> "localhost", new Telemetry(), ZonedRegion.LOG, STORAGE));
      return -1L;
    }

    /// Starts the node and returns whether it began to serve. A node that crashed is left down.
    boolean starts() {
      int incarnations = node.incarnations() + 1;
      boolean[] down = new boolean[1];
      node.whenDown(() -> down[0] = true);
      node.start();
      assertThat(node.incarnations()).isEqualTo(incarnations);
      simulator.await(
          () -> down[0] || node.service() != null || node.startError() != null, 10 * SECOND);
      return !down[0] && node.startError() == null;
    }

    private boolean isMarked() {
      try {
        return new String(node.disk().contents(NodeFile.NAME), UTF_8).contains("begun=true");
      } catch (FileNotFoundException e) {
        return false;
      }
    }

    private void loseLog() throws IOException {
      for (String file : node.disk().files()) {
        if (file.startsWith("log/")) {
          node.disk().delete(file);
        }
      }
    }

    /// Starts the node with a power loss scheduled at the given operation. Returns whether it
    /// crashed.
    boolean crashesAt(long operation) {
      node.disk().faults().powerLossAtOperation(operation);
      boolean dies = !starts();
      if (!dies) {
        node.disk().faults().heal();
      }
      return dies;
    }

    /// Checks recovery from a crash at the given operation. Returns false if the first start has
    /// fewer operations.
    boolean survivesCrashAt(long operation) throws IOException {
      if (!crashesAt(operation)) {
        return false;
      }
      if (!node.disk().files().contains(NodeFile.NAME)) {
        assertThat(node.disk().files()).noneMatch(file -> file.startsWith("log/"));
      } else if (!isMarked()) {
        counts = true;
        assertThat(starts()).isTrue();
        assertThat(node.service()).as("records written before the marker").isZero();
        counts = false;
        node.kill();
      }
      assertThat(starts())
          .as("after a crash at operation %d: %s", operation, node.startError())
          .isTrue();
      assertThat(isMarked()).isTrue();
      node.crash();
      loseLog();
      assertThat(starts()).as("without its log").isFalse();
      assertThat(node.startError()).hasMessageContaining("the write-ahead log is missing");
      return true;
    }
  }

  @Test
  void initializesAgainAfterACrashedFirstStart() throws IOException {
    for (CrashLoss loss : LOSSES) {
      long operation = 1;
      while (new Machine(operation, loss).survivesCrashAt(operation)) {
        operation++;
      }
      assertThat(operation).as("operations of a first start").isGreaterThan(20);
    }
  }

  @Test
  void survivesTwoCrashedStartsInARow() {
    for (long first = 1; first <= 40; first += 3) {
      for (long second = 1; second <= 40; second += 3) {
        Machine run = new Machine(first * 100 + second, CrashLoss.ARBITRARY);
        run.crashesAt(first);
        if (!run.node.isUp()) {
          run.crashesAt(second);
        }
        assertThat(run.node.isUp() || run.starts())
            .as("after crashes at operations %d and %d: %s", first, second, run.node.startError())
            .isTrue();
        assertThat(run.node.startError()).isNull();
      }
    }
  }
}

package dev.evenkeel.engine.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.DiskFaults.Operation;
import dev.evenkeel.simulation.PowerLoss;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Runs a log through random operations and every kind of crash, and checks it against [LogModel].
public class LogRandomTest {
  private static final int GROUPS = 5;
  private static final int RUNS = 12;
  private static final int STEPS = 400;

  /// Few enough steps that a run may end while the log is still being opened.
  private static final int STEPS_FEW = 12;

  private static final List<CrashLoss> LOSSES =
      List.of(CrashLoss.EVERYTHING, CrashLoss.NOTHING, CrashLoss.ARBITRARY);

  /// A strong reference, because a logger that is garbage collected loses its level.
  private static final Logger LOGGER = Logger.getLogger("dev.evenkeel.engine.wal");

  private final Telemetry telemetry = new Telemetry();

  /// Coverage counters: records read back, and groups whose records were carried forward.
  private long recordsRead;

  private long carried;

  @BeforeAll
  static void silence() {
    LOGGER.setLevel(Level.OFF);
  }

  @AfterAll
  static void restoreLogging() {
    LOGGER.setLevel(null);
  }

  @Test
  void acknowledgedRecordsSurviveEveryCrash() {
    campaign(0, 60);
    assertThat(
            telemetry
                .probes()
                .missing(
                    List.of(
                        LogMetrics.TORN_TAIL,
                        LogMetrics.SEGMENT_CREATED,
                        LogMetrics.SEGMENT_REUSED,
                        LogMetrics.SEGMENT_FREED,
                        LogMetrics.DISK_FULL,
                        LogMetrics.DISK_SPACE_RECOVERED,
                        LogMetrics.OVERLOADED,
                        LogMetrics.FAILED,
                        LogMetrics.SHARED_BATCH)))
        .isEmpty();
    assertThat(recordsRead).isPositive();
    assertThat(carried).isPositive();
  }

  /// Runs a seed for `make simulate`.
  public static void run(long seed) {
    new LogRandomTest().campaign(seed, 1);
  }

  private void campaign(long firstSeed, int seeds) {
    for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
      try {
        new Scenario(seed).run();
      } catch (Exception | AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private final class Scenario {
    private final SplittableRandom random;
    private final LogWorld world;
    private final LogModel model = new LogModel();
    private @Nullable CompletableFuture<LogPins> pins;
    private ExpectedContents expected = ExpectedContents.NOTHING;

    Scenario(long seed) {
      random = new SplittableRandom(seed);
      world = new LogWorld(random.nextLong());
    }

    void run() throws IOException {
      for (int run = 0; run < RUNS; run++) {
        try {
          runOnce();
        } catch (PowerLoss e) {
          crash();
        }
        world.discardTasks();
        world.disk().faults().heal();
      }
      model.groups().forEach(group -> group.failures = 0);
      carried += model.groups().stream().filter(group -> group.carried > 0).count();
      world.disk().faults().capacityBytes(Long.MAX_VALUE);
      open();
    }

    /// Opens the log. After the first successful open, it must always be complete.
    private LogRun open() throws IOException {
      LogRun run = new LogRun(world, model, LogRun.SMALL, telemetry, expected);
      expected = ExpectedContents.RANGE;
      return run;
    }

    private void runOnce() throws IOException {
      if (random.nextInt(4) == 0) {
        world.disk().faults().powerLossAtOperation(1 + random.nextInt(300));
      }
      pins = null;
      LogRun run = open();
      int steps = random.nextInt(random.nextBoolean() ? STEPS_FEW : STEPS);
      for (int i = 0; i < steps; i++) {
        act(run);
      }
      terminate(run);
    }

    private void act(LogRun run) throws IOException {
      switch (random.nextInt(24)) {
        case 0, 1, 2, 3, 4, 5, 6, 7 -> append(run);
        case 8 -> release(run);
        case 9 -> {
          for (int i = 0; i < 40; i++) {
            append(run);
          }
        }
        case 10 -> world.settle();
        case 11 -> world.passTime(LogRun.SMALL.spaceCheckInterval());
        case 12 -> changeDiskFaults();
        case 13 -> model.appendAgain(run.handle(random.nextInt(GROUPS)), 50, random);
        case 14 -> model.appendNote(run.handle(random.nextInt(GROUPS)), 50, random);
        case 15 -> read(run);
        case 16 -> carry(run);
        default -> world.step();
      }
    }

    private void append(LogRun run) {
      int bytes = random.nextInt(random.nextInt(8) == 0 ? 16_000 : 900);
      run.model().append(run.handle(random.nextInt(GROUPS)), bytes, random);
    }

    private void release(LogRun run) {
      LogModel.Group group = model.group(random.nextInt(GROUPS));
      run.release(group.number, group.slotOf(group.durable));
    }

    /// Reads a group's records, tolerating injected I/O errors.
    private void read(LogRun run) throws IOException {
      LogModel.Group group = model.group(random.nextInt(GROUPS));
      try {
        List<LogRecord> read =
            run.readFrom(group.number, group.released + 1, random.nextInt(20_000));
        group.requireRead(read);
        recordsRead += read.size();
      } catch (IOException e) {
        if (!String.valueOf(e.getMessage()).endsWith("Input/output error")) {
          throw e;
        }
      }
    }

    /// Requests the groups that pin old segments or, once the result is available, carries their
    /// records forward.
    private void carry(LogRun run) {
      if (pins == null) {
        pins = run.log().pins(2);
      } else if (pins.isDone()) {
        LogPins found = pins.join();
        found.groups().forEach(group -> model.carry(run.handle(group), found.segment()));
        pins = null;
      }
    }

    private void changeDiskFaults() {
      switch (random.nextInt(12)) {
        case 0 -> world.disk().faults().capacityBytes(random.nextInt(400_000));
        case 1, 2, 3, 4 -> world.disk().faults().capacityBytes(Long.MAX_VALUE);
        case 5 -> world.disk().faults().failNext(Operation.NAMES);
        case 6 -> world.disk().faults().failNext(Operation.SYNC_FOLDER);
        case 7 -> world.disk().faults().failNext(Operation.SYNC);
        default -> {}
      }
    }

    private void terminate(LogRun run) {
      switch (random.nextInt(4)) {
        case 0 -> {
          run.end();
          world.settle();
          world.disk().kill();
        }
        case 1 -> world.disk().kill();
        default -> crash();
      }
      world.disk().faults().capacityBytes(Long.MAX_VALUE);
    }

    private void crash() {
      world.disk().crash(LOSSES.get(random.nextInt(LOSSES.size())));
      world.disk().faults().capacityBytes(Long.MAX_VALUE);
    }
  }
}

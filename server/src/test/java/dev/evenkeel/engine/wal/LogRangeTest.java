package dev.evenkeel.engine.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Tests that deleted log files are detected at startup.
class LogRangeTest {
  private static final int SEGMENTS = 4;

  private final SplittableRandom random = new SplittableRandom(7);

  /// Returns a closed log whose oldest segments have been released and freed.
  private LogRun closed(long seed) throws IOException {
    LogRun run = LogRun.begin(seed);
    fill(run);
    run.release(1, run.model().group(1).durable);
    run.world().settle();
    fill(run);
    assertThat(run.end()).isTrue();
    assertThat(segments(run).getFirst()).isNotEqualTo("log/segment-0000000000000001.log");
    return run;
  }

  private void fill(LogRun run) {
    fill(run, SEGMENTS);
  }

  private void fill(LogRun run, int segments) {
    int target = run.log().liveSegments() + segments;
    while (run.log().liveSegments() < target) {
      run.model().append(run.handle(1), 3_000, random);
      run.world().settle();
    }
  }

  private static List<String> segments(LogRun run) {
    return run.world().files("segment-");
  }

  private static void delete(LogRun run, List<String> files) throws IOException {
    for (String file : files) {
      run.world().disk().delete(file);
    }
  }

  private static String range(LogRun run) {
    List<String> ranges = run.world().files("range-");
    assertThat(ranges).hasSize(1);
    return ranges.getFirst();
  }

  @Test
  void detectsEachDeletedSegment() throws IOException {
    int count = segments(closed(1)).size();
    for (int i = 0; i < count; i++) {
      LogRun run = closed(1);
      String file = segments(run).get(i);
      delete(run, List.of(file));
      assertThatThrownBy(run::reopen)
          .isInstanceOf(CorruptLogException.class)
          .hasMessageContaining(file)
          .hasMessageContaining("missing");
      assertThat(range(run)).as("nothing was changed").isEqualTo(range(closed(1)));
    }
  }

  @Test
  void detectsDeletionOfAllSegments() throws IOException {
    LogRun run = closed(2);
    String oldest = segments(run).getFirst();
    delete(run, segments(run));
    assertThatThrownBy(run::reopen).hasMessageContaining(oldest + " at offset 0: this file is");
  }

  @Test
  void detectsDeletionOfWholeLog() throws IOException {
    LogRun run = closed(3);
    delete(run, run.world().files(""));
    assertThatThrownBy(run::reopen)
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(CorruptLogException.class)
        .hasMessageContaining("no log files were found in the directory log")
        .message()
        .doesNotContain("\n");
    assertThat(run.world().files("")).as("no file was created").isEmpty();
  }

  @Test
  void reopensNewLogWithoutSegments() throws IOException {
    LogWorld world = new LogWorld(4);
    Log.open(world, LogRun.SMALL, (group, kind, ballot, slot, payload) -> {});
    // Crash before the first segment has been created.
    world.discardTasks();
    world.disk().crash(CrashLoss.EVERYTHING);
    new LogRun(world, new LogModel(), LogRun.SMALL, new Telemetry(), ExpectedContents.RANGE);
    world.settle();
    assertThat(world.files("range-"))
        .containsExactly("log/range-0000000000000001-0000000000000002.log");
  }

  @Test
  void theRangeIsDurableWhenItsSegmentsAreUsed() throws IOException {
    for (int i = 1; i <= SEGMENTS; i++) {
      LogRun run = LogRun.begin(8);
      fill(run, i);
      String range = range(run);
      List<String> segments = segments(run);
      run.world().discardTasks();
      run.world().disk().crash(CrashLoss.EVERYTHING);
      assertThat(range(run)).isEqualTo(range);
      delete(run, List.of(segments.getLast()));
      assertThatThrownBy(run::reopen).hasMessageContaining(segments.getLast());
    }
  }

  @Test
  void aLogWithoutARangeGetsOne() throws IOException {
    LogRun run = closed(5);
    delete(run, List.of(range(run)));
    assertThatThrownBy(run::reopen).hasMessageContaining("missing");
    LogRun next = run.reopen(ExpectedContents.SEGMENT);
    next.world().settle();
    assertThat(next.end()).isTrue();
    delete(next, List.of(segments(next).getFirst()));
    assertThatThrownBy(next::reopen).hasMessageContaining("missing");
  }

  @Test
  void logWithoutRangeRequiresSegment() throws IOException {
    LogRun run = closed(6);
    delete(run, run.world().files(""));
    assertThatThrownBy(() -> run.reopen(ExpectedContents.SEGMENT)).hasMessageContaining("missing");
  }

  /// A release without range files frees segments but leaves the range file unchanged.
  @Test
  void ignoresRangeLeftStaleByOlderRelease() throws IOException {
    LogRun run = closed(7);
    String old = range(run);
    run.world().disk().rename(old, "log/range-0000000000000001-0000000000000002.log");
    assertThatThrownBy(run::reopen).hasMessageContaining("segment-0000000000000001.log");
    run.reopen(ExpectedContents.SEGMENT);
    run.world().settle();
    assertThat(range(run)).isNotEqualTo("log/range-0000000000000001-0000000000000002.log");
    run.reopen();
  }
}

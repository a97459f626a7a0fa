package dev.evenkeel.engine.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.DiskFaults.Operation;
import dev.evenkeel.simulation.SimulatedDisk;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Tests appends, segment management, failures and shutdown of a running log.
class LogTest {
  private static final int SMALL_PAYLOAD = 100;

  private final SplittableRandom random = new SplittableRandom(7);

  @Test
  void acknowledgedRecordsSurvivePowerLoss() throws IOException {
    LogRun run = LogRun.begin(1);
    append(run, 1, 5);
    append(run, 2, 5);
    run.world().settle();
    assertThat(run.model().group(1).durable).isEqualTo(5);
    run.world().disk().crash(CrashLoss.EVERYTHING);
    run.reopen();
    assertThat(run.model().group(1).lastReplayed).isEqualTo(5);
    assertThat(run.model().group(2).lastReplayed).isEqualTo(5);
  }

  @Test
  void recordsThatWaitTogetherShareOneBatch() throws IOException {
    LogRun run = LogRun.begin(2);
    for (int group = 0; group < 8; group++) {
      append(run, group, 3);
    }
    run.world().settle();
    run = run.reopen();
    append(run, 1, 1);
    run.world().settle();
    assertThat(run.events(LogMetrics.SHARED_BATCH)).isBetween(1L, 3L);
  }

  @Test
  void nothingIsAcknowledgedBeforeItsSync() throws IOException {
    LogRun run = LogRun.begin(3);
    append(run, 1, 5);
    run.world().disk().crash(CrashLoss.EVERYTHING);
    assertThat(run.model().group(1).durable).isZero();
    run.reopen();
    assertThat(run.model().group(1).lastReplayed).isZero();
  }

  @Test
  void deferredRecordsWaitForATimerAnotherRecordOrTheClose() throws IOException {
    LogRun run = LogRun.begin(19);
    RecordingListener listener = new RecordingListener(new ArrayList<>());
    LogGroup handle = run.log().group(1, listener);
    handle.appendDeferred((byte) 1, 1, 1, new byte[1]);
    handle.appendDeferred((byte) 1, 1, 2, new byte[1]);
    run.world().settle();
    assertThat(listener.sequences).isEmpty();
    run.world().passTime(Log.DEFERRAL);
    assertThat(listener.sequences).containsExactly(2L);

    handle.appendDeferred((byte) 1, 1, 3, new byte[1]);
    append(run, 2, 1);
    run.world().settle();
    assertThat(listener.sequences).containsExactly(2L, 3L);

    handle.appendDeferred((byte) 1, 1, 4, new byte[1]);
    var ended = run.log().end();
    run.world().settle();
    assertThat(ended).isCompleted();
    assertThat(listener.sequences).containsExactly(2L, 3L, 4L);
  }

  @Test
  void aSyncWaitsForTheEarlierRecordsOfAllGroups() throws IOException {
    LogRun run = LogRun.begin(19);
    append(run, 2, 3);
    run.world().settle();
    run.log()
        .group(1, new RecordingListener(new ArrayList<>()))
        .appendDeferred((byte) 1, 1, 1, new byte[1]);

    var synced = run.log().sync(run.log().appended());
    run.world().settle();
    assertThat(synced).isNotDone();
    assertThat(run.log().durable()).isEqualTo(3);

    run.world().passTime(Log.DEFERRAL);
    assertThat(synced).isCompleted();
    assertThat(run.log().durable()).isEqualTo(4);
  }

  @Test
  void durableReportsAppendNumbersNotSlots() throws IOException {
    LogRun run = LogRun.begin(19);
    RecordingListener listener = new RecordingListener(new ArrayList<>());
    LogGroup handle = run.log().group(1, listener);
    for (long slot : new long[] {7, 3, 7, 1, 3}) {
      assertThat(handle.append((byte) 1, 1, slot, new byte[1])).isEqualTo(AppendOutcome.ACCEPTED);
      run.world().settle();
    }
    assertThat(listener.sequences).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(handle.appended()).isEqualTo(5);
  }

  @Test
  void rejectedAppendGetsNoNumber() throws IOException {
    LogRun run = LogRun.begin(20);
    LogGroup handle = run.handle(1);
    byte[] payload = new byte[LogRun.SMALL.payloadBytesMax()];
    while (handle.append((byte) 1, 1, 1, payload) == AppendOutcome.ACCEPTED) {}
    long accepted = LogRun.SMALL.queueBytesMax() / LogRun.SMALL.batchBytesMax();
    assertThat(handle.appended()).isEqualTo(accepted);
  }

  @Test
  void emptyDirectoryBecomesEmptyLog() throws IOException {
    LogRun run = LogRun.begin(4);
    assertThat(run.log().liveSegments()).isEqualTo(1);
    assertThat(run.log().hasSpace()).isTrue();
    assertThat(run.model().groups()).isEmpty();
  }

  @Test
  void recordsSpreadOverManySegmentsAreReplayedInOrder() throws IOException {
    LogRun run = LogRun.begin(5);
    fill(run, 6);
    run.reopen();
    LogModel.Group group = run.model().group(1);
    assertThat(group.firstReplayed).isEqualTo(1);
    assertThat(group.lastReplayed).isEqualTo(group.appended());
  }

  /// Another log on the same device then waits for at most one chunk to sync.
  @Test
  void largeSegmentIsAllocatedInChunks() throws IOException {
    LogOptions options =
        new LogOptions(
            "log", 20 << 20, 20 << 20, 16 << 10, 48 << 10, 16 << 10, 0, Duration.ofSeconds(1));
    LogWorld world = new LogWorld(6);
    new LogRun(world, new LogModel(), options, new Telemetry(), ExpectedContents.NOTHING);
    int allocated = 0;
    while (world.step()) {
      int now = longestFile(world.disk());
      assertThat(now - allocated).isLessThanOrEqualTo(8 << 20);
      allocated = now;
    }
    assertThat(allocated).isEqualTo(20 << 20);
  }

  private static int longestFile(SimulatedDisk disk) throws IOException {
    int longest = 0;
    for (String name : disk.files()) {
      longest = Math.max(longest, disk.contents(name).length);
    }
    return longest;
  }

  @Test
  void releasedSegmentsAreReused() throws IOException {
    LogRun run = LogRun.begin(6);
    for (int round = 0; round < 10; round++) {
      fill(run, 3);
      run.release(1, run.model().group(1).durable);
      run.world().settle();
    }
    assertThat(run.log().liveSegments()).isEqualTo(1);
    assertThat(run.events(LogMetrics.SEGMENT_REUSED)).isPositive();
    assertThat(run.world().files("range-")).hasSize(1);
    assertThat(run.world().files("")).hasSizeLessThanOrEqualTo(3 + LogRun.SMALL.sparesMax());
    run.reopen();
  }

  @Test
  void segmentStaysUntilEveryGroupReleasedIt() throws IOException {
    LogRun run = LogRun.begin(7);
    append(run, 2, 1);
    fill(run, 3);
    run.release(1, run.model().group(1).durable);
    run.world().settle();
    int pinned = run.log().liveSegments();
    run.release(2, 1);
    run.world().settle();
    assertThat(pinned).isGreaterThanOrEqualTo(3);
    assertThat(run.log().liveSegments()).isEqualTo(1);
  }

  @Test
  void droppedGroupPinsNothing() throws IOException {
    LogRun run = LogRun.begin(8);
    append(run, 2, 1);
    fill(run, 3);
    run.release(1, run.model().group(1).durable);
    run.log().drop(2);
    run.world().settle();
    assertThat(run.log().liveSegments()).isEqualTo(1);
  }

  @Test
  void failedSyncFailsLogPermanently() throws IOException {
    LogRun run = LogRun.begin(9);
    append(run, 1, 1);
    run.world().settle();
    run.world().disk().faults().failNext(Operation.SYNC);
    append(run, 1, 1);
    run.world().settle();
    assertThat(run.model().group(1).durable).isEqualTo(1);
    assertThat(run.model().group(1).failures).isEqualTo(1);
    assertThat(run.log().failure()).hasMessageContaining("SYNC of log/segment-");
    assertThat(append(run, 1, 1)).isEqualTo(AppendOutcome.FAILED);
    run.world().passTime(Duration.ofMinutes(1));
    assertThat(append(run, 1, 1)).isEqualTo(AppendOutcome.FAILED);
    assertThat(run.end()).isTrue();
  }

  @Test
  void failureReachesEarlierAndLaterListeners() throws IOException {
    LogRun run = LogRun.begin(10);
    List<IOException> failures = new ArrayList<>();
    run.log().onFailure(failures::add);
    run.world().disk().faults().failNext(Operation.WRITE);
    append(run, 1, 1);
    run.world().settle();
    run.log().onFailure(failures::add);
    assertThat(failures).hasSize(2).containsOnly(run.log().failure());
  }

  @Test
  void groupOpenedAfterFailureIsNotified() throws IOException {
    LogRun run = LogRun.begin(10);
    run.world().disk().faults().failNext(Operation.WRITE);
    append(run, 1, 1);
    run.world().settle();
    run.handle(2);
    run.world().settle();
    assertThat(run.model().group(2).failures).isEqualTo(1);
  }

  @Test
  void recordsRecoveredAfterFailedSyncAreMadeDurable() throws IOException {
    LogRun run = LogRun.begin(11);
    append(run, 1, 3);
    run.world().settle();
    run.world().disk().faults().failNext(Operation.SYNC);
    append(run, 1, 3);
    run.world().settle();
    run.world().disk().kill();
    LogRun second = run.reopen();
    run.world().settle();
    long found = run.model().group(1).lastReplayed;
    run.world().disk().crash(CrashLoss.EVERYTHING);
    second.reopen();
    assertThat(run.model().group(1).lastReplayed).isEqualTo(found);
  }

  /// Recovery finds a record whose sync failed and is killed while copying it to a spare. The
  /// record then disappears from the page cache, and the next recovery's copy must not bring it
  /// back.
  @Test
  void interruptedCopyResurrectsNoRecords() throws IOException {
    LogRun run = LogRun.begin(12);
    fill(run, 3);
    run.release(1, run.model().group(1).durable);
    append(run, 1, 1);
    run.world().settle();
    long durable = run.model().group(1).durable;
    run.world().disk().faults().failNext(Operation.SYNC);
    append(run, 1, 1);
    run.world().settle();
    assertThat(run.world().files("spare-")).isNotEmpty();
    LogRun second = run.reopen();
    assertThat(run.model().group(1).lastReplayed).isEqualTo(durable + 1);
    String segment = run.world().files("segment-").getLast();
    byte[] damaged = damageLastBatch(run.world().disk(), segment);
    LogRun third = second.reopen();
    assertThat(run.model().group(1).lastReplayed).isEqualTo(durable);
    while (Arrays.equals(run.world().disk().contents(segment), damaged)) {
      assertThat(run.world().step()).as("the copy replaces the segment").isTrue();
    }
    third.reopen();
    assertThat(run.model().group(1).lastReplayed).isEqualTo(durable);
  }

  /// Flips a bit in the segment's last non-zero byte.
  ///
  /// @return the file's contents afterwards
  private static byte[] damageLastBatch(SimulatedDisk disk, String segment) throws IOException {
    byte[] bytes = disk.contents(segment);
    int last = bytes.length - 1;
    while (bytes[last] == 0) {
      last--;
    }
    disk.flip(segment, last, 0);
    return disk.contents(segment);
  }

  @Test
  void mostSparesAreDeletedBeforeTheDiskIsFull() throws IOException {
    LogOptions options =
        new LogOptions(
            "log", 32 << 10, 32 << 10, 16 << 10, 48 << 10, 16 << 10, 5, Duration.ofSeconds(1));
    LogRun run = LogRun.begin(6, options);
    fill(run, 7);
    run.release(1, run.model().group(1).durable);
    run.world().passTime(options.spaceCheckInterval());
    assertThat(run.world().files("spare-")).hasSize(5);

    run.world().disk().faults().capacityBytes(512 << 10);
    run.world().passTime(options.spaceCheckInterval());

    assertThat(run.world().files("spare-")).hasSize(2);
    run.reopen();
  }

  @Test
  void fullDiskRejectsAppendsUntilSpaceIsFreed() throws IOException {
    LogRun run = LogRun.begin(12);
    append(run, 1, 1);
    run.world().settle();
    run.world().disk().faults().capacityBytes(0);
    run.world().passTime(LogRun.SMALL.spaceCheckInterval());
    assertThat(append(run, 1, 1)).isEqualTo(AppendOutcome.DISK_FULL);
    assertThat(run.log().hasSpace()).isFalse();
    run.world().disk().faults().capacityBytes(Long.MAX_VALUE);
    run.world().passTime(LogRun.SMALL.spaceCheckInterval());
    assertThat(append(run, 1, 1)).isEqualTo(AppendOutcome.ACCEPTED);
    run.world().settle();
    assertThat(run.model().group(1).durable).isEqualTo(2);
  }

  @Test
  void acceptedRecordsStillFitWhenDiskFillsUp() throws IOException {
    LogOptions roomy =
        new LogOptions(
            "log", 256 << 10, 256 << 10, 16 << 10, 64 << 10, 0, 2, Duration.ofSeconds(1));
    LogRun run = LogRun.begin(13, roomy);
    // Limit the disk to the two existing segments, so that a third cannot be created.
    run.world().disk().faults().capacityBytes(512 << 10);
    AppendOutcome outcome = AppendOutcome.ACCEPTED;
    while (outcome == AppendOutcome.ACCEPTED) {
      outcome = append(run, 1, 1);
      run.world().step();
      if (outcome == AppendOutcome.OVERLOADED) {
        run.world().settle();
        outcome = AppendOutcome.ACCEPTED;
      }
    }
    assertThat(outcome).isEqualTo(AppendOutcome.DISK_FULL);
    run.world().settle();
    LogModel.Group group = run.model().group(1);
    assertThat(group.durable).isEqualTo(group.appended()).isGreaterThan(100);
  }

  @Test
  void rejectsAppendWhenQueueIsFull() throws IOException {
    LogRun run = LogRun.begin(14);
    AppendOutcome outcome = AppendOutcome.ACCEPTED;
    while (outcome == AppendOutcome.ACCEPTED) {
      outcome = append(run, 1, 1);
    }
    assertThat(outcome).isEqualTo(AppendOutcome.OVERLOADED);
    run.world().settle();
    assertThat(run.log().pendingBytes()).isZero();
    assertThat(append(run, 1, 1)).isEqualTo(AppendOutcome.ACCEPTED);
  }

  @Test
  void oversizedRecordThrows() throws IOException {
    LogRun run = LogRun.begin(15);
    int tooLong = LogRun.SMALL.payloadBytesMax() + 1;
    assertThatThrownBy(() -> run.handle(1).append((byte) 0, 0, 1, new byte[tooLong]))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(run.model().append(run.handle(1), tooLong - 1, random))
        .isEqualTo(AppendOutcome.ACCEPTED);
    run.world().settle();
    assertThat(run.model().group(1).durable).isEqualTo(1);
  }

  @Test
  void closeWritesPendingRecords() throws IOException {
    LogRun run = LogRun.begin(16);
    append(run, 1, 10);
    assertThat(run.end()).isTrue();
    assertThat(run.model().group(1).durable).isEqualTo(10);
    assertThat(append(run, 1, 1)).isEqualTo(AppendOutcome.CLOSED);
    run.world().disk().crash(CrashLoss.EVERYTHING);
    run.reopen();
    assertThat(run.model().group(1).lastReplayed).isEqualTo(10);
  }

  @Test
  void repeatedReopeningDoesNotGrowLog() throws IOException {
    LogRun run = LogRun.begin(17);
    append(run, 1, 1);
    run.end();
    byte[] first = run.world().disk().contents(run.world().files("segment-").getFirst());
    for (int i = 0; i < 3; i++) {
      run = run.reopen();
      run.world().settle();
      run.end();
    }
    byte[] last = run.world().disk().contents(run.world().files("segment-").getFirst());
    assertThat(last).isEqualTo(first);
  }

  /// The process keeps running and may reopen the log immediately.
  @Test
  void logThatHasEndedTouchesNoFile() throws IOException {
    for (int seed = 0; seed < 100; seed++) {
      LogRun first = LogRun.begin(seed);
      first.end();
      LogRun run = first.reopen();
      CompletableFuture<Void> ended = run.log().end();
      while (!ended.isDone()) {
        assertThat(run.world().step()).isTrue();
      }
      List<String> left = run.world().files("");
      run.world().settle();
      assertThat(run.world().files("")).as("seed " + seed).isEqualTo(left);
    }
  }

  @Test
  void replayedPayloadIsReadOnly() throws IOException {
    LogRun run = LogRun.begin(18);
    append(run, 1, 1);
    run.end();
    run.world().discardTasks();
    LogReplay replay =
        (group, kind, ballot, slot, payload) -> assertThat(payload).matches(ByteBuffer::isReadOnly);
    Log.open(run.world(), LogRun.SMALL, replay);
  }

  private record RecordingListener(List<Long> sequences) implements LogListener {
    @Override
    public void durable(long sequence) {
      sequences.add(sequence);
    }

    @Override
    public void failed(IOException cause) {
      throw new AssertionError(cause);
    }
  }

  private AppendOutcome append(LogRun run, long group, int records) {
    AppendOutcome outcome = AppendOutcome.ACCEPTED;
    for (int i = 0; i < records; i++) {
      outcome = run.model().append(run.handle(group), SMALL_PAYLOAD, random);
    }
    return outcome;
  }

  /// Appends to group 1 until the log has grown by `segments` live segments.
  private void fill(LogRun run, int segments) {
    int target = run.log().liveSegments() + segments;
    while (run.log().liveSegments() < target) {
      run.model().append(run.handle(1), 3_000, random);
      run.world().settle();
    }
  }
}

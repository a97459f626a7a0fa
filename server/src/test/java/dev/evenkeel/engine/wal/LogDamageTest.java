package dev.evenkeel.engine.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.simulation.PowerLoss;
import dev.evenkeel.simulation.SimulatedDisk;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Tests recovery from damage: a torn tail is dropped, and any other damage is reported.
class LogDamageTest {
  private static final String SEGMENT = "log/segment-0000000000000001.log";
  private static final int LAST_BATCH = 3 * SegmentFormat.BLOCK_BYTES;
  private static final List<Long> FOUR = List.of(1L, 2L, 3L, 4L);
  private static final List<Long> SIX = List.of(1L, 2L, 3L, 4L, 5L, 6L);

  static final LogListener NOOP_LISTENER =
      new LogListener() {
        @Override
        public void durable(long sequence) {}

        @Override
        public void failed(IOException cause) {}
      };

  private final SplittableRandom random = new SplittableRandom(11);

  @Test
  void truncatedFileKeepsAllRecordsOrIsCorrupt() throws IOException {
    SimulatedDisk disk = threeBatches(1).world().disk();
    int end = LAST_BATCH + SegmentFormat.BLOCK_BYTES;
    for (int cut = SegmentFormat.BLOCK_BYTES; cut < end + 512; cut += 64) {
      SimulatedDisk copy = truncated(disk, cut);
      if (cut <= end) {
        assertThatThrownBy(() -> slots(copy))
            .as("cut at %d", cut)
            .hasMessageContaining("is truncated");
      } else {
        assertThat(slots(copy)).isEqualTo(SIX);
        assertThat(slots(copy)).isEqualTo(SIX);
      }
    }
  }

  @Test
  void sealedFileThatHasLostOnlyUnusedBlocksGetsThemBack() throws IOException {
    SimulatedDisk disk = threeBatches(1).world().disk().durableCopy();
    assertThat(slots(disk)).isEqualTo(SIX);
    int size = disk.contents(SEGMENT).length;
    SimulatedDisk copy = truncated(disk, size - 512);
    assertThat(slots(copy)).isEqualTo(SIX);
    assertThat(copy.contents(SEGMENT)).hasSize(size);
  }

  @Test
  void dropsOnlyLastBatchWhenTornAnywhere() throws IOException {
    SimulatedDisk disk = threeBatches(1).world().disk();
    int recordsEnd = LAST_BATCH + RecordFormat.bytes(40) + RecordFormat.HEADER_BYTES + 40;
    for (int cut = LAST_BATCH; cut < LAST_BATCH + SegmentFormat.BLOCK_BYTES; cut++) {
      SimulatedDisk copy = disk.durableCopy();
      zero(copy, cut, LAST_BATCH + SegmentFormat.BLOCK_BYTES);
      List<Long> expected = isSame(disk, copy, recordsEnd) ? SIX : FOUR;
      assertThat(slots(copy)).as("cut at %d", cut).isEqualTo(expected);
      assertThat(slots(copy)).as("cut at %d, second time", cut).isEqualTo(expected);
    }
  }

  @Test
  void lastBatchThatIsMissingFromThePageCacheIsKept() throws IOException {
    SimulatedDisk disk = threeBatches(1).world().disk();
    byte[] stale = disk.contents(SEGMENT);
    Arrays.fill(stale, LAST_BATCH, stale.length, (byte) 0);
    disk.cacheStalePages(SEGMENT, stale);
    assertThat(slots(disk)).isEqualTo(SIX);
    assertThat(slots(disk.durableCopy())).isEqualTo(SIX);
  }

  /// The log ends in a seal, which is followed by the intact second half of a torn batch.
  @Test
  void powerLossDuringARepairIsNeverReportedAsCorruption() throws IOException {
    CrashLoss damaging = new CrashLoss(0, 1, 0, 1, false);
    for (int seed = 0; seed < 40; seed++) {
      for (int operation = 1; operation < 40; operation++) {
        SimulatedDisk disk = SimulatedDisk.inline(seed);
        appendTwoBlocks(disk, (byte) 1);
        appendTwoBlocks(disk, (byte) 2);
        int second = LAST_BATCH + SegmentFormat.BLOCK_BYTES;
        zero(disk, second, second + SegmentFormat.BLOCK_BYTES);
        disk.open(SEGMENT).sync(_ -> {});
        disk.faults().powerLossAtOperation(operation);
        var _ = catchThrowableOfType(PowerLoss.class, () -> slots(disk));
        disk.crash(damaging);
        disk.faults().heal();
        assertThat(slots(disk)).isEqualTo(FOUR);
      }
    }
  }

  @Test
  void lastBatchWithoutItsBeginningIsDropped() throws IOException {
    SimulatedDisk disk = threeBatches(2).world().disk();
    for (int length = Integer.BYTES; length <= RecordFormat.bytes(40); length++) {
      SimulatedDisk copy = disk.durableCopy();
      zero(copy, LAST_BATCH, LAST_BATCH + length);
      assertThat(slots(copy)).isEqualTo(FOUR);
      assertThat(slots(copy)).isEqualTo(FOUR);
    }
  }

  private static final class Salvaged implements LogSalvage.Visitor {
    private boolean hasGap;
    private boolean isDamaged;

    @Override
    public void record(long group, byte kind, long ballot, long slot, ByteBuffer payload) {}

    @Override
    public void onGap() {
      hasGap = true;
    }

    @Override
    public void onDamage() {
      isDamaged = true;
    }
  }

  @Test
  void salvageReportsAHoleAsDamageUnlessItIsInTheLastBatch() throws IOException {
    SimulatedDisk disk = threeBatches(2).world().disk();
    for (int batch = SegmentFormat.BLOCK_BYTES;
        batch <= LAST_BATCH;
        batch += SegmentFormat.BLOCK_BYTES) {
      SimulatedDisk copy = disk.durableCopy();
      zero(copy, batch, batch + RecordFormat.HEADER_BYTES);
      Salvaged found = new Salvaged();
      LogSalvage.read(copy, "log", found);
      assertThat(found.hasGap).isTrue();
      assertThat(found.isDamaged).as("hole at %d", batch).isEqualTo(batch < LAST_BATCH);
    }
  }

  /// The second half of a torn batch remains on disk. Then only the first half of another batch
  /// with the same layout is written at the same offset.
  @Test
  void halvesOfTwoTornBatchesAreNeverCombined() throws IOException {
    SimulatedDisk disk = SimulatedDisk.inline(14);
    appendTwoBlocks(disk, (byte) 1);
    appendTwoBlocks(disk, (byte) 2);
    int second = LAST_BATCH + SegmentFormat.BLOCK_BYTES; // after the seal written by the second run
    zero(disk, second, second + SegmentFormat.BLOCK_BYTES);
    byte[] torn = appendTwoBlocks(disk, (byte) 3);
    try (Disk.File file = disk.open(SEGMENT)) {
      int half = second + SegmentFormat.BLOCK_BYTES;
      file.write(half, ByteBuffer.wrap(torn, half, SegmentFormat.BLOCK_BYTES));
    }
    assertThat(slots(disk)).isEqualTo(FOUR);
  }

  @Test
  void everyFlippedBitBeforeTheLastBatchIsReported() throws IOException {
    LogRun run = threeBatches(3);
    String segment = run.world().files("segment-").getFirst();
    for (int batch = 1; batch <= 2; batch++) {
      int begin = batch * SegmentFormat.BLOCK_BYTES;
      for (int record = 0; record < 2; record++) {
        int at = begin + record * RecordFormat.bytes(40);
        for (int i = 0; i < RecordFormat.HEADER_BYTES + 40; i++) {
          assertReported(run, segment, at + i, begin);
        }
      }
    }
  }

  @Test
  void everyFlippedBitOfTheHeaderIsReported() throws IOException {
    LogRun run = threeBatches(4);
    String segment = run.world().files("segment-").getFirst();
    for (int i = 0; i < 40; i++) {
      assertReported(run, segment, i, 0);
    }
  }

  @Test
  void damageBeforeASealIsReportedInTheLastBatchToo() throws IOException {
    LogRun run = threeBatches(5).reopen();
    run.end();
    run.world().discardTasks();
    String segment = run.world().files("segment-").getFirst();
    byte[] contents = run.world().disk().contents(segment);
    int seal = LAST_BATCH + SegmentFormat.BLOCK_BYTES;
    assertThat(RecordFormat.isSeal(ByteBuffer.wrap(contents), seal)).isTrue();
    assertReported(run, segment, LAST_BATCH + 60, LAST_BATCH);
  }

  @Test
  void errorIsOneLineWithFileAndOffset() throws IOException {
    LogRun run = threeBatches(6);
    String segment = run.world().files("segment-").getFirst();
    run.world().disk().flip(segment, SegmentFormat.BLOCK_BYTES + 5, 3);
    assertThatThrownBy(run::reopen)
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining(segment + " at offset 4096")
        .hasMessageContaining("batch 2 after it is intact")
        .hasMessageContaining("restore")
        .message()
        .doesNotContain("\n");
  }

  @Test
  void failedRecoveryChangesNothing() throws IOException {
    LogRun run = threeBatches(7);
    String segment = run.world().files("segment-").getFirst();
    run.world().disk().flip(segment, SegmentFormat.BLOCK_BYTES + 5, 3);
    byte[] before = run.world().disk().contents(segment);
    assertThatThrownBy(run::reopen).isInstanceOf(CorruptLogException.class);
    assertThat(run.world().disk().contents(segment)).isEqualTo(before);
  }

  @Test
  void missingSegmentIsReported() throws IOException {
    LogRun run = LogRun.begin(8);
    fillSegments(run, 4);
    run.world().disk().delete(run.world().files("segment-").get(1));
    assertThatThrownBy(run::reopen)
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining("segment-0000000000000002.log")
        .hasMessageContaining("missing");
  }

  @Test
  void damageInAFullSegmentIsReported() throws IOException {
    LogRun run = LogRun.begin(9);
    fillSegments(run, 3);
    String first = run.world().files("segment-").getFirst();
    byte[] contents = run.world().disk().contents(first);
    int last = lastBatchAt(contents);
    run.world().disk().flip(first, last + 50, 0);
    assertThatThrownBy(run::reopen)
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining(first + " at offset " + last)
        .hasMessageContaining("segment-0000000000000002.log");
  }

  @Test
  void segmentUnderAnotherNumberIsReported() throws IOException {
    LogRun run = threeBatches(10);
    run.world()
        .disk()
        .rename(run.world().files("segment-").getLast(), "log/spare-0000000000000009.log");
    run.world()
        .disk()
        .rename(run.world().files("segment-").getFirst(), "log/segment-0000000000000007.log");
    assertThatThrownBy(() -> run.reopen(ExpectedContents.NOTHING))
        .hasMessageContaining("segment 1 according to its header");
  }

  @Test
  void unknownVersionIsNotReportedAsCorruption() throws IOException {
    LogRun run = threeBatches(11);
    String segment = run.world().files("segment-").getFirst();
    byte[] bytes = run.world().disk().contents(segment);
    ByteBuffer block = ByteBuffer.wrap(bytes, 0, SegmentFormat.BLOCK_BYTES).slice();
    block.putInt(8, 9).putInt(12, SegmentFormat.checksum(block));
    try (Disk.File file = run.world().disk().open(segment)) {
      file.write(0, block);
    }
    assertThatThrownBy(run::reopen)
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(CorruptLogException.class)
        .hasMessageContaining(segment)
        .hasMessageContaining("version 9");
  }

  @Test
  void oldRecordsInReusedSegmentAreIgnored() throws IOException {
    LogRun run = LogRun.begin(12);
    for (int round = 0; round < 4; round++) {
      fillSegments(run, 3);
      run.release(1, run.model().group(1).durable);
      run.world().settle();
    }
    assertThat(run.events(LogMetrics.SEGMENT_REUSED)).isPositive();
    run = run.reopen();
    LogModel.Group group = run.model().group(1);
    assertThat(group.lastReplayed).isEqualTo(group.appended());
  }

  @Test
  void removesUnfinishedFilesAndWrongSizedSpares() throws IOException {
    LogRun run = threeBatches(13);
    run.world().disk().open("log/unfinished-0000000000000002.log").close();
    run.world().disk().open("log/spare-0000000000000003.log").close();
    run.reopen();
    run.world().settle();
    assertThat(run.world().files("unfinished-")).isEmpty();
    assertThat(run.world().files("spare-")).doesNotContain("log/spare-0000000000000003.log");
  }

  /// Writes slots 1 to 6 of group 1 as three batches of two records, then kills the process. The
  /// batches occupy consecutive blocks after the segment header.
  private LogRun threeBatches(long seed) throws IOException {
    LogRun run = LogRun.begin(seed);
    for (int batch = 0; batch < 3; batch++) {
      run.model().append(run.handle(1), 40, random);
      run.model().append(run.handle(1), 40, random);
      run.world().settle();
    }
    run.world().discardTasks();
    run.world().disk().kill();
    return run;
  }

  private void fillSegments(LogRun run, int segments) {
    int target = run.log().liveSegments() + segments;
    while (run.log().liveSegments() < target) {
      run.model().append(run.handle(1), 3_000, random);
      run.world().settle();
    }
  }

  private static void assertReported(LogRun run, String segment, long position, long batch)
      throws IOException {
    int bit = (int) (position % 8);
    run.world().disk().flip(segment, position, bit);
    assertThatThrownBy(run::reopen)
        .as("flipped bit %d of byte %d", bit, position)
        .isInstanceOfSatisfying(
            CorruptLogException.class,
            report -> {
              assertThat(report.file()).isEqualTo(segment);
              assertThat(report.offset()).isEqualTo(batch);
            });
    run.world().disk().flip(segment, position, bit);
  }

  /// Opens the log, writes a two-block batch of four records, and kills the process. Returns the
  /// segment's contents from just before that batch.
  private static byte[] appendTwoBlocks(SimulatedDisk disk, byte content) throws IOException {
    LogWorld world = new LogWorld(disk);
    Log log = Log.open(world, LogRun.SMALL, (group, kind, ballot, slot, payload) -> {});
    world.settle();
    byte[] before = disk.contents(SEGMENT);
    LogGroup group = log.group(1, NOOP_LISTENER);
    byte[] payload = new byte[SegmentFormat.BLOCK_BYTES / 2 - RecordFormat.HEADER_BYTES];
    Arrays.fill(payload, content);
    for (long slot = 1; slot <= 4; slot++) {
      group.append((byte) 0, 0, slot, payload);
    }
    world.settle();
    disk.kill();
    return before;
  }

  /// Opens the log on the disk and returns the replayed slots.
  private static List<Long> slots(SimulatedDisk disk) throws IOException {
    List<Long> slots = new ArrayList<>();
    LogWorld world = new LogWorld(disk);
    Log.open(world, LogRun.SMALL, (group, kind, ballot, slot, payload) -> slots.add(slot));
    world.settle();
    return slots;
  }

  private static void zero(SimulatedDisk disk, int from, int to) throws IOException {
    try (Disk.File file = disk.open(SEGMENT)) {
      file.write(from, ByteBuffer.allocate(to - from));
    }
  }

  /// Whether the segment is identical on both disks up to offset `end`.
  private static boolean isSame(SimulatedDisk one, SimulatedDisk other, int end)
      throws IOException {
    return Arrays.equals(one.contents(SEGMENT), 0, end, other.contents(SEGMENT), 0, end);
  }

  private static int lastBatchAt(byte[] segment) {
    ByteBuffer bytes = ByteBuffer.wrap(segment);
    int last = 0;
    for (int at = SegmentFormat.BLOCK_BYTES; at < segment.length; at += SegmentFormat.BLOCK_BYTES) {
      if (RecordFormat.batch(bytes, at) > 0) {
        last = at;
      }
    }
    return last;
  }

  private static SimulatedDisk truncated(SimulatedDisk disk, int size) throws IOException {
    SimulatedDisk copy = disk.durableCopy();
    copy.delete(SEGMENT);
    try (Disk.File file = copy.open(SEGMENT)) {
      file.write(0, ByteBuffer.wrap(disk.contents(SEGMENT), 0, size));
      file.sync(_ -> {});
    }
    return copy;
  }
}

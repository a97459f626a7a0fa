package dev.evenkeel.engine.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Tests reading records back, and which groups pin old segments.
class LogReadTest {
  private final SplittableRandom random = new SplittableRandom(5);

  @Test
  void recordsAreReadInSlotOrderAcrossSegments() throws IOException {
    LogRun run = LogRun.begin(1);
    fill(run, 3);
    long last = run.model().group(1).highestSlot();
    assertThat(slots(run.read(1, 3, last - 1, 1 << 20)))
        .startsWith(3L)
        .hasSize((int) last - 4)
        .endsWith(last - 2);
    run.model().group(1).requireRead(run.readFrom(1, 1, 5_000));
  }

  @Test
  void readsLatestRecordPerSlotAndSkipsNotes() throws IOException {
    LogRun run = LogRun.begin(2);
    LogGroup handle = run.handle(1);
    append(run, 1, 5);
    for (int i = 0; i < 20; i++) {
      run.model().appendAgain(handle, 30, random);
      run.model().appendNote(handle, 30, random);
      run.world().settle();
    }
    List<LogRecord> read = run.readFrom(1, 1, 100);
    assertThat(slots(read)).containsExactly(1L, 2L, 3L, 4L, 5L);
    run.model().group(1).requireRead(read);
    run = run.reopen();
    assertThat(run.model().group(1).lastReplayed).isEqualTo(45);
    run.model().group(1).requireRead(run.readFrom(1, 1, 100));
  }

  @Test
  void slotsWithoutARecordAreLeftOut() throws IOException {
    LogRun run = LogRun.begin(3);
    LogGroup handle = run.log().group(9, LogDamageTest.NOOP_LISTENER);
    for (long slot : new long[] {8, 2, 5}) {
      handle.append((byte) 1, 1, slot, new byte[1]);
    }
    run.world().settle();
    LogRead read = handle.read(0, 8, 100);
    assertThat(read).isInstanceOf(LogRead.Records.class);
    assertThat(slots(((LogRead.Records) read).records())).containsExactly(2L, 5L);
    assertThat(handle.read(9, 100, 100)).isEqualTo(new LogRead.Records(List.of()));
  }

  @Test
  void onlyDurableRecordsAreRead() throws IOException {
    LogRun run = LogRun.begin(4);
    append(run, 1, 2);
    run.world().settle();
    append(run, 1, 2);
    assertThat(slots(run.readFrom(1, 1, 1_000))).containsExactly(1L, 2L);
    run.world().settle();
    assertThat(slots(run.readFrom(1, 1, 1_000))).containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void firstRecordIsReadHoweverLongItIs() throws IOException {
    LogRun run = LogRun.begin(5);
    append(run, 1, 3);
    run.world().settle();
    assertThat(slots(run.read(1, 2, 9, 1))).containsExactly(2L);
    assertThat(slots(run.read(1, 1, 9, 200))).containsExactly(1L, 2L);
  }

  @Test
  void releasedSlotsAndDroppedGroupsAreGone() throws IOException {
    LogRun run = LogRun.begin(6);
    append(run, 1, 4);
    run.world().settle();
    run.release(1, 2);
    assertThat(run.handle(1).read(2, 9, 1_000)).isEqualTo(new LogRead.Gone());
    assertThat(slots(run.readFrom(1, 3, 1_000))).containsExactly(3L, 4L);
    run.log().drop(1);
    assertThat(run.handle(1).read(3, 9, 1_000)).isEqualTo(new LogRead.Gone());
  }

  @Test
  void slotThatWasReleasedBeforeItWasDurableIsGone() throws IOException {
    LogRun run = LogRun.begin(7);
    append(run, 1, 4);
    run.release(1, 3);
    run.world().settle();
    assertThat(run.handle(1).read(3, 9, 1_000)).isEqualTo(new LogRead.Gone());
    assertThat(slots(run.readFrom(1, 4, 1_000))).containsExactly(4L);
  }

  @Test
  void groupWithNothingUnreleasedKeepsNothing() throws IOException {
    LogRun run = LogRun.begin(12);
    append(run, 1, 4);
    run.world().settle();
    assertThat(run.handle(1).offsets).isNotNull();
    run.release(1, 6);
    assertThat(run.handle(1).offsets).isNull();
    append(run, 1, 2);
    run.world().settle();
    assertThat(run.handle(1).offsets).isNull();
  }

  @Test
  void damageIsReportedWithFileAndOffset() throws IOException {
    LogRun run = LogRun.begin(8);
    append(run, 1, 2);
    run.world().settle();
    String segment = run.world().files("segment-").getFirst();
    int second = SegmentFormat.BLOCK_BYTES + RecordFormat.bytes(100);
    run.world().disk().flip(segment, second + 70, 3);
    assertThat(slots(run.read(1, 1, 2, 1_000))).containsExactly(1L);
    assertThatThrownBy(() -> run.read(1, 1, 3, 1_000))
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining(segment + " at offset " + second)
        .hasMessageContaining("slot 2 of group 1");
  }

  @Test
  void segmentThatIsReadIsNotFreed() throws IOException {
    RecordLocator locator = new RecordLocator();
    locator.open(new SegmentFormat.Identity(7, 1, 1 << 20), SegmentFormat.BLOCK_BYTES);
    locator.recovered(1, 5, SlotOffsets.location(7, 4096));
    LogGroup group = LogRun.begin(11).handle(1);
    locator.adopt(group);
    assertThat(locator.lend(group, 5, 6)).isNotNull();
    assertThat(locator.lend(group, 5, 6)).isNotNull();
    locator.release(group, 5);
    assertThat(locator.tryRemove(7)).isFalse();
    locator.returnLoan(7);
    assertThat(locator.tryRemove(7)).isFalse();
    locator.returnLoan(7);
    assertThat(locator.tryRemove(7)).isTrue();
  }

  @Test
  void groupThatPinsOldSegmentsIsNamedAndCarriesItsRecordsForward() throws IOException {
    LogRun run = LogRun.begin(9);
    append(run, 2, 3);
    fill(run, 4);
    run.release(1, run.model().group(1).durable);
    run.world().settle();
    assertThat(run.log().liveSegments()).isGreaterThanOrEqualTo(4);
    CompletableFuture<LogPins> pins = run.log().pins(2);
    run.world().settle();
    assertThat(pins.join().groups()).containsExactly(2L);
    assertThat(pins.join().segment()).isEqualTo(run.log().liveSegments() - 1);
    run.model().carry(run.handle(2), pins.join().segment());
    run.world().settle();
    assertThat(run.model().group(2).carried).isEqualTo(3);
    assertThat(run.log().liveSegments()).isLessThanOrEqualTo(2);
    assertThat(slots(run.readFrom(2, 1, 1_000))).containsExactly(1L, 2L, 3L);
    LogRun second = run.reopen();
    assertThat(slots(second.readFrom(2, 1, 1_000))).containsExactly(1L, 2L, 3L);
  }

  @Test
  void segmentFromWhichRecordsWereNotCarriedForwardStays() throws IOException {
    LogRun run = LogRun.begin(13);
    append(run, 2, 1);
    fill(run, 3);
    CompletableFuture<LogPins> pins = run.log().pins(1);
    run.world().settle();
    append(run, 2, 1);
    fill(run, 3);
    run.model().group(2).carried = 1;
    run.handle(2).releaseBefore(pins.join().segment());
    run.release(1, run.model().group(1).durable);
    run.world().settle();
    assertThat(slots(run.readFrom(2, 1, 1_000))).containsExactly(2L);
    run = run.reopen();
    assertThat(run.model().group(2).firstReplayed).isEqualTo(2);
  }

  @Test
  void recentSegmentsAreNotReportedAsPinned() throws IOException {
    LogRun run = LogRun.begin(10);
    append(run, 2, 3);
    run.world().settle();
    CompletableFuture<LogPins> pins = run.log().pins(1);
    run.world().settle();
    assertThat(pins.join().groups()).isEmpty();
  }

  private void append(LogRun run, long group, int records) {
    for (int i = 0; i < records; i++) {
      run.model().append(run.handle(group), 100, random);
    }
  }

  /// Appends to group 1 until the log has grown by `segments` live segments.
  private void fill(LogRun run, int segments) {
    int target = run.log().liveSegments() + segments;
    while (run.log().liveSegments() < target) {
      run.model().append(run.handle(1), 3_000, random);
      run.world().settle();
    }
  }

  private static List<Long> slots(List<LogRecord> records) {
    return records.stream().map(LogRecord::slot).toList();
  }
}

package dev.evenkeel.engine.storage;

import static dev.evenkeel.engine.storage.DeletedEntriesTest.key;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class EmptyRangesTest {
  private final EmptyRanges empty = new EmptyRanges();

  @Test
  void addedRangeExcludesAWriteInProgress() {
    List<KeyRange> write = List.of(range(5, 6));
    empty.beginWrite(write);
    empty.add(range(0, 10), empty.mark());
    empty.endWrite(write);
    assertThat(skip(0, empty.mark())).isEqualTo(5);
    assertThat(skip(6, empty.mark())).isEqualTo(10);
  }

  @Test
  void olderSnapshotStopsAtAKeyThatWasDeletedSince() {
    long older = empty.mark();
    write(5);
    empty.add(range(0, 10), empty.mark());
    assertThat(skip(0, older)).isEqualTo(5);
    assertThat(skip(0, empty.mark())).isEqualTo(10);
  }

  @Test
  void snapshotOlderThanTheHistoryNeitherAddsNorSkips() {
    long older = empty.mark();
    for (int i = 0; i <= EmptyRanges.RECENT_CHANGES_MAX; i++) {
      write(9 + i);
    }
    empty.add(range(0, 10), older);
    assertThat(skip(0, empty.mark())).isZero();
    empty.add(range(0, 10), empty.mark());
    assertThat(skip(0, older)).isZero();
  }

  @Test
  void appendsEvictTheirOwnPiecesAndKeepTheHead() {
    empty.add(range(0, 1_000_000), empty.mark());
    for (int i = 0; i < EmptyRanges.RANGES_MAX; i++) {
      write(100 + 2 * i);
    }
    assertThat(skip(0, empty.mark())).isEqualTo(100);
    assertThat(skip(500_000, empty.mark())).isEqualTo(500_000);
  }

  private void write(int key) {
    List<KeyRange> write = List.of(range(key, key + 1));
    empty.beginWrite(write);
    empty.endWrite(write);
  }

  /// Returns the key at which an ascending cursor continues.
  private int skip(int from, long mark) {
    KeyRange known = empty.beyond(key(from), false, mark);
    return known == null ? from : ByteBuffer.wrap(known.to()).getInt();
  }

  private static KeyRange range(int from, int to) {
    return new KeyRange(key(from), key(to));
  }
}

package dev.evenkeel.engine.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Reads one segment through a window of bounded size.
final class SegmentReader {
  private static final int WINDOW_BYTES = 1 << 20;

  private final Segment segment;
  private ByteBuffer window;

  /// The range `[from, to)` of the segment that the window holds.
  private int from;

  private int to;

  /// @param window the buffer to read into; [#window] returns it, or its larger replacement, for
  ///   reuse
  SegmentReader(Segment segment, ByteBuffer window) {
    this.segment = segment;
    this.window = window;
  }

  static ByteBuffer newWindow() {
    return ByteBuffer.allocate(0);
  }

  ByteBuffer window() {
    return window;
  }

  /// Returns the size of the batch at `start` if it is complete and valid, otherwise 0.
  ///
  /// @param batch the required batch number, or 0 for any
  /// @param ordinal the batch's required index in the segment
  int verify(int start, long batch, int ordinal) throws IOException {
    long expected = batch;
    int position = start;
    while (isRecord(position)) {
      int at = at(position, RecordFormat.HEADER_BYTES);
      long foundBatch = RecordFormat.batch(window, at);
      if (RecordFormat.ordinal(window, at) != ordinal
          || (expected != 0 && foundBatch != expected)) {
        return 0;
      }
      expected = foundBatch;
      position += RecordFormat.bytes(RecordFormat.length(window, at));
      if (RecordFormat.isLast(window, at)) {
        return position - start;
      }
    }
    return 0;
  }

  /// Replays the records of a verified batch.
  ///
  /// @param bytes the size returned by [#verify]
  /// @param locator receives the locations of the records
  /// @return the batch number
  long replay(int start, int bytes, LogReplay replay, RecordLocator locator) throws IOException {
    long batch = 0;
    for (int position = start; position < start + bytes; ) {
      int at = wholeRecord(position);
      batch = RecordFormat.batch(window, at);
      if (!RecordFormat.isSeal(window, at)) {
        RecordFormat.replay(window, at, replay);
        if (replay.discardedEarlierRecords()) {
          locator.drop(RecordFormat.group(window, at), null);
        }
        keep(at, position, locator);
      }
      position += RecordFormat.bytes(RecordFormat.length(window, at));
    }
    return batch;
  }

  private void keep(int at, int position, RecordLocator locator) {
    long group = RecordFormat.group(window, at);
    long slot = RecordFormat.slot(window, at);
    segment.pin(group, slot);
    if (!RecordFormat.isNote(RecordFormat.kind(window, at))) {
      locator.recovered(group, slot, SlotOffsets.location(segment.number(), position));
    }
  }

  /// Returns the group's record at `position`, or null if there is none or it is invalid.
  @Nullable LogRecord record(int position, long group) throws IOException {
    if (!isRecord(position)) {
      return null;
    }
    int at = wholeRecord(position);
    boolean same = !RecordFormat.isSeal(window, at) && RecordFormat.group(window, at) == group;
    return same ? RecordFormat.record(window, at) : null;
  }

  /// Whether the batch at `start` is a seal.
  boolean isSeal(int start) throws IOException {
    int at = at(start, RecordFormat.HEADER_BYTES);
    return RecordFormat.isSeal(window, at);
  }

  /// Whether the bytes at `position` look like a record header from the current use of this
  /// segment.
  boolean mayBegin(int position) throws IOException {
    int remainingBytes = segment.bytes() - position;
    if (remainingBytes < RecordFormat.HEADER_BYTES) {
      return false;
    }
    int at = at(position, RecordFormat.HEADER_BYTES);
    return segment.records().mayBegin(window, at, remainingBytes);
  }

  /// Whether the file has lost its end, and records may have followed `position`. No crash can
  /// cause that, because a segment has its full size before it gets its name.
  boolean isTruncatedAfter(int position) throws IOException {
    long size = segment.file().size();
    return size < segment.bytes()
        && (size < position + RecordFormat.HEADER_BYTES || mayBegin(position));
  }

  /// Reports every valid record from `start` onward, trying each aligned offset.
  void search(int start, RecordVisitor visitor) throws IOException {
    int position = start;
    while (position + RecordFormat.HEADER_BYTES <= segment.bytes()) {
      if (isRecord(position)) {
        int at = wholeRecord(position);
        int end = position + RecordFormat.bytes(RecordFormat.length(window, at));
        visitor.record(RecordFormat.batch(window, at), RecordFormat.ordinal(window, at), end);
        position = end;
      } else {
        position += RecordFormat.ALIGNMENT;
      }
    }
  }

  /// Receives the valid records found by a search.
  interface RecordVisitor {
    /// @param end the offset in the segment at which the record ends
    void record(long batch, int ordinal, int end) throws IOException;
  }

  boolean isRecord(int position) throws IOException {
    if (!mayBegin(position)) {
      return false;
    }
    int at = wholeRecord(position);
    return segment.records().verifies(window, at, position);
  }

  /// Loads the record at `position`, and returns its offset in the [#window].
  int wholeRecord(int position) throws IOException {
    int at = at(position, RecordFormat.HEADER_BYTES);
    return at(position, RecordFormat.bytes(RecordFormat.length(window, at)));
  }

  /// Ensures that the window holds `length` bytes starting at `position`, and returns their offset
  /// in the window.
  private int at(int position, int length) throws IOException {
    if (position < from || position + length > to) {
      load(position, length);
    }
    return position - from;
  }

  /// Fills the window. If the file is shorter than the segment, the missing bytes read as zeros.
  private void load(int position, int length) throws IOException {
    if (window.capacity() < length) {
      // A small window is for single records, often between those of other groups. Reading far
      // ahead would then mostly fetch bytes that the caller skips.
      boolean isSmall = window.capacity() > 0 && window.capacity() < WINDOW_BYTES;
      int grown = Math.max(WINDOW_BYTES, 2 * window.capacity());
      window =
          isSmall
              ? ByteBuffer.allocate(length + length / 8)
              : segment.file().buffer(Math.max(length, grown));
    }
    from = position;
    to = Math.min(segment.bytes(), position + window.capacity());
    window.clear().limit(to - from);
    segment.file().read(from, window);
    while (window.hasRemaining()) {
      window.put((byte) 0);
    }
  }
}

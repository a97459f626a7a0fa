package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Recovers a log: replays the valid batches, distinguishes a torn tail from corruption, and cleans
/// up the files. Nothing is modified until the whole log has been checked.
final class LogRecovery {
  private final SegmentDirectory directory;
  private final LogOptions options;
  private final ExpectedContents expected;
  private final LogMetrics metrics;
  private final RecordLocator locator;

  private final List<Segment> segments = new ArrayList<>();
  private ByteBuffer window = SegmentReader.newWindow();

  /// The number of the latest valid batch (or 0), its size, and whether it is a seal.
  private long lastBatch;

  private int lastBatchBytes;
  private boolean sealed = true;

  /// The index of the segment that holds the end of the log.
  private int tail;

  private int remainsEnd;

  LogRecovery(
      Disk disk,
      LogOptions options,
      ExpectedContents expected,
      LogMetrics metrics,
      RecordLocator locator) {
    this.directory = new SegmentDirectory(disk, options.directory());
    this.options = options;
    this.expected = expected;
    this.metrics = metrics;
    this.locator = locator;
  }

  RecoveredLog run(LogReplay replay) throws IOException {
    directory.disk().createDirectory(options.directory());
    // If a process crashed between renaming a file and syncing the directory, a power loss could
    // still undo the rename. A file reused under its new name would then reappear under the old
    // one.
    directory.disk().syncDirectory(options.directory());
    List<Long> numbers = directory.segments();
    SegmentRange range = SegmentRange.find(directory);
    requireExpected(numbers, range);
    requireNoGap(numbers);
    try {
      for (long number : numbers) {
        segments.add(open(number));
      }
      if (!segments.isEmpty()) {
        replayAll(replay);
        checkTail();
      }
      SegmentRange settled = updateRange(range);
      List<Long> spares = cleanUp();
      return recovered(settled, spares);
    } catch (IOException e) {
      closeAfter(e);
      throw e;
    }
  }

  /// See [Log#replay].
  void inspect(LogReplay replay) throws IOException {
    List<Long> numbers = directory.segments();
    try {
      try {
        for (long number : numbers) {
          segments.add(open(number));
        }
      } finally {
        replayAll(replay);
      }
      requireExpected(numbers, SegmentRange.find(directory));
      requireNoGap(numbers);
      if (!segments.isEmpty()) {
        checkTail();
      }
    } finally {
      for (Segment segment : segments) {
        segment.close();
      }
    }
  }

  /// Checks that the expected files exist. The range file is ignored if this may be the log's first
  /// run or if a release without range files used the log.
  private void requireExpected(List<Long> numbers, @Nullable SegmentRange range)
      throws IOException {
    switch (expected) {
      case NOTHING -> {}
      case SEGMENT -> {
        if (numbers.isEmpty()) {
          throw missing();
        }
      }
      case RANGE -> {
        if (range == null) {
          throw numbers.isEmpty()
              ? missing()
              : new CorruptLogException(options.directory(), 0, "the range file is missing");
        }
        range.requireAllOf(numbers);
      }
    }
  }

  /// Returns a plain I/O error instead of reporting corruption, so that the node's data is not
  /// abandoned automatically: a mount may simply be missing.
  private IOException missing() {
    return new IOException(
        "the write-ahead log is missing: no log files were found in the directory "
            + options.directory()
            + "; put back the missing files or, if this node is part of a multi-node cluster,"
            + " move its whole data directory away so that it starts with a new identity and the"
            + " other nodes rebuild it; restore a backup only if there is no other node (no new log"
            + " was created)");
  }

  private void requireNoGap(List<Long> numbers) throws CorruptLogException {
    for (int i = 1; i < numbers.size(); i++) {
      long missing = numbers.get(i - 1) + 1;
      if (numbers.get(i) != missing) {
        throw new CorruptLogException(directory.segment(missing), 0, "this file is missing");
      }
    }
  }

  /// Opens a segment for reading from the device. A stale cached page would look like a torn tail.
  private Segment open(long number) throws IOException {
    String name = directory.segment(number);
    Disk.File file = directory.disk().openUncached(name);
    try {
      ByteBuffer block = ByteBuffer.allocate(SegmentFormat.BLOCK_BYTES);
      file.read(0, block);
      SegmentFormat.Identity identity = SegmentFormat.parse(name, block);
      if (identity.number() != number) {
        throw new CorruptLogException(
            name, 0, "it is segment " + identity.number() + " according to its header");
      }
      return new Segment(identity, file);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /// Replays batches until one is missing or invalid.
  private void replayAll(LogReplay replay) throws IOException {
    for (int i = 0; i < segments.size(); i++) {
      replay(segments.get(i), replay);
      if (segments.get(i).batches() == 0) {
        return;
      }
      tail = i;
    }
  }

  private void replay(Segment segment, LogReplay replay) throws IOException {
    SegmentReader reader = new SegmentReader(segment, window);
    int bytes = reader.verify(segment.end(), nextBatch(), segment.batches());
    while (bytes > 0) {
      sealed = reader.isSeal(segment.end());
      lastBatch = reader.replay(segment.end(), bytes, replay, locator);
      lastBatchBytes = SegmentFormat.blocks(bytes);
      segment.grow(bytes);
      bytes = reader.verify(segment.end(), nextBatch(), segment.batches());
    }
    window = reader.window();
  }

  /// Returns the required number of the next batch, or 0 at the start of the log, where any number
  /// is valid.
  private long nextBatch() {
    return lastBatch == 0 ? 0 : lastBatch + 1;
  }

  /// Checks that nothing follows the last valid batch except remains of the batch that was being
  /// written when the process or machine crashed.
  private void checkTail() throws IOException {
    Segment end = segments.get(tail);
    search(
        end,
        end.end(),
        (batch, ordinal, recordEnd) -> {
          if (ordinal > end.batches()) {
            throw corruption(end, batch, end);
          }
          remainsEnd = recordEnd;
        });
    for (Segment later : segments.subList(tail + 1, segments.size())) {
      search(
          later,
          SegmentFormat.BLOCK_BYTES,
          (batch, ordinal, recordEnd) -> {
            if (lastBatch == 0 || batch > nextBatch()) {
              throw corruption(end, batch, later);
            }
            remainsEnd = Math.max(remainsEnd, end.end());
          });
    }
    if (remainsEnd > 0 || new SegmentReader(end, window).mayBegin(end.end())) {
      metrics.hit(LogMetrics.TORN_TAIL);
    }
  }

  private void search(Segment segment, int start, SegmentReader.RecordVisitor found)
      throws IOException {
    SegmentReader reader = new SegmentReader(segment, window);
    if (reader.isTruncatedAfter(start)) {
      throw new CorruptLogException(
          directory.segment(segment.number()),
          start,
          "the file is truncated, and should have " + segment.bytes() + " bytes");
    }
    reader.search(start, found);
    window = reader.window();
  }

  private CorruptLogException corruption(Segment end, long batch, Segment in) {
    String location = in == end ? "" : " in " + directory.segment(in.number());
    return new CorruptLogException(
        directory.segment(end.number()),
        end.end(),
        "this batch is damaged, but batch " + batch + " after it" + location + " is intact");
  }

  /// Updates the range file to exclude the segments after the tail, which are about to be removed.
  private SegmentRange updateRange(@Nullable SegmentRange range) throws IOException {
    SegmentRange.Bounds bounds =
        segments.isEmpty()
            ? SegmentRange.Bounds.NONE
            : new SegmentRange.Bounds(segments.getFirst().number(), segments.get(tail).number());
    if (range == null) {
      return SegmentRange.create(directory, bounds);
    }
    range.set(bounds);
    return range;
  }

  /// Deletes unfinished files and turns the segments after the tail into spares, newest first.
  /// Returns the numbers of the spares.
  private List<Long> cleanUp() throws IOException {
    for (long number : directory.unfinished()) {
      directory.disk().delete(directory.unfinished(number));
    }
    for (int i = segments.size() - 1; i > tail; i--) {
      Segment empty = segments.remove(i);
      empty.close();
      directory.rename(directory.segment(empty.number()), directory.spare(empty.number()));
    }
    List<Long> spares = new ArrayList<>();
    for (long number : directory.spares()) {
      if (spares.size() < options.sparesMax() && hasRightSize(directory.spare(number))) {
        spares.add(number);
      } else {
        directory.disk().delete(directory.spare(number));
      }
    }
    return spares;
  }

  private boolean hasRightSize(String name) throws IOException {
    try (Disk.File file = directory.disk().open(name)) {
      return file.size() == options.segmentBytes();
    }
  }

  private RecoveredLog recovered(SegmentRange range, List<Long> spares) throws IOException {
    if (segments.isEmpty()) {
      return new RecoveredLog(List.of(), range, null, 0, 0, true, 0, spares, null);
    }
    List<Segment> full = List.copyOf(segments.subList(0, tail));
    for (Segment segment : full) {
      segment.close();
    }
    segments.forEach(segment -> locator.open(segment.identity(), segment.end()));
    Segment active = segments.get(tail);
    // The copy also gives a file that has lost only unused blocks its full size again.
    sealed &= active.file().size() >= active.bytes();
    String spareForCopy = sealed ? null : spareForCopy(active, spares);
    return new RecoveredLog(
        full, range, active, lastBatch, lastBatchBytes, sealed, remainsEnd, spares, spareForCopy);
  }

  private @Nullable String spareForCopy(Segment segment, List<Long> spares) {
    return segment.bytes() == options.segmentBytes() && !spares.isEmpty()
        ? directory.spare(spares.removeFirst())
        : null;
  }

  private void closeAfter(IOException cause) {
    for (Segment segment : segments) {
      try {
        segment.close();
      } catch (IOException e) {
        cause.addSuppressed(e);
      }
    }
  }
}

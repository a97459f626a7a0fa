package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.environment.Disk;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;

/// Reads every valid record of a closed log, including those after any damage. Changes no file.
public final class LogSalvage {
  private final Visitor visitor;

  /// The number of the batch that the next record must belong to, or 0 at the start of the log.
  private long nextBatch;

  /// Whether the latest batch has a hole. That is damage only if another batch follows.
  private boolean isTorn;

  private long latestBatch;

  /// Receives the records in the order in which they were appended.
  public interface Visitor extends LogReplay {
    /// Called where records may be missing.
    void onGap() throws IOException;

    /// Called if acknowledged records may be missing, which those of a torn last batch are not.
    void onDamage();
  }

  private LogSalvage(Visitor visitor) {
    this.visitor = visitor;
  }

  public static void read(Disk disk, String path, Visitor visitor) throws IOException {
    SegmentDirectory directory = new SegmentDirectory(disk, path);
    LogSalvage salvage = new LogSalvage(visitor);
    List<Long> numbers = directory.segments();
    for (long number : numbers) {
      String name = directory.segment(number);
      try (Disk.File file = disk.open(name)) {
        ByteBuffer header = ByteBuffer.allocate(SegmentFormat.BLOCK_BYTES);
        file.read(0, header);
        salvage.read(new Segment(SegmentFormat.parse(name, header), file));
      } catch (UncheckedIOException e) {
        throw e.getCause();
      } catch (IOException _) {
        visitor.onGap();
        visitor.onDamage();
      }
    }
    List<SegmentRange.Bounds> ranges = directory.ranges();
    if (ranges.size() != 1
        || !LongStream.rangeClosed(ranges.getFirst().first(), ranges.getFirst().last())
            .allMatch(numbers::contains)) {
      visitor.onGap();
      visitor.onDamage();
    }
  }

  private void read(Segment segment) throws IOException {
    SegmentReader reader = new SegmentReader(segment, SegmentReader.newWindow());
    int expected = SegmentFormat.BLOCK_BYTES;
    for (int position = expected; position < segment.bytes(); ) {
      if (!reader.isRecord(position)) {
        position += RecordFormat.ALIGNMENT;
        continue;
      }
      int at = reader.wholeRecord(position);
      ByteBuffer window = reader.window();
      long batch = RecordFormat.batch(window, at);
      boolean isAfterGap = position != expected || (nextBatch != 0 && batch != nextBatch);
      if ((isAfterGap && batch != nextBatch) || (isTorn && batch != latestBatch)) {
        visitor.onDamage();
      }
      isTorn |= isAfterGap;
      latestBatch = batch;
      boolean isLast = RecordFormat.isLast(window, at);
      position += RecordFormat.bytes(RecordFormat.length(window, at));
      position = isLast ? SegmentFormat.blocks(position) : position;
      expected = position;
      nextBatch = isLast ? batch + 1 : batch;
      visit(window, at, isAfterGap);
    }
    if (reader.isTruncatedAfter(expected)) {
      throw new EOFException("the segment is truncated");
    }
  }

  /// A failure of the visitor must not count as damage to the segment.
  private void visit(ByteBuffer window, int at, boolean isAfterGap) {
    try {
      if (isAfterGap) {
        visitor.onGap();
      }
      if (!RecordFormat.isSeal(window, at)) {
        RecordFormat.replay(window, at, visitor);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads records from a live log, one segment at a time. Uses its own file handles and verifies
/// each record. Thread-safe; blocks on the disk.
final class LogReader {
  /// The read buffer size. Consecutive records of one group are usually close together.
  private static final int WINDOW_BYTES = 32 << 10;

  private final SegmentDirectory directory;
  private final RecordLocator locator;

  LogReader(SegmentDirectory directory, RecordLocator locator) {
    this.directory = directory;
    this.locator = locator;
  }

  LogRead read(LogGroup group, long fromSlot, long toSlot, int bytesMax) throws IOException {
    Found found = new Found(group, bytesMax);
    long next = fromSlot;
    while (true) {
      RecordLocator.@Nullable Loan loan = locator.lend(group, next, toSlot);
      if (loan == null && found.records.isEmpty()) {
        return new LogRead.Gone();
      }
      if (loan == null || loan.segment() == null || !read(loan.segment(), loan.run(), found)) {
        return new LogRead.Records(List.copyOf(found.records));
      }
      next = found.records.getLast().slot() + 1;
    }
  }

  /// Reads the records of a loan. Returns false once the size limit is reached.
  private boolean read(SegmentFormat.Identity identity, SlotOffsets.Run run, Found found)
      throws IOException {
    String name = directory.segment(identity.number());
    int first = found.records.size();
    try {
      return read(new Segment(identity, directory.disk().open(name)), run, 0, found);
    } catch (CorruptLogException _) {
      // The writer bypasses the page cache, so only the device can prove damage.
      Segment uncached = new Segment(identity, directory.disk().openUncached(name));
      return read(uncached, run, found.records.size() - first, found);
    } finally {
      locator.returnLoan(identity.number());
    }
  }

  /// Reads a run from its record at index `from` onward, and closes the segment's file.
  private boolean read(Segment segment, SlotOffsets.Run run, int from, Found found)
      throws IOException {
    try (Disk.File _ = segment.file()) {
      // Buffered data is only as recent as the loan, so each loan gets a new window.
      SegmentReader reader = new SegmentReader(segment, ByteBuffer.allocate(WINDOW_BYTES));
      for (int i = from; i < run.size(); i++) {
        LogRecord record =
            record(reader, segment.identity(), run.location(i), found.group, run.slot(i));
        if (!found.add(record)) {
          return false;
        }
      }
      return true;
    }
  }

  private LogRecord record(
      SegmentReader reader,
      SegmentFormat.Identity segment,
      long location,
      LogGroup group,
      long slot)
      throws IOException {
    int position = SlotOffsets.position(location);
    @Nullable LogRecord record = reader.record(position, group.number());
    if (record == null || record.slot() != slot) {
      throw new CorruptLogException(
          directory.segment(segment.number()),
          position,
          "slot " + slot + " of group " + group.number() + " is damaged");
    }
    return record;
  }

  /// See [Log#verify].
  void verify(long number) throws IOException {
    RecordLocator.@Nullable SegmentLoan loan = locator.lend(number);
    if (loan == null) {
      return;
    }
    String name = directory.segment(number);
    try (Disk.File file = directory.disk().openUncached(name)) {
      ByteBuffer header = ByteBuffer.allocate(SegmentFormat.BLOCK_BYTES);
      file.read(0, header);
      if (!SegmentFormat.parse(name, header).equals(loan.segment())) {
        throw new CorruptLogException(name, 0, "its header has changed");
      }
      SegmentReader reader =
          new SegmentReader(new Segment(loan.segment(), file), SegmentReader.newWindow());
      int position = SegmentFormat.BLOCK_BYTES;
      for (int ordinal = 0; position < loan.end(); ordinal++) {
        int bytes = reader.verify(position, 0, ordinal);
        if (bytes == 0) {
          throw new CorruptLogException(name, position, "this batch is damaged");
        }
        position += SegmentFormat.blocks(bytes);
      }
    } finally {
      locator.returnLoan(number);
    }
  }

  /// The records read so far.
  private static final class Found {
    final LogGroup group;
    final List<LogRecord> records = new ArrayList<>();
    private long bytesLeft;

    Found(LogGroup group, int bytesMax) {
      this.group = group;
      this.bytesLeft = bytesMax;
    }

    /// Adds the record if it fits or is the first. Returns whether it was added.
    boolean add(LogRecord record) {
      bytesLeft -= record.payload().length;
      if (bytesLeft < 0 && !records.isEmpty()) {
        return false;
      }
      records.add(record);
      return true;
    }
  }
}

package dev.evenkeel.engine.wal;

import dev.evenkeel.formats.Decoded;
import dev.evenkeel.formats.Sample;
import dev.evenkeel.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Decodes the files of the log for the golden files.
public final class SegmentSamples {
  /// The segment and the position that the checksums of a sample batch refer to.
  private static final SegmentFormat.Identity SEGMENT =
      new SegmentFormat.Identity(0x1a2bL, 0x0123456789abcdefL, 64 << 20);

  private static final int POSITION = 8192;

  private SegmentSamples() {}

  /// @param bytes a segment header, a batch of records, or zeros
  public static Decoded file(String name, byte[] bytes) throws IOException {
    SegmentDirectory directory = new SegmentDirectory(SimulatedDisk.inline(0), "log");
    long number = SEGMENT.number();
    String written =
        switch (Sample.pattern(name)) {
          case "log/segment-#.log" -> directory.segment(number);
          case "log/spare-#.log" -> directory.spare(number);
          case "log/unfinished-#.log" -> directory.unfinished(number);
          case "log/range-#-#.log" -> directory.range(new SegmentRange.Bounds(1, number));
          default -> throw Sample.unknown("the file " + name);
        };
    boolean isHeader = bytes.length > 0 && bytes[0] == 'E';
    return (isHeader ? header(name, bytes) : batch(bytes)).writesText(name, () -> written);
  }

  private static Decoded header(String name, byte[] bytes) throws IOException {
    byte[] block = Arrays.copyOf(bytes, SegmentFormat.BLOCK_BYTES);
    SegmentFormat.Identity identity = SegmentFormat.parse(name, ByteBuffer.wrap(block));
    return new Decoded(identity)
        .mark("segment version " + ByteBuffer.wrap(block).getInt(Long.BYTES))
        .writes(block, () -> SegmentFormat.header(identity).array());
  }

  private static Decoded batch(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    List<Integer> starts = new ArrayList<>();
    for (int at = 0;
        at + RecordFormat.HEADER_BYTES <= bytes.length && RecordFormat.batch(in, at) > 0;
        at += RecordFormat.bytes(RecordFormat.length(in, at))) {
      starts.add(at);
    }
    return new Decoded(
            starts.stream()
                .map(at -> RecordFormat.isSeal(in, at) ? "seal" : RecordFormat.record(in, at))
                .toList())
        .writes(bytes, () -> encode(in, starts));
  }

  private static byte[] encode(ByteBuffer in, List<Integer> starts) throws IOException {
    ByteBuffer out = ByteBuffer.allocate(in.capacity());
    RecordFormat format = new RecordFormat(SEGMENT);
    for (int at : starts) {
      format.begin(RecordFormat.batch(in, at), RecordFormat.ordinal(in, at));
      LogRecord record = RecordFormat.record(in, at);
      if (RecordFormat.isSeal(in, at)) {
        format.writeSeal(out, POSITION);
      } else {
        LogGroup group = LogRun.begin(1).handle(RecordFormat.group(in, at));
        PendingRecord pending =
            new PendingRecord(
                group, record.kind(), record.ballot(), record.slot(), record.payload());
        format.write(out, POSITION + at, pending, RecordFormat.isLast(in, at));
      }
    }
    return out.array();
  }
}

package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// The log directory and the naming scheme of its files.
record SegmentDirectory(Disk disk, String path) {
  private static final String SEGMENT = "segment-";
  private static final String SPARE = "spare-";
  private static final String UNFINISHED = "unfinished-";
  private static final String RANGE = "range-";
  private static final String END = ".log";
  private static final int DIGITS = 16;

  String segment(long number) {
    return name(SEGMENT, number);
  }

  String spare(long number) {
    return name(SPARE, number);
  }

  String unfinished(long number) {
    return name(UNFINISHED, number);
  }

  String range(SegmentRange.Bounds bounds) {
    HexFormat hex = HexFormat.of();
    return path
        + "/"
        + RANGE
        + hex.toHexDigits(bounds.first(), DIGITS)
        + "-"
        + hex.toHexDigits(bounds.last(), DIGITS)
        + END;
  }

  List<SegmentRange.Bounds> ranges() throws IOException {
    List<SegmentRange.Bounds> ranges = new ArrayList<>();
    for (String name : disk.list(path)) {
      int second = RANGE.length() + DIGITS + 1;
      if (name.startsWith(RANGE) && name.length() == second + DIGITS + END.length()) {
        ranges.add(
            new SegmentRange.Bounds(
                HexFormat.fromHexDigitsToLong(name, RANGE.length(), second - 1),
                HexFormat.fromHexDigitsToLong(name, second, second + DIGITS)));
      }
    }
    return ranges;
  }

  /// Returns the segment numbers in ascending order.
  List<Long> segments() throws IOException {
    return numbers(SEGMENT);
  }

  List<Long> spares() throws IOException {
    return numbers(SPARE);
  }

  List<Long> unfinished() throws IOException {
    return numbers(UNFINISHED);
  }

  /// Renames a file and syncs the directory.
  void rename(String from, String to) throws IOException {
    disk.rename(from, to);
    sync();
  }

  /// Syncs the directory, making its entries durable.
  void sync() throws IOException {
    disk.syncDirectory(path);
  }

  private String name(String prefix, long number) {
    return path + "/" + prefix + HexFormat.of().toHexDigits(number, DIGITS) + END;
  }

  private List<Long> numbers(String prefix) throws IOException {
    List<Long> numbers = new ArrayList<>();
    for (String name : disk.list(path)) {
      int digits = name.length() - prefix.length() - END.length();
      if (name.startsWith(prefix) && name.endsWith(END) && digits == DIGITS) {
        numbers.add(HexFormat.fromHexDigitsToLong(name, prefix.length(), prefix.length() + DIGITS));
      }
    }
    return numbers.stream().sorted().toList();
  }
}

package dev.evenkeel.control.availability;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.monitoring.MonitoringCodec;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.platform.telemetry.Tally;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The counts of one table, or of the region, in one window. Immutable.
///
/// A final segment is added to `sum` once. The latest version of any other segment is kept apart,
/// so that a later version can replace it.
///
/// @param finals the process of each segment in `sum`, by segment ID
/// @param partials by segment ID
/// @param expected the processes that should have reported
public record WindowRecord(
    SortedMap<Series, Tally> sum,
    SortedMap<Long, String> finals,
    SortedMap<Long, WindowSegment> partials,
    SortedSet<String> expected) {
  public static final WindowRecord EMPTY =
      new WindowRecord(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeSet<>());

  private static final int FORMAT = 1;

  /// Returns the records with the segments of one table added.
  ///
  /// @param records by window
  public static SortedMap<Long, WindowRecord> merge(
      SortedMap<Long, WindowRecord> records, Collection<WindowSegment> segments, String table) {
    SortedMap<Long, WindowRecord> all = new TreeMap<>(records);
    for (WindowSegment segment : segments) {
      all.put(
          segment.window(), all.getOrDefault(segment.window(), EMPTY).with(segment.only(table)));
    }
    return all;
  }

  /// Returns this record if it already contains the segment or a later version.
  WindowRecord with(WindowSegment segment) {
    @Nullable WindowSegment known = partials.get(segment.id());
    if (finals.containsKey(segment.id()) || (known != null && known.millis() >= segment.millis())) {
      return this;
    }
    SortedMap<Long, WindowSegment> open = new TreeMap<>(partials);
    if (!segment.isFinal()) {
      open.put(segment.id(), segment);
      return new WindowRecord(sum, finals, open, expected);
    }
    open.remove(segment.id());
    SortedMap<Long, String> added = new TreeMap<>(finals);
    added.put(segment.id(), segment.process());
    return new WindowRecord(plus(sum, List.of(segment)), added, open, expected);
  }

  /// The first list that is stored applies, so that nodes that join later are not expected.
  public WindowRecord expecting(SortedSet<String> processes) {
    return expected.isEmpty() ? new WindowRecord(sum, finals, partials, processes) : this;
  }

  /// Returns the counts of all segments.
  public SortedMap<Series, Tally> tallies() {
    return plus(sum, partials.values());
  }

  /// Returns the sums of `start` and the segments.
  public static SortedMap<Series, Tally> plus(
      SortedMap<Series, Tally> start, Collection<WindowSegment> segments) {
    SortedMap<Series, Tally> all = new TreeMap<>(start);
    segments.forEach(segment ->
        segment.tallies().forEach((series, tally) -> all.merge(series, tally, Tally::plus)));
    return all;
  }

  /// Returns the processes whose counts are missing or unfinished.
  ///
  /// @param staleMillis an unfinished segment that is older than this is not expected to continue
  SortedSet<String> missing(long staleMillis) {
    SortedSet<String> missing = new TreeSet<>(expected);
    missing.removeAll(new HashSet<>(finals.values()));
    partials.values().forEach(segment -> missing.remove(segment.process()));
    partials.values().stream()
        .filter(segment -> segment.millis() < staleMillis)
        .forEach(segment -> missing.add(segment.process()));
    return missing;
  }

  public byte[] encode() {
    WireWriter out = MonitoringCodec.writer().int8(FORMAT);
    MonitoringCodec.write(sum, out);
    out.varint(finals.size());
    finals.forEach((id, process) -> out.int64(id).text(process));
    MonitoringCodec.writeAll(partials.values(), out, MonitoringCodec::write);
    MonitoringCodec.writeAll(expected, out, (process, to) -> to.text(process));
    return out.finish();
  }

  public static WindowRecord decode(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    if (in.int8() != FORMAT) {
      throw in.malformed("unknown format of an availability record");
    }
    SortedMap<Series, Tally> sum = MonitoringCodec.tallies(in);
    SortedMap<Long, String> finals = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      finals.put(in.int64(), in.text());
    }
    SortedMap<Long, WindowSegment> partials = new TreeMap<>();
    MonitoringCodec.readAll(in, MonitoringCodec::segment)
        .forEach(each -> partials.put(each.id(), each));
    return new WindowRecord(
        sum, finals, partials, new TreeSet<>(MonitoringCodec.readAll(in, WireReader::text)));
  }
}

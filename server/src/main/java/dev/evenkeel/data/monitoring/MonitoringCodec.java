package dev.evenkeel.data.monitoring;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.Tally;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The binary format of this package's values, in messages and in storage. Fields follow the order
/// of each record's components, and a list begins with its length. A count takes one byte below
/// 128.
public final class MonitoringCodec {
  private static final int BYTES_TYPICAL = 256;

  /// Marks a count that does not fit into a varint, and follows in eight bytes.
  private static final int LARGE = Integer.MAX_VALUE;

  /// A source is stored as its position in this list.
  private static final List<Source> SOURCES =
      List.of(Source.SERVER, Source.CLIENT, Source.ATTEMPT, Source.CANARY);

  private MonitoringCodec() {}

  /// Reads one value.
  @FunctionalInterface
  public interface Reader<T> {
    T read(WireReader in) throws IOException;
  }

  public static WireWriter writer() {
    return new WireWriter(BYTES_TYPICAL);
  }

  public static <T> void writeAll(
      Collection<T> values, WireWriter out, BiConsumer<T, WireWriter> writer) {
    out.varint(values.size());
    values.forEach(each -> writer.accept(each, out));
  }

  public static <T> List<T> readAll(WireReader in, Reader<T> reader) throws IOException {
    List<T> values = new ArrayList<>();
    for (int i = in.count(); i > 0; i--) {
      values.add(reader.read(in));
    }
    return values;
  }

  private static void writeCount(long count, WireWriter out) {
    if (count >= 0 && count < LARGE) {
      out.varint((int) count);
    } else {
      out.varint(LARGE).int64(count);
    }
  }

  private static long count(WireReader in) throws IOException {
    int count = in.varint();
    return count == LARGE ? in.int64() : count;
  }

  public static void write(SortedMap<Series, Tally> tallies, WireWriter out) {
    out.varint(tallies.size());
    tallies.forEach((series, tally) -> {
      out.text(series.table()).int8(SOURCES.indexOf(series.source())).bool(series.isWrite());
      write(tally, out);
    });
  }

  static void write(Tally tally, WireWriter out) {
    writeCount(tally.failures(), out);
    out.varint(tally.errors().size());
    tally.errors().forEach((cause, count) -> writeCount(count, out.text(cause)));
    writeAll(tally.latencies(), out, MonitoringCodec::writeCount);
    out.int64(tally.nanos());
  }

  public static SortedMap<Series, Tally> tallies(WireReader in) throws IOException {
    SortedMap<Series, Tally> tallies = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      tallies.put(new Series(in.text(), source(in), in.bool()), tally(in));
    }
    return tallies;
  }

  private static Source source(WireReader in) throws IOException {
    int index = in.int8();
    if (index < 0 || index >= SOURCES.size()) {
      throw in.malformed("unknown source " + index);
    }
    return SOURCES.get(index);
  }

  static Tally tally(WireReader in) throws IOException {
    long failures = count(in);
    SortedMap<String, Long> errors = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      errors.put(in.text(), count(in));
    }
    List<Long> latencies = readAll(in, MonitoringCodec::count);
    if (latencies.size() != LatencyHistogram.BUCKETS) {
      throw in.malformed(latencies.size() + " latency buckets");
    }
    return new Tally(failures, errors, latencies, in.int64());
  }

  public static void write(WindowSegment segment, WireWriter out) {
    out.int64(segment.id()).text(segment.process()).int64(segment.window());
    write(segment.tallies(), out.int64(segment.millis()).bool(segment.isFinal()));
  }

  public static WindowSegment segment(WireReader in) throws IOException {
    return new WindowSegment(in.int64(), in.text(), in.int64(), in.int64(), in.bool(), tallies(in));
  }

  private static void write(PathCounts path, WireWriter out) {
    PathCounts.Key key = path.key();
    out.text(key.canary()).text(key.zone()).text(key.endpoint()).varint(key.leader());
    writeCount(path.requests(), out);
    writeCount(path.failures(), out);
    out.text(path.cause()).int64(path.nanos());
  }

  private static PathCounts path(WireReader in) throws IOException {
    PathCounts.Key key = new PathCounts.Key(in.text(), in.text(), in.text(), in.varint());
    return new PathCounts(key, count(in), count(in), in.text(), in.int64());
  }

  private static void write(ClientEndpoint endpoint, WireWriter out) {
    out.varint(endpoint.node())
        .text(endpoint.url())
        .bool(endpoint.isShared())
        .text(endpoint.certificate());
  }

  private static ClientEndpoint endpoint(WireReader in) throws IOException {
    return new ClientEndpoint(in.varint(), in.text(), in.bool(), in.text());
  }

  private static void write(CanaryStatus canary, WireWriter out) {
    out.text(canary.name()).text(canary.zone()).int64(canary.millis()).bool(canary.hasStopped());
  }

  private static CanaryStatus canary(WireReader in) throws IOException {
    return new CanaryStatus(in.text(), in.text(), in.int64(), in.bool());
  }

  private static void write(Symptom symptom, WireWriter out) {
    out.text(symptom.name()).text(symptom.subject()).text(symptom.summary()).text(symptom.cause());
  }

  private static Symptom symptom(WireReader in) throws IOException {
    return new Symptom(in.text(), in.text(), in.text(), in.text());
  }

  public static void write(ProcessReport report, WireWriter out) {
    @Nullable ClientEndpoint endpoint = report.endpoint();
    out.int64(report.run()).bool(endpoint != null);
    if (endpoint != null) {
      write(endpoint, out);
    }
    writeAll(report.segments(), out, MonitoringCodec::write);
    writeAll(report.paths(), out, MonitoringCodec::write);
    writeAll(report.canaries(), out, MonitoringCodec::write);
    writeAll(report.symptoms(), out, MonitoringCodec::write);
    writeAll(
        report.activity(), out.text(report.process()).text(report.release()), ActivityCodec::write);
  }

  public static ProcessReport report(WireReader in) throws IOException {
    return new ProcessReport(
        in.int64(),
        in.bool() ? endpoint(in) : null,
        readAll(in, MonitoringCodec::segment),
        readAll(in, MonitoringCodec::path),
        readAll(in, MonitoringCodec::canary),
        readAll(in, MonitoringCodec::symptom),
        in.text(),
        in.text(),
        readAll(in, ActivityCodec::activity));
  }

  public static void write(AlarmState state, WireWriter out) {
    out.varint(state.alarms().size());
    for (Alarm alarm : state.alarms().values()) {
      write(alarm.symptom(), out);
      out.int64(alarm.sinceMillis()).int64(alarm.resolvedMillis()).text(alarm.mitigation());
      out.bool(alarm.isDelivered()).int64(alarm.revision());
    }
    out.varint(state.silences().size());
    for (AlarmState.Silence each : state.silences().values()) {
      out.text(each.prefix())
          .int64(each.untilMillis())
          .text(each.reason())
          .int64(each.changedMillis());
    }
    out.int64(state.mitigatedMillis());
  }

  public static AlarmState alarms(WireReader in) throws IOException {
    SortedMap<String, Alarm> alarms = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      Alarm alarm =
          new Alarm(symptom(in), in.int64(), in.int64(), in.text(), in.bool(), in.int64());
      alarms.put(alarm.id(), alarm);
    }
    SortedMap<String, AlarmState.Silence> silences = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      AlarmState.Silence silence =
          new AlarmState.Silence(in.text(), in.int64(), in.text(), in.int64());
      silences.put(silence.prefix(), silence);
    }
    return new AlarmState(alarms, silences, in.int64());
  }

  public static void write(MonitorView view, WireWriter out) {
    writeAll(view.segments(), out, MonitoringCodec::write);
    writeAll(view.endpoints(), out, MonitoringCodec::write);
    writeAll(view.paths(), out, MonitoringCodec::write);
    writeAll(view.canaries(), out, MonitoringCodec::write);
    write(view.alarms(), out);
    out.bool(view.isEvaluating());
  }

  public static MonitorView view(WireReader in) throws IOException {
    return new MonitorView(
        readAll(in, MonitoringCodec::segment),
        readAll(in, MonitoringCodec::endpoint),
        readAll(in, MonitoringCodec::path),
        readAll(in, MonitoringCodec::canary),
        alarms(in),
        in.bool());
  }
}

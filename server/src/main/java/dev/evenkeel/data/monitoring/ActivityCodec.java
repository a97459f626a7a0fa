package dev.evenkeel.data.monitoring;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.platform.telemetry.Tally;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/// The binary format of [Activity] and [ActivityView], with the conventions of [MonitoringCodec].
public final class ActivityCodec {
  private ActivityCodec() {}

  static void write(Activity activity, WireWriter out) {
    out.int64(activity.interval()).varint(activity.processes());
    MonitoringCodec.write(activity.reads(), out);
    MonitoringCodec.write(activity.writes(), out);
    out.varint(activity.rates().size());
    activity
        .rates()
        .forEach((key, rate) -> {
          out.int64(key.resource()).text(key.measure().name()).int64(key.range().group());
          DoubleStream.of(key.range().from(), key.range().to(), rate)
              .forEach(each -> out.int64(Double.doubleToLongBits(each)));
        });
    out.bool(activity.isTruncated());
  }

  /// Skips the measures of later releases.
  static Activity activity(WireReader in) throws IOException {
    long interval = in.int64();
    int processes = in.varint();
    Tally reads = MonitoringCodec.tally(in);
    Tally writes = MonitoringCodec.tally(in);
    SortedMap<Activity.Key, Double> rates = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      long resource = in.int64();
      String name = in.text();
      Activity.Range range = new Activity.Range(in.int64(), real(in), real(in));
      double rate = real(in);
      for (Measure measure : Measure.values()) {
        if (measure.name().equals(name)) {
          rates.put(new Activity.Key(resource, measure, range), rate);
        }
      }
    }
    return new Activity(interval, processes, reads, writes, rates, in.bool());
  }

  private static double real(WireReader in) throws IOException {
    return Double.longBitsToDouble(in.int64());
  }

  public static void write(ActivityView view, WireWriter out) {
    MonitoringCodec.writeAll(view.intervals(), out, ActivityCodec::write);
    out.list(
        view.events(),
        each ->
            out.int64(each.millis()).text(each.kind()).int64(each.table()).text(each.message()));
    out.list(view.releases().entrySet(), each -> out.text(each.getKey()).text(each.getValue()));
    if (view.eventsSinceMillis() != 0) {
      out.int64(view.eventsSinceMillis());
    }
  }

  public static ActivityView view(WireReader in) throws IOException {
    List<Activity> intervals = MonitoringCodec.readAll(in, ActivityCodec::activity);
    List<ActivityView.Event> events =
        MonitoringCodec.readAll(
            in, _ -> new ActivityView.Event(in.int64(), in.text(), in.int64(), in.text()));
    SortedMap<String, String> releases = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      releases.put(in.text(), in.text());
    }
    return new ActivityView(intervals, events, releases, in.hasMore() ? in.int64() : 0);
  }
}

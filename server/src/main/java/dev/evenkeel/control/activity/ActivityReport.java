package dev.evenkeel.control.activity;

import dev.evenkeel.control.availability.AvailabilityReport;
import dev.evenkeel.data.monitoring.Activity;
import dev.evenkeel.data.monitoring.ActivityView;
import dev.evenkeel.data.monitoring.Measure;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.telemetry.Tally;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/// Combines the views of several monitors, any of which may have missed reports.
///
/// @param table the ID of the table that the report is about, or [Activity#REGION]
/// @param localReleases the release of each node in this process. A process with several nodes
///   reports to the monitors under the name of only one.
public record ActivityReport(
    List<ActivityView> views, long table, Map<String, String> localReleases, long nowMillis) {
  /// Every running process has reported an interval this long after its end.
  private static final long REPORTED_MILLIS = 7_000;

  /// Monitors notice the same event within this time of each other.
  private static final long SAME_EVENT_MILLIS = 15_000;

  private static final int PLACES = 3;
  private static final int POSITION_PLACES = 6;

  /// Writes the report into the current object.
  public JsonOut write(JsonOut out) {
    long end = (nowMillis - REPORTED_MILLIS) / Activity.INTERVAL_MILLIS;
    out.number("intervalMillis", Activity.INTERVAL_MILLIS)
        .number("toMillis", end * Activity.INTERVAL_MILLIS)
        .array("intervals");
    intervals().headMap(end).values().forEach(each -> write(each, out.object()).end());
    out.endArray();
    views.stream()
        .mapToLong(ActivityView::eventsSinceMillis)
        .filter(millis -> millis != 0)
        .min()
        .ifPresent(millis -> out.number("eventsSinceMillis", millis));
    out.array("events");
    for (ActivityView.Event event : events()) {
      out.object()
          .number("millis", event.millis())
          .string("kind", event.kind())
          .string("message", event.message())
          .end();
    }
    SortedMap<String, String> releases = new TreeMap<>();
    views.forEach(view -> releases.putAll(view.releases()));
    releases.putAll(localReleases);
    out.endArray().object("releases");
    releases.forEach(out::string);
    return out.end();
  }

  /// Takes each interval from the monitor that has received the most reports of it.
  private SortedMap<Long, Activity> intervals() {
    SortedMap<Long, Activity> best = new TreeMap<>();
    for (ActivityView view : views) {
      for (Activity each : view.intervals()) {
        best.merge(each.interval(), each, Activity::moreComplete);
      }
    }
    return best;
  }

  private List<ActivityView.Event> events() {
    Map<String, Long> listed = new HashMap<>();
    List<ActivityView.Event> events = new ArrayList<>();
    for (ActivityView.Event event :
        views.stream()
            .flatMap(view -> view.events().stream())
            .sorted(Comparator.comparingLong(ActivityView.Event::millis))
            .toList()) {
      boolean isRelevant = table == Activity.REGION || event.table() == 0 || event.table() == table;
      if (isRelevant
          && event.millis() - listed.getOrDefault(event.message(), 0L) > SAME_EVENT_MILLIS) {
        listed.put(event.message(), event.millis());
        events.add(event);
      }
    }
    return events;
  }

  private static JsonOut write(Activity activity, JsonOut out) {
    out.number("millis", activity.startMillis())
        .number("processes", activity.processes())
        .bool("truncated", activity.isTruncated());
    writeLatency("read", activity.reads(), out);
    writeLatency("write", activity.writes(), out);
    SequencedMap<Activity.Range, Map<Measure, Double>> ranges = new LinkedHashMap<>();
    activity
        .rates()
        .forEach((key, rate) ->
            ranges.computeIfAbsent(key.range(), _ -> new TreeMap<>()).put(key.measure(), rate));
    writeRates(Objects.requireNonNullElse(ranges.remove(Activity.Range.NONE), Map.of()), out)
        .array("partitions");
    ranges.forEach((range, rates) ->
        writeRates(rates, out.object())
            .string("partition", Long.toString(range.group()))
            .decimal("from", range.from(), POSITION_PLACES)
            .decimal("to", range.to(), POSITION_PLACES)
            .end());
    return out.endArray();
  }

  private static JsonOut writeRates(Map<Measure, Double> rates, JsonOut out) {
    rates.forEach((measure, rate) ->
        out.decimal(measure.label(), measure.isCapacity() ? rate / 2 : rate, PLACES));
    return out;
  }

  private static void writeLatency(String access, Tally tally, JsonOut out) {
    if (tally.requests() > 0) {
      AvailabilityReport.writeLatencies(tally, out.object(access + "LatencyMillis")).end();
    }
  }
}

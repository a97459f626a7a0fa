package dev.evenkeel.control.activity;

import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.monitoring.Activity;
import dev.evenkeel.data.monitoring.ActivityView;
import dev.evenkeel.data.monitoring.ProcessReport;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The activity and the events of the last hour, as one monitor has seen them. Thread-safe.
public final class Timeline {
  private static final Duration KEPT = Duration.ofHours(1);

  /// The resource that selects all rates.
  public static final long EVERYTHING = -1;

  private static final int EVENTS_MAX = 500;

  private final Clock time;
  private final Duration kept;
  private final ConcurrentSkipListMap<Long, Activity> intervals = new ConcurrentSkipListMap<>();
  private final NavigableSet<ActivityView.Event> events =
      new ConcurrentSkipListSet<>(
          Comparator.comparingLong(ActivityView.Event::millis)
              .thenComparing(ActivityView.Event::message));
  private final Map<String, String> releases = new ConcurrentSkipListMap<>();

  /// Earlier events may be missing. It is 0 until this process has watched for events.
  private final AtomicLong eventsSinceMillis = new AtomicLong();

  /// @param time the region clock
  public Timeline(Clock time, RetentionLimits retention) {
    this.time = time;
    this.kept = retention.period(KEPT);
  }

  public void add(ProcessReport report) {
    report.activity().forEach(each -> intervals.merge(each.interval(), each, Activity::plus));
    long current = time.wallMillis() / Activity.INTERVAL_MILLIS;
    intervals.headMap(current - kept.toMillis() / Activity.INTERVAL_MILLIS).clear();
    // After the clock has been set back, these intervals would be counted twice.
    intervals.tailMap(current, false).clear();

    @Nullable String before = releases.put(report.process(), report.release());
    if (before != null && !before.equals(report.release())) {
      record(
          "rollout",
          0,
          report.process() + " changed from release " + before + " to " + report.release());
    }
  }

  /// Signals that this process watches for events.
  void onWatching() {
    eventsSinceMillis.compareAndSet(0, time.wallMillis());
  }

  void record(String kind, long table, String message) {
    add(new ActivityView.Event(time.wallMillis(), kind, table, message));
  }

  private void add(ActivityView.Event event) {
    events.add(event);
    ActivityView.@Nullable Event dropped = events.size() > EVENTS_MAX ? events.pollFirst() : null;
    if (dropped != null) {
      eventsSinceMillis.accumulateAndGet(dropped.millis(), Math::max);
    }
  }

  /// Copies what another monitor has seen and this one has missed. It skips the latest interval,
  /// whose reports are still arriving.
  public void adopt(ActivityView other) {
    long latest = time.wallMillis() / Activity.INTERVAL_MILLIS - 1;
    other.intervals().stream()
        .filter(each -> each.interval() < latest)
        .forEach(each -> intervals.merge(each.interval(), each, Activity::moreComplete));
    if (other.eventsSinceMillis() != 0) {
      eventsSinceMillis.accumulateAndGet(
          other.eventsSinceMillis(), (own, adopted) -> own == 0 ? adopted : Math.min(own, adopted));
    }
    other.events().forEach(this::add);
    other.releases().forEach(releases::putIfAbsent);
  }

  /// @param resource see [Activity.Key], or [#EVERYTHING]
  public ActivityView view(long resource, long fromMillis) {
    return new ActivityView(
        intervals
            .tailMap(Math.ceilDiv(fromMillis, Activity.INTERVAL_MILLIS), true)
            .values()
            .stream()
            .map(each -> resource == EVERYTHING ? each : each.only(resource))
            .toList(),
        List.copyOf(events),
        new TreeMap<>(releases),
        eventsSinceMillis.get());
  }
}

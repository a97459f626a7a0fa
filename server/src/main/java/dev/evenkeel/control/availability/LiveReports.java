package dev.evenkeel.control.availability;

import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.monitoring.CanaryStatus;
import dev.evenkeel.data.monitoring.ClientEndpoint;
import dev.evenkeel.data.monitoring.PathCounts;
import dev.evenkeel.data.monitoring.ProcessReport;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The recent reports that a monitor has received from all processes. Thread-safe.
///
/// Ages are measured on the monotonic clock, so that a jump of the region clock raises no alarm.
public final class LiveReports {
  /// A process that has not reported for this long no longer counts as serving.
  private static final long CURRENT_MILLIS = Duration.ofSeconds(15).toMillis();

  /// After this time without a newer version, every monitor stores a segment. Either its process
  /// has crashed, or the evaluating monitor does not receive it.
  private static final long STALE_MILLIS = Duration.ofSeconds(30).toMillis();

  /// How often the evaluating monitor stores a segment that is still growing.
  private static final long STORE_MILLIS = Duration.ofMinutes(1).toMillis();

  /// Long enough for all probes of a stopped process to leave the [PathCounts#PERIOD].
  private static final long WITHDRAWN_MILLIS = Duration.ofSeconds(90).toMillis();

  /// The number of windows for which segments stay in memory after they have been stored.
  private static final int WINDOWS_KEPT = 3;

  /// How long a canary is missed, and how long a dead process's segments wait to be stored.
  private static final Duration FORGOTTEN_AFTER = Duration.ofDays(1);

  private final Clock time;
  private final long forgottenMillis;

  /// The latest report of each run of a process.
  private final SortedMap<Long, Received> reports = new ConcurrentSkipListMap<>();

  private final ConcurrentSkipListMap<Long, Held> segments = new ConcurrentSkipListMap<>();
  private final ConcurrentSkipListMap<String, Seen> canaries = new ConcurrentSkipListMap<>();

  /// When each endpoint was last announced, by URL.
  private final Map<String, Long> announced = new ConcurrentSkipListMap<>();

  private record Received(ProcessReport report, long millis) {}

  private record Seen(CanaryStatus status, long millis) {}

  /// @param millis when this version first arrived
  /// @param stored the last version that this monitor has stored
  private record Held(WindowSegment segment, long millis, @Nullable WindowSegment stored) {
    boolean isStored() {
      return stored != null && stored.millis() == segment.millis();
    }

    boolean isWorthStoring() {
      return stored == null
          || segment.isFinal()
          || (segment.millis() - stored.millis() >= STORE_MILLIS
              && !segment.tallies().equals(stored.tallies()));
    }
  }

  /// @param time the region clock
  public LiveReports(Clock time, RetentionLimits retention) {
    this.time = time;
    this.forgottenMillis = retention.period(FORGOTTEN_AFTER).toMillis();
  }

  /// Returns the time after which a silent canary is forgotten.
  public long forgottenMillis() {
    return forgottenMillis;
  }

  /// Records a report, and returns the IDs of its final segments that have been stored.
  public List<Long> add(ProcessReport report) {
    long now = time.monotonicMillis();
    reports.put(report.run(), new Received(report, now));
    report
        .canaries()
        .forEach(each -> canaries.merge(each.name(), new Seen(each, now), this::later));
    if (report.endpoint() != null) {
      announced.put(report.endpoint().url(), now);
    }
    List<Long> stored = new ArrayList<>();
    for (WindowSegment segment : report.segments()) {
      Held held =
          segments.merge(
              segment.id(),
              new Held(segment, now, null),
              (old, _) ->
                  old.segment.millis() >= segment.millis()
                      ? old
                      : new Held(segment, now, old.stored));
      if (segment.isFinal() && held.isStored()) {
        stored.add(segment.id());
      }
    }
    return stored;
  }

  /// A status from the future was taken before the clock was set back.
  private Seen later(Seen known, Seen received) {
    boolean isFromFuture = known.status.millis() > time.wallMillis() + CURRENT_MILLIS;
    return isFromFuture || received.status.millis() > known.status.millis() ? received : known;
  }

  /// Returns the segments that this monitor should store now, and drops those it no longer needs.
  public List<WindowSegment> due(boolean isEvaluating) {
    long now = time.monotonicMillis();
    reports.values().removeIf(each -> now - each.millis > STALE_MILLIS && isDone(each, now));
    announced.values().removeIf(millis -> now - millis > WITHDRAWN_MILLIS);
    canaries.values().removeIf(each -> now - each.millis > forgottenMillis);
    // A process stops sending a segment once any monitor has stored it.
    Set<Long> reported = new HashSet<>();
    reports
        .values()
        .forEach(each -> each.report.segments().forEach(segment -> reported.add(segment.id())));
    segments
        .values()
        .removeIf(each -> !reported.contains(each.segment.id()) && !isRecent(each.segment));
    return segments.values().stream()
        .filter(each -> !each.isStored() && reported.contains(each.segment.id()))
        .filter(
            each -> now - each.millis >= STALE_MILLIS || (isEvaluating && each.isWorthStoring()))
        .map(Held::segment)
        .toList();
  }

  private boolean isDone(Received received, long now) {
    return now - received.millis > forgottenMillis
        || received.report.segments().stream()
            .map(segment -> segments.get(segment.id()))
            .allMatch(held -> held == null || held.isStored());
  }

  private boolean isRecent(WindowSegment segment) {
    return segment.window() > WindowSegment.windowOf(time.wallMillis()) - WINDOWS_KEPT;
  }

  public void markStored(WindowSegment segment) {
    segments.computeIfPresent(
        segment.id(), (_, held) -> new Held(held.segment, held.millis, segment));
  }

  public List<WindowSegment> segments() {
    return segments.values().stream().map(Held::segment).toList();
  }

  private Stream<ProcessReport> current() {
    long now = time.monotonicMillis();
    return reports.values().stream()
        .filter(each -> now - each.millis <= CURRENT_MILLIS)
        .sorted(Comparator.comparingLong(Received::millis))
        .map(Received::report);
  }

  /// Returns the endpoints of the processes that are serving, by node number.
  public List<ClientEndpoint> endpoints() {
    SortedMap<Integer, ClientEndpoint> byNode = new TreeMap<>();
    current()
        .flatMap(report -> Stream.ofNullable(report.endpoint()))
        .forEach(endpoint -> byNode.put(endpoint.node(), endpoint));
    return List.copyOf(byNode.values());
  }

  public List<PathCounts> paths() {
    return PathCounts.sum(current().flatMap(report -> report.paths().stream()), key -> key);
  }

  /// Whether the endpoint belongs to a process that has recently stopped reporting.
  public boolean isWithdrawn(String url) {
    @Nullable Long millis = announced.get(url);
    return millis != null && time.monotonicMillis() - millis > CURRENT_MILLIS;
  }

  public List<CanaryStatus> canaries() {
    long offset = time.wallMillis() - time.monotonicMillis();
    return canaries.values().stream()
        .map(each ->
            new CanaryStatus(
                each.status.name(),
                each.status.zone(),
                each.millis + offset,
                each.status.hasStopped()))
        .toList();
  }

  /// Returns the names of the processes that are reporting.
  public Set<String> processes() {
    return current()
        .flatMap(report -> report.segments().stream())
        .map(WindowSegment::process)
        .collect(Collectors.toSet());
  }

  /// Returns the problems that the processes have detected themselves.
  public List<Symptom> symptoms() {
    return current().flatMap(report -> report.symptoms().stream()).toList();
  }
}

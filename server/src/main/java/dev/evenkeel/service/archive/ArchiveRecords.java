package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.Timeline;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The archive's state in the system table: the [Timeline] and the items `archive-alarm`,
/// `archive-audit` and `archive-snapshots`. Thread-safe. All methods block except [#cached].
public final class ArchiveRecords {

  private static final Codec<Alarm> ALARM =
      new Codec<>(
          it -> new ItemFields().put("message", it.message).put("raised", it.millis),
          item -> new Alarm(item.text("message"), item.number("raised")));
  private static final Codec<Audit> AUDIT =
      new Codec<>(
          it ->
              new ItemFields()
                  .put("requested", it.requested)
                  .put("completed", it.completed)
                  .put("objects", it.objects)
                  .putList("findings", it.findings, AttributeValue.S::new),
          item ->
              new Audit(
                  item.number("requested"),
                  item.number("completed"),
                  item.number("objects"),
                  item.list("findings", ItemFields::asText)));
  private static final Codec<Long> SNAPSHOTS = Codec.number("requested");

  private static final Duration ALARM_DURATION = Duration.ofDays(1);

  /// Every heartbeat carries the alarm.
  private static final int ALARM_CHARS_MAX = 600;

  private final RegionHistory history;
  private final SystemRecord<Alarm> alarm;
  private final SystemRecord<Audit> audit;
  private final SystemRecord<Long> snapshots;
  private final Clock time;
  private final Duration alarmDuration;
  private volatile State cached;

  /// The latest finding.
  public record Alarm(String message, long millis) {
    static final Alarm NONE = new Alarm("", 0);
  }

  /// The requests for an audit of the whole archive, and the result of the latest one.
  ///
  /// @param requested the number of the latest request
  /// @param completed the number of the latest request that an audit has fulfilled
  /// @param objects how many objects that audit read
  public record Audit(long requested, long completed, long objects, List<String> findings) {
    static final Audit NONE = new Audit(0, 0, 0, List.of());
  }

  /// @param snapshotsRequested every partition needs a snapshot that was taken at or after this
  ///   time, in µs since the epoch
  public record State(Timeline timeline, Alarm alarm, long snapshotsRequested) {}

  /// Reads the state.
  ///
  /// @param time the region clock
  public ArchiveRecords(
      SystemTable items, RegionHistory history, Clock time, RetentionLimits retention) {
    this.history = history;
    this.alarm = new SystemRecord<>(items, "archive-alarm", ALARM);
    this.audit = new SystemRecord<>(items, "archive-audit", AUDIT);
    this.snapshots = new SystemRecord<>(items, "archive-snapshots", SNAPSHOTS);
    this.time = time;
    this.alarmDuration = retention.period(ALARM_DURATION);
    this.cached = read();
  }

  /// Returns the state as of the last [#refresh].
  State cached() {
    return cached;
  }

  /// Does not block.
  public String cachedTimelineId() {
    return cached.timeline.id();
  }

  public State refresh() {
    State state = read();
    cached = state;
    return state;
  }

  private State read() {
    return new State(timeline(), alarm.getOrElse(Alarm.NONE), snapshots.getOrElse(0L));
  }

  RegionHistory history() {
    return history;
  }

  public Timeline timeline() {
    return history.timeline();
  }

  /// Starts and returns a new timeline, unless another process has already replaced the given one.
  Optional<Timeline> startTimeline(String previous, RandomGenerator random) {
    Timeline next = new Timeline(RegionId.random(random), time.wallMicros(), List.of());
    return Optional.of(history.changeTimeline(it -> it.id().equals(previous) ? next : it))
        .filter(next::equals);
  }

  /// Returns the message of the cached alarm, or an empty string if there is none or it has
  /// expired.
  public String alarmMessage() {
    return message(cached.alarm);
  }

  private String message(Alarm known) {
    return time.wallMillis() - known.millis < alarmDuration.toMillis() ? known.message : "";
  }

  public void raiseAlarm(String message) {
    Alarm next =
        new Alarm(
            message.substring(0, Math.min(message.length(), ALARM_CHARS_MAX)), time.wallMillis());
    alarm.update(Alarm.NONE, _ -> next);
  }

  /// Returns the message of the alarm that was cleared, or an empty string.
  public String clearAlarm() {
    String message = message(alarm.getOrElse(Alarm.NONE));
    alarm.update(Alarm.NONE, _ -> Alarm.NONE);
    return message;
  }

  public Audit audit() {
    return audit.getOrElse(Audit.NONE);
  }

  /// Requests an audit of the whole archive, and returns the request's number.
  public long requestAudit() {
    return audit.update(
            Audit.NONE, it -> new Audit(it.requested + 1, it.completed, it.objects, it.findings))
        .requested;
  }

  void completeAudit(long request, long objects, List<String> findings) {
    audit.update(
        Audit.NONE,
        it -> it.completed >= request ? it : new Audit(it.requested, request, objects, findings));
  }

  /// Requests a new snapshot of every partition, and returns the request's time.
  public long requestSnapshots() {
    return snapshots.update(0L, last -> Math.max(last + 1, time.wallMicros()));
  }
}

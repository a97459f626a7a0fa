package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.message.AvailabilityMessage;
import dev.evenkeel.control.activity.Timeline;
import dev.evenkeel.control.alarm.AlarmBook;
import dev.evenkeel.control.alarm.AlarmTransitions;
import dev.evenkeel.control.alarm.Blame;
import dev.evenkeel.control.alarm.BudgetRules;
import dev.evenkeel.control.alarm.OperationalRules;
import dev.evenkeel.control.availability.LiveReports;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.MonitorView;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.data.monitoring.TestDelivery;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.LogLevel;
import dev.evenkeel.platform.telemetry.Tally;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Receives the reports of all processes, evaluates the rules and keeps the alarms. Thread-safe.
///
/// A monitor starts evaluating, which means raising and delivering alarms, if no other monitor has
/// announced that it does. If two meet, the one with the higher node number stops.
final class Monitor {
  private static final System.Logger LOGGER = System.getLogger(Monitor.class.getName());

  /// Three missed announcements. Each later monitor waits one more interval.
  private static final Duration TAKEOVER = MonitoringOptions.INTERVAL.multipliedBy(3);

  /// How long a node avoids leadership. Also the minimum time between two mitigations, so that at
  /// most one node is affected at a time.
  private static final Duration MITIGATION = Duration.ofMinutes(10);

  /// A new monitor copies the timeline of the others in this many rounds, until it has received all
  /// reports of the latest intervals itself.
  private static final int ADOPTIONS = 5;

  private final LocalNodes nodes;
  private final Monitors monitors;
  private final Supplier<MonitoringOptions> options;
  private final LiveReports live;
  private final HistoryKeeper history;
  private final AlarmBook book;
  private final Timeline timeline;
  private final Clock time;

  /// Accessed only by the evaluating task.
  private final AlarmTransitions transitions;

  private volatile boolean isEvaluating;

  private volatile List<Symptom> pending = List.of();

  /// Accessed only by the sharing task.
  private int adoptionsLeft = ADOPTIONS;

  /// When another monitor last announced that it evaluates, or this process was not a monitor.
  private volatile long standbyNanos;

  Monitor(
      RegionView region,
      Monitors monitors,
      Supplier<MonitoringOptions> options,
      LiveReports live,
      HistoryKeeper history,
      AlarmBook book,
      RetentionLimits retention) {
    this.nodes = region.localNodes();
    this.monitors = monitors;
    this.options = options;
    this.live = live;
    this.history = history;
    this.book = book;
    this.time = region.peers().time();
    this.standbyNanos = time.monotonicNanos();
    this.transitions = new AlarmTransitions(time);
    this.timeline = new Timeline(time, retention);
  }

  Timeline timeline() {
    return timeline;
  }

  boolean isEvaluating() {
    return isEvaluating;
  }

  /// Returns the symptoms whose alarms were not firing before the latest evaluation.
  List<Symptom> pending() {
    return pending;
  }

  boolean isMonitor() {
    return monitors.current().contains(nodes.self());
  }

  /// Handles a request from a process, which may be this one. Blocks only to send a test alarm.
  AvailabilityMessage respond(long from, AvailabilityMessage request) {
    switch (request) {
      case AvailabilityMessage.ReportCounts(var report) -> {
        timeline.add(report);
        return new AvailabilityMessage.Received(live.add(report));
      }
      case AvailabilityMessage.GetActivity(long resource, long fromMillis) -> {
        return new AvailabilityMessage.RecentActivity(timeline.view(resource, fromMillis));
      }
      case AvailabilityMessage.GetView(var tables) -> {
        return new AvailabilityMessage.CurrentView(view(tables));
      }
      case AvailabilityMessage.ShareAlarms(var alarms, boolean isAnnounced) -> {
        book.update(own -> isAnnounced ? alarms.merge(own) : own.merge(alarms));
        if (isAnnounced && from != nodes.self()) {
          standbyNanos = time.monotonicNanos();
          if (NodeIdentity.node(from) < NodeIdentity.node(nodes.self())) {
            isEvaluating = false;
          }
        }
      }
      case AvailabilityMessage.AvoidLeadership(var duration) ->
          nodes.peers().avoidLeadership(duration);
      case AvailabilityMessage.SetLogLevel(var level) -> {
        LogLevel.labelled(level).ifPresent(options.get().logThreshold()::set);
        return new AvailabilityMessage.CurrentLogLevel(
            NodeIdentity.node(nodes.self()), options.get().logThreshold().get().label());
      }
      case AvailabilityMessage.SendTestAlarm() -> {
        int node = NodeIdentity.node(nodes.self());
        AlarmReceivers receivers = options.get().receivers().get();
        return new AvailabilityMessage.TestAlarmSent(
            node,
            TestDelivery.toAll(
                receivers.webhook(), receivers.alertmanagers(), "node " + node, time.wallMillis()));
      }
      case AvailabilityMessage.Received _,
          AvailabilityMessage.CurrentLogLevel _,
          AvailabilityMessage.TestAlarmSent _,
          AvailabilityMessage.CurrentView _,
          AvailabilityMessage.RecentActivity _ ->
          throw new IllegalArgumentException("unexpected message: " + request);
    }
    return AvailabilityMessage.RECEIVED;
  }

  MonitorView view(List<String> tables) {
    List<WindowSegment> segments = new ArrayList<>();
    for (WindowSegment segment : live.segments()) {
      SortedMap<Series, Tally> tallies = new TreeMap<>();
      tables.forEach(table -> tallies.putAll(Series.ofTable(segment.tallies(), table)));
      if (!tables.isEmpty()) {
        segments.add(segment.with(tallies));
      }
    }
    return new MonitorView(
        segments, live.endpoints(), live.paths(), live.canaries(), book.get(), isEvaluating);
  }

  /// Returns the tables whose history the rules need.
  SortedSet<String> watched() {
    return BudgetRules.watched(
        BudgetRules.recent(live.segments(), WindowSegment.windowOf(time.wallMillis())), book.get());
  }

  /// Sends the alarms to the other monitors, and decides whether this one evaluates. Blocks.
  void share() {
    int rank = monitors.current().indexOf(nodes.self());
    if (rank < 0) {
      isEvaluating = false;
      adoptionsLeft = ADOPTIONS;
      standbyNanos = time.monotonicNanos();
      return;
    }
    if (time.monotonicNanos() - standbyNanos
        > TAKEOVER.plus(MonitoringOptions.INTERVAL.multipliedBy(rank)).toNanos()) {
      isEvaluating = true;
    }
    monitors.callAll(new AvailabilityMessage.ShareAlarms(book.get(), isEvaluating));
    if (adoptionsLeft > 0 && monitors.current().size() > 1) {
      adoptionsLeft--;
      monitors.activity(Timeline.EVERYTHING, 0).forEach(timeline::adopt);
    }
  }

  /// Applies the rules, and changes the alarms if this monitor evaluates. Blocks, but needs no
  /// quorum.
  void evaluate(OperationalRules.Findings health) {
    long now = time.wallMillis();
    AlarmState before = book.get();
    Evaluation evaluation =
        Evaluation.of(health, live, history, before, options.get().rules(), now);
    transitions.observe(evaluation.symptoms(), evaluation.isComplete(), before);
    List<String> firing = before.firing().stream().map(Alarm::id).toList();
    pending = evaluation.symptoms().stream().filter(each -> !firing.contains(each.id())).toList();
    if (!isEvaluating) {
      return;
    }
    AlarmState changed = mitigate(transitions.apply(before), evaluation.blame(), now);
    AlarmState after = book.update(changed::merge);
    boolean hasChanged = false;
    for (Alarm alarm : after.alarms().values()) {
      @Nullable Alarm last = before.alarms().get(alarm.id());
      if (last == null
          || !last.isSameState(alarm)
          || !last.mitigation().equals(alarm.mitigation())) {
        hasChanged = true;
        boolean isUrgent = alarm.isFiring() && !after.isSilenced(alarm, now);
        LOGGER.log(isUrgent ? System.Logger.Level.WARNING : System.Logger.Level.INFO, alarm.text());
      }
    }
    if (hasChanged) {
      monitors.callAll(new AvailabilityMessage.ShareAlarms(after, true));
    }
  }

  /// Moves leadership away from the node that the failures point to, if they have raised an alarm.
  private AlarmState mitigate(AlarmState state, @Nullable Blame blame, long now) {
    if (blame == null
        || !options.get().mitigates()
        || now - state.mitigatedMillis() < MITIGATION.toMillis()) {
      return state;
    }
    List<Alarm> explained =
        state.firing().stream()
            .filter(each -> each.symptom().cause().equals(blame.cause()))
            .toList();
    List<Long> node =
        monitors.candidates().stream()
            .filter(each -> NodeIdentity.node(each) == blame.node())
            .toList();
    if (explained.isEmpty()
        || monitors
            .call(node, new AvailabilityMessage.AvoidLeadership(MITIGATION), Duration.ofSeconds(1))
            .isEmpty()) {
      return state;
    }
    String action =
        "leadership is moved away from node "
            + blame.node()
            + " from "
            + Alarm.time(now)
            + " for "
            + MITIGATION.toMinutes()
            + " minutes";
    AlarmState next = new AlarmState(state.alarms(), state.silences(), now);
    for (Alarm alarm : explained) {
      next = next.with(alarm.mitigated(action));
    }
    return next;
  }
}
